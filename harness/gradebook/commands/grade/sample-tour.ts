/**
 * The words of `npm start`: it grades the sample class for somebody who has never seen the kit.
 *
 * Promises: all points and findings come from the grades. Only each planted mistake is described
 * in advance, beside its edit, and a label says which is which. No line is longer than 100 columns.
 * A student's row comes as soon as she is graded, and the ending does not repeat it.
 * Read next: grade.ts; grading/make-samples.ts.
 */
import {manualPage} from '../../../cli/manual-page';
import {DEFAULT_CAP} from '../../../scenario/points';
import {testCommandHere} from '../../../system/npm-test';
import {plantedMistake} from '../../grading/make-samples';
import {alignColumns, counted, wrap} from '../../../world/text-layout';
import {roundPoints, sumOf} from '../../../grade/model/grade';
import type {Grade, LabGrade, SandboxReport} from '../../../grade/model/grade';
import {troubleOf} from '../../reports/remarks';

const WIDTH = 100;
const POINTS_WIDTH = '39.99 of 40'.length;
const LABEL_WIDTH = 'Planted: '.length;
/** This matches 'log.ts:101' in 'appendEntries (skeleton/log.ts:101)'. */
const PLACE = /[\w.-]+\.ts:\d+/;

export function tourIntroduction(count: number, folder: string): readonly string[] {
  return [
    `Grading a sample class of ${count} students, whose files are in ${folder}.`,
    'Labs 1 to 4 are due, and one student has done all seven.',
    'To save time, each test runs only once. A real class gets more seeds and further checks.',
  ].flatMap(text => wrap(text, WIDTH));
}

export function tourSandboxLines({isSecure}: SandboxReport): readonly string[] {
  if (isSecure) return ['Their code runs in a secure sandbox.'];
  return wrap('This machine has no secure sandbox. The samples need none, but real students\' ' +
    `code does: see ${manualPage('sandbox.md')}.`, WIDTH);
}

/** The table of planted and found mistakes. It grows by a row whenever a student is graded. */
export class TourTable {
  private readonly nameWidth: number;
  private readonly shownRows = new Set<string>();

  constructor(names: readonly string[]) {
    this.nameWidth = Math.max(...names.map(name => name.length));
  }

  /** Returns the lines to print, which are none if the table has this row already. */
  add(grade: Grade): readonly string[] {
    const head = this.firstColumns(grade.submission, pointsInWords(grade));
    const row = hangLines(head, [
      ...labelLines('Planted:', plantedMistake(grade.submission), WIDTH - head.length),
      ...labelLines('Found:', findingsInWords(grade), WIDTH - head.length),
    ], head.length);
    const text = row.join('\n');
    if (this.shownRows.has(text)) return [];
    this.shownRows.add(text);
    if (this.shownRows.size > 1) return row;
    const titles = this.firstColumns('student', 'points');
    return [`${titles}what we planted, and what the grader found`, ...row];
  }

  /** Returns the rows of the students whom an earlier run has graded, and then a summary. */
  finish(grades: readonly Grade[]): readonly string[] {
    const rows = grades.flatMap(grade => this.add(grade));
    const summary = summaryLines(grades);
    const gap = rows.length > 0 && summary.length > 0 ? [''] : [];
    return [...rows, ...gap, ...summary];
  }

  private firstColumns(name: string, points: string): string {
    return `${name.padEnd(this.nameWidth)}  ${points.padStart(POINTS_WIDTH)}  `;
  }
}

function summaryLines(grades: readonly Grade[]): readonly string[] {
  const lines: string[] = [];
  const planted = grades.filter(({submission}) => plantedMistake(submission).length > 0);
  if (planted.length > 0) {
    const caught = planted.filter(({labs}) => labs.some(hasFailures));
    const mistakes = counted(planted.length, 'planted mistake');
    lines.push(`The tests caught ${caught.length} of ${mistakes}.`);
  }
  if (grades.some(({labs}) => labs.some(({capped}) => capped !== undefined))) {
    const share = Math.round(100 * DEFAULT_CAP);
    lines.push(`By default, a lab that can lose data is capped at ${share} % of its worth.`);
  }
  return lines;
}

