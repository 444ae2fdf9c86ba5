/**
 * Checks that a course's version of a page keeps what the kit relies on to adapt and to read it.
 *
 * A course may reword anything, and may add or remove whole sections, except for numbered steps.
 * Read next: pages.ts and course-pages.ts, which adapt pages; feedback/progress/units.ts, which
 * reads steps.
 */
import {stepTextsIn} from '../../feedback/progress/units';
import type {StepText} from '../../feedback/progress/units';

const MARK_NAMES = 'start|way|labs|play|quiz|hunt|cluster|course';
/** A mark tells what a section is about. No copy has marks. */
export const MARK = new RegExp(`^<!-- (?:${MARK_NAMES}) -->\\n`, 'gm');
export const ANSWER = /\s*<details>\s*<summary>Answer<\/summary>[^]*?<\/details>/g;
export const POINTS_COLUMN = /^\|.*\| points \|$/;

const NEARLY_A_MARK = new RegExp(`<!-*\\s*(?:${MARK_NAMES})\\s*-*>`, 'i');
const CONFLICT_MARKER = /^(?:<{7}|>{7}) /;
const FENCE = /^ *```/;
/** The kit adds a course's tests and cap to these sections, or adapts them to the released labs. */
const NEEDED_HEADINGS = ['## What is tested', '## How you are graded'];
const ADAPTED_HEADING = '## Now see yours';
const NEEDED_MARKS = ['<!-- start -->', '<!-- labs -->'];

interface Section {
  readonly heading: string;
  readonly mark: string | undefined;
  /** This identifies the section after its heading was changed. */
  readonly firstLine: string | undefined;
}

/**
 * Returns the rest of a sentence that begins with the page's name, or undefined if all is well.
 *
 * @param original is the kit's page, or '' for a page that the course has added.
 */
export function findPageFault(page: string, original: string): string | undefined {
  return findOpenBlock(page) ?? findBrokenMark(page, original) ?? findBrokenStep(page, original) ??
    findMissingHeading(page, original) ?? findBrokenTable(page, original);
}

/** Blanks fenced and inline code, and keeps the number of lines. */
export function withoutCode(page: string): string {
  return page.replace(/^ *```[^]*?^ *```/gm, block => block.replace(/[^\n]/g, ''))
    .replace(/`[^`\n]*`/g, '``');
}

function findOpenBlock(page: string): string | undefined {
  const lines = page.split('\n');
  const conflict = lines.findIndex(line => CONFLICT_MARKER.test(line));
  if (conflict !== -1) {
    return `has a conflict at line ${conflict + 1}: keep the text that you want, and delete the ` +
      'lines <<<<<<<, ======= and >>>>>>>';
  }
  if (lines.filter(line => FENCE.test(line)).length % 2 === 1) {
    return 'has a block of code without its closing ```';
  }
  const text = withoutCode(page);
  const count = (part: string): number => text.split(part).length - 1;
  if (count('<details') !== count('</details>')) {
    return `has ${count('<details')} <details> and ${count('</details>')} </details>, so a ` +
      'folded answer or rule might be shown';
  }
  if (/<summary>\s*Answer\s*<\/summary>/i.test(text.replace(ANSWER, ''))) {
    return 'has an answer that the kit cannot take out: begin it with ' +
      '<details><summary>Answer</summary>';
  }
  if (/<!--(?![^]*-->)/.test(text)) return 'has a comment without its closing -->';
  return undefined;
}

function findBrokenMark(page: string, original: string): string | undefined {
  const lines = withoutCode(page).split('\n');
  const broken = lines.findIndex(line => NEARLY_A_MARK.test(line) && !isMark(line));
  if (broken !== -1) {
    const name = /[a-z]+/.exec(NEARLY_A_MARK.exec(lines[broken]!)![0].toLowerCase())![0];
    return `has a broken mark at line ${broken + 1}: write <!-- ${name} --> on a line of its own`;
  }
  const sections = listSections(page);
  for (const {heading, mark, firstLine} of listSections(original)) {
    if (mark === undefined) continue;
    const own = sections.find(section => section.heading === heading) ??
      sections.find(section => section.firstLine === firstLine);
    if (own !== undefined && own.mark !== mark) {
      return `lacks the mark ${mark} below "${own.heading}"`;
    }
    if (NEEDED_MARKS.includes(mark) && sections.every(section => section.mark !== mark)) {
      return `lacks the section "${heading}" with its mark ${mark}`;
    }
  }
  return undefined;
}

