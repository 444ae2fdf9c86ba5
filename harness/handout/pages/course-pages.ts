/**
 * The points, due dates and rules of a course, written into the pages of a student's copy.
 *
 * The pages are the instructor's to edit. Only numbers that are the kit's own are replaced: those
 * of tables with a column "points", and the first "8 points" of a lab's page.
 * Promises: pure; a page without a course stays as it is.
 * Read next: pages.ts; ../../gradebook/points/course-labs.ts, for what a course says.
 */
import {groupsOf} from '../../feedback/report/scenario-list';
import {capInWords, hasStepPoints, pointsInCourse} from '../../scenario/course/course';
import type {Course, CourseLab, LeftOutTests} from '../../scenario/course/course';
import {CARRIED_TESTS} from '../../scenario/course/course-tests';
import type {ScenarioDefinition} from '../../scenario/definition';
import {folderOf, labNumbered} from '../../scenario/labs';
import type {Lab, LabPart, NamedLab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {nameNumbers, STEP_EXAMPLE, STEP_RULE} from '../../scenario/course/step-point-words';
import {counted, wrap} from '../../world/text-layout';
import {testsInCopy} from '../left-out-tests';
import {POINTS_COLUMN} from './page-checks';

/** This begins the sentence about a course's own tests. */
export const COURSE_TESTS_SENTENCE = 'Your course adds';

const ITEM_WIDTH = 98;
const RULE = /^\|(?: --- \|)+$/;

/** The list of labs in HANDOUT.md: their points, and a column for due dates if there are any. */
export function withCourseTable(
  page: string, course: Course | undefined, labs: readonly Lab[],
): string {
  if (course === undefined) return page;
  const hasDates = Object.values(course).some(({due}) => due !== undefined);
  const added = (line: string, cell: string): string => (hasDates ? `${line} ${cell} |` : line);
  return page.split('\n\n').map(block => {
    const rows = block.split('\n');
    if (!POINTS_COLUMN.test(rows[0] ?? '')) return block;
    const table = rows.map(row => {
      if (POINTS_COLUMN.test(row)) return added(row, 'due');
      if (RULE.test(row)) return added(row, '---');
      const lab = labs.find(one => row.includes(`(labs/${folderOf(one)}/`));
      const {points, due = ''} = course[lab?.number ?? -1] ?? {};
      return added(points === undefined ? row : withLastCell(row, points), due);
    }).join('\n');
    return table + lateParagraph(Object.values(course).find(({late}) => late !== undefined));
  }).join('\n\n');
}

/** The course's cap ends the list "How you are graded" in HANDOUT.md. */
export function withCourseCap(page: string, course: Course | undefined): string {
  const cap = Object.values(course ?? {}).find(lab => lab.cap !== undefined)?.cap;
  if (cap === undefined) return page;
  const item = wrap(`${capInWords(cap)} The last lines of \`npm test\` say when that happens.`,
    ITEM_WIDTH).join('\n  ');
  return page.replace(/\n## How you are graded\n[^]*?\n(?=\n## |$)/, list => `${list}- ${item}\n`);
}

/** The rule ends the section "The labs" in HANDOUT.md, which a learner's copy has too. */
export function withStepPoints(page: string, course: Course = {}): string {
  const labs = Object.keys(course).map(Number).filter(lab => hasStepPoints(lab, course));
  if (labs.length === 0) return page;
  const opening = `In ${nameNumbers('lab', labs)}, unfinished work can earn **step points**.`;
  const hasParts = labs.some(lab => labNumbered(lab)?.parts !== undefined);
  const aboutParts = hasParts ? ' Each part of a lab counts by itself.' : '';
  const rule = wrap(`${opening} ${STEP_RULE}${aboutParts}`, ITEM_WIDTH).join('\n');
  return page.replace(/\n## The labs\n[^]*?\n(?=\n## |$)/,
    section => `${section}\n${rule}\n\n${STEP_EXAMPLE}\n`);
}

/** A lab's page, or the page of one of its parts. */
export function withCoursePoints(
  page: string, course: Course | undefined,
  {lab, part, leftOut}: NamedLab & {readonly leftOut?: LeftOutTests | undefined},
): string {
  const own = course?.[lab.number];
  if (course === undefined || own === undefined) return page;
  const scenarios = testsInCopy(registry.scenariosOf(lab, part), leftOut);
  const whole = withCourseTests(page, scenarios, course);
  const text = own.points === 0 ? whole : inNewPoints(whole, {
    course, own, scenarios, former: (part ?? lab).points, parts: lab.parts ?? [], lab,
  });
  const line = own.points === 0 ? 'In your course this lab is not graded.'
    : own.due === undefined ? undefined : `Due ${own.due}.`;
  // The course's line follows the paragraph on how long the lab takes, before the first heading.
  const rule = own.points === 0 ? '' : lateParagraph(own);
  return line === undefined ? text : text.replace(/\n(?=\n## )/, () => `\n\n**${line}**${rule}\n`);
}

/** The table of tests has no rows for the course's own, so a sentence follows it. */
function withCourseTests(
  page: string, scenarios: readonly ScenarioDefinition[], course: Course,
): string {
  const added = scenarios.filter(({courseFile}) => courseFile !== undefined);
  if (added.length === 0) return page;
  const points = added.reduce((sum, one) => sum + pointsInCourse(one, course), 0);
  const sentence = `${COURSE_TESTS_SENTENCE} ${counted(added.length, 'test')} of its own, in ` +
    `\`${CARRIED_TESTS}/\`. Their points: ${shown(points)}.`;
  return page.replace(/^## What is tested$[^]*?\n(?=\n## )/m, part => `${part}\n${sentence}\n`);
}

function lateParagraph(lab: CourseLab | undefined): string {
  return lab?.late === undefined ? '' : `\n\n${lab.late.join('\n')}`;
}

function inNewPoints(
  page: string, {course, own, scenarios, former, parts, lab}: {
    readonly course: Course; readonly own: CourseLab;
    readonly scenarios: readonly ScenarioDefinition[]; readonly former: number;
    readonly parts: readonly LabPart[]; readonly lab: Lab;
  },
): string {
  const sumOf = (some: readonly ScenarioDefinition[]): number =>
    some.reduce((sum, one) => sum + pointsInCourse(one, course), 0);
  const ofKit = scenarios.filter(({courseFile}) => courseFile === undefined);
  const groups = new Map(groupsOf(ofKit).map(({group, section, scenarios: some}) =>
    [`| ${group} | ${section} |`, sumOf(some)]));
  const cells = page.split('\n').map(line => {
    const [group = '', points] = [...groups].find(([start]) => line.startsWith(start)) ?? [];
    if (group !== '' && points !== undefined) return withLastCell(line, points);
    const part = parts.find(({handout}) => line.startsWith('|') && line.includes(`](${handout})`));
    return part === undefined ? line : withLastCell(line, sumOf(registry.scenariosOf(lab, part)));
  }).join('\n');
  return cells
    .replace(new RegExp(`\\b${former} points(?:, if your course\\s+counts them)?`),
      `${shown(sumOf(scenarios))} points`)
    .replace(/\b(\d+) of them for tests/, (_all, count: string) =>
      `${shown(Number(count) * own.share)} of them for tests`);
}

function withLastCell(row: string, points: number): string {
  return row.replace(/\| [\d.]+ \|$/, `| ${shown(points)} |`);
}

function shown(points: number): string {
  return String(Math.round(points * 100) / 100);
}