export function tourEnding(page: string, gradesLine: string): readonly string[] {
  const test = testCommandHere({words: ['election']});
  return [
    gradesLine,
    'Open this page to see the class, each student\'s code, and the runs that failed:',
    `  ${page}`,
    '',
    'Try next:',
    ...alignColumns([
      [`  ${test}`, 'run one lab\'s tests on the kit\'s own solution'],
      ['  npx flotilla learn ../my-raft', 'get your own copy of the labs, without solutions'],
    ]),
    '',
    'To grade lab 1 of your own class, put one folder or zip per student into submissions/:',
    '  npx flotilla grade submissions/ --lab 1',
    '',
    'To run a whole semester, with due dates and a gradebook, read:',
    `  ${manualPage('first-term.md')}`,
  ];
}

function labelLines(label: string, texts: readonly string[], width: number): readonly string[] {
  return hangLines(label, texts.flatMap(text => wrap(text, width - LABEL_WIDTH)), LABEL_WIDTH);
}

/** Indents the lines, and writes `head` before the first one. */
function hangLines(head: string, lines: readonly string[], indent: number): readonly string[] {
  return lines.map((line, n) => (n === 0 ? head : '').padEnd(indent) + line);
}

function pointsInWords({total, pointsMost}: Grade): string {
  return `${total} of ${pointsMost}`;
}

function findingsInWords(grade: Grade): readonly string[] {
  const trouble = troubleOf(grade);
  if (trouble !== undefined) return [trouble];
  const unwritten = grade.labs.filter(lab => lab.points === 0 && !hasFailures(lab));
  const written = grade.labs.filter(lab => !unwritten.includes(lab));
  const isPerfect = grade.total === grade.pointsMost;
  return [
    ...isPerfect ? [`${labRange(written)}: every test passes.`] : [],
    ...written.flatMap(lab => [...labInWords(lab), ...capInWords(lab)]),
    ...unwritten.length === 0 ? [] : [`${labRange(unwritten)}: not written yet.`],
  ];
}

function labInWords(lab: LabGrade): readonly string[] {
  const {points, pointsMost, counted, safetyBroken, fixFirst, scenarios} = lab;
  const score = `Lab ${lab.lab}: ${points} of ${pointsMost}`;
  if (counted === 'stand-ins') return [`${score}. A mistake costs only its own lab.`];
  if (points === pointsMost) return [];
  if (!hasFailures(lab)) return [`${score}, because a part is not written yet.`];
  const reason = scenarios.find(({verdict}) => verdict === 'failed')?.reason;
  const [place] = PLACE.exec(`${reason} ${fixFirst?.place}`) ?? [];
  const harm = safetyBroken === undefined ? '' : ', can lose data';
  const isPartial = scenarios.some(({verdict}) => verdict === 'not written');
  const sentence = `${score}${harm}${isPartial ? ', and a part is not written' : ''}.`;
  return [place === undefined ? sentence : `${sentence} See ${place}.`];
}

function capInWords({capped, scenarios}: LabGrade): readonly string[] {
  if (capped === undefined) return [];
  const passed = scenarios.filter(({verdict}) => verdict === 'passed');
  const ofTests = roundPoints(sumOf(passed, 'pointsMost'));
  return [`Before the cap, the tests alone gave ${ofTests}.`];
}

function hasFailures({scenarios}: LabGrade): boolean {
  return scenarios.some(({verdict}) => verdict === 'failed');
}

function labRange(labs: readonly LabGrade[]): string {
  const numbers = labs.map(({lab}) => lab);
  const [first, last] = [Math.min(...numbers), Math.max(...numbers)];
  if (first === last) return `Lab ${first}`;
  const isRange = numbers.length > 2 && numbers.length === last - first + 1;
  if (isRange) return `Labs ${first} to ${last}`;
  return `Labs ${numbers.slice(0, -1).join(', ')} and ${last}`;
}