function isMark(line: string): boolean {
  return `${line}\n`.replace(MARK, '') === '';
}

function listSections(page: string): readonly Section[] {
  return withoutCode(page).split(/^(?=#{2,3} )/m).slice(1).map(section => {
    const [heading = '', ...lines] = section.split('\n').filter(line => line.trim() !== '');
    const firstLine = lines.find(line => !line.startsWith('<!--'));
    return {heading, mark: lines.find(isMark), firstLine};
  });
}

/** Tests belong to steps by number, and each part of a shared page counts its own steps. */
function findBrokenStep(page: string, original: string): string | undefined {
  const steps = stepTextsIn(page);
  const originalSteps = stepTextsIn(original);
  const partIds = [...new Set(originalSteps.map(step => step.partId))];
  const headings = listSections(page).map(({heading}) => heading.trim());
  const lost = partIds.find(id => id && !headings.some(heading => heading.endsWith(`(${id})`)));
  if (lost !== undefined) {
    return `lacks the heading that ends with "(${lost})", by which the kit finds that part's steps`;
  }
  for (const partId of partIds) {
    if (partId === undefined) return findBrokenNumber(steps, originalSteps, '###');
    const isOfPart = (step: StepText): boolean => step.partId === partId;
    const fault = findBrokenNumber(steps.filter(isOfPart), originalSteps.filter(isOfPart), '####');
    if (fault !== undefined) return `(part ${partId}) ${fault}`;
  }
  return undefined;
}

/** @param hashes begin the heading of a step on this page. */
function findBrokenNumber(
  steps: readonly StepText[], originalSteps: readonly StepText[], hashes: string,
): string | undefined {
  for (const {number, title} of originalSteps) {
    const moved = steps.find(step => step.title === title && step.number !== number);
    if (moved !== undefined) {
      return `has "${title}" as step ${moved.number}, but its tests belong to step ${number}: ` +
        'give a new step the next free number, or no number';
    }
    const count = steps.filter(step => step.number === number).length;
    if (count === 0) return `lacks the heading of step ${number}: "${hashes} ${number}. ${title}"`;
    if (count > 1) return `has ${count} headings for step ${number}`;
  }
  const misplaced = steps.find(({number}, position) => number < (steps[position - 1]?.number ?? 0));
  if (misplaced === undefined) return undefined;
  return `has step ${misplaced.number} after a later step`;
}

function findMissingHeading(page: string, original: string): string | undefined {
  const title = /^# \S/m;
  if (title.test(original) && !title.test(withoutCode(page))) {
    return 'lacks its title, a line that begins with "# "';
  }
  const sections = listSections(page);
  for (const {heading, firstLine} of listSections(original)) {
    if (sections.some(section => section.heading === heading)) continue;
    const isRenamed = sections.some(section => section.firstLine === firstLine);
    if (NEEDED_HEADINGS.includes(heading) || heading === ADAPTED_HEADING && isRenamed) {
      return `lacks the heading "${heading}", by which the kit finds that section`;
    }
  }
  return undefined;
}

/** A formatter of Markdown pads the cells. */
function findBrokenTable(page: string, original: string): string | undefined {
  const header = original.split('\n').find(line => POINTS_COLUMN.test(line));
  const lines = page.split('\n');
  const padded = lines.findIndex(line => /^\|.* {2}.*\|$/.test(line) &&
    line.replace(/ +/g, ' ') === header);
  if (padded === -1) return undefined;
  return `has a padded table at line ${padded + 1}, so the kit cannot fill in your points: keep ` +
    'one space around each cell';
}
