/**
 * grades.csv: one row a student, for a spreadsheet: a group has one for each of its members.
 *
 * Promises: no cell is a formula, whatever a submission is called or did; numbers have a point and
 * no unit; the columns are the same for every row, and lab columns stand in the labs' order.
 * A grade that is held back has neither points nor texts, because the file may feed a mail merge.
 * Read next: totals-csv.ts, the short file of the same format; canvas.ts and moodle.ts.
 */
import {stringify} from 'csv-stringify/sync';
import {isAwaitingTime} from '../../../grade/model/awaiting-time';
import {columnPoints, columnsOfClass, extrasOfClass} from '../../../grade/model/extras';
import {earnedPoints, finalPoints, settledPoints} from '../../../grade/model/grade';
import type {Grade, LabGrade, Student} from '../../../grade/model/grade';
import {plainCell} from '../../model/plain-text';
import {ClassRows} from '../anonymous-view';
import {fileNamesOf} from '../html/file-names';
import {isKnownToHaveNothing, refusalSentences} from '../lab-states';
import {listMissingFileSentences} from '../missing-file-words';
import {adjustmentsInWords, commentInWords, labsInWords, unsafeLabs} from '../remarks';
import {listStepSentences} from '../step-gains';
import {BY_HAND, LATE, OVERRIDE, TYPE_PENALTY, joinLines, listChanges} from './line-words';
import {membersOf} from './match-students';
import type {ReportMaker} from './report-maker';
import {TOTALS_FILE, totalsCsv} from './totals-csv';

interface Line {
  readonly student: Student | undefined;
  readonly page: string;
  /** The score sheet's penalties and other changes, by their names. */
  readonly changes: ReadonlyMap<string, number>;
}

type Column = readonly [
  title: string, cell: (grade: Grade, line: Line) => string | number | undefined, 'even if held'?,
];

export const gradesCsv: ReportMaker = {
  name: 'csv',
  write(whole) {
    const rows = new ClassRows(whole);
    const labs = labsOf(whole).map(({lab}) => lab);
    const isListed = whole.map(grade =>
      rows.hasAnyRow(grade, labs) || settledPoints(grade) !== undefined);
    const grades = whole.filter((_, n) => isListed[n]).map(grade => rows.show(grade));
    const pages = fileNamesOf(whole.map(({submission}) => submission))
      .filter((_, n) => isListed[n]);
    return new Map([['grades.csv', csvOf(grades, pages)], [TOTALS_FILE, totalsCsv(grades)]]);
  },
};

/** An update of the kit must move no column, so a new one goes to the very end of this table. */
function columnsFor(grades: readonly Grade[], changeNames: readonly string[]): readonly Column[] {
  const labs = labsOf(grades);
  const isAdjusted = grades.some(({adjustments}) => adjustments !== undefined);
  return [
    ...WHO,
    ...labs.map(({lab, name, pointsMost}): Column => [`lab ${lab} ${name} (of ${pointsMost})`,
      grade => earnedPoints(grade, lab)]),
    ...RESULT,
    ...extrasOfClass(grades).flatMap(({kind, countTitles}): readonly Column[] => [
      [kind, grade => grade[kind]?.points],
      [`${kind} most`, grade => grade[kind]?.pointsMost],
      [`${kind} ${countTitles[0]}`, grade => grade[kind]?.answers?.right],
      [`${kind} ${countTitles[1]}`, grade => grade[kind]?.answers?.questions],
    ]),
    ...columnsOfClass(grades).map(({name, pointsMost}): Column =>
      [`${name} (of ${pointsMost})`, grade => columnPoints(grade, name)]),
    ...isAdjusted ? ADJUSTMENTS : [],
    ...labs.map(({lab}): Column => [`final lab ${lab}`, grade => finalPoints(grade, lab)]),
    ...grades.some(({refusals}) => refusals !== undefined) ? [REFUSALS] : [],
    ...grades.some(({comments}) => comments !== undefined) ? [COMMENTS] : [],
    ...grades.some(({sandbox}) => sandbox.wall !== undefined) ? WALL : [],
    ...grades.some(hasStepGains) ? [STEP_POINTS] : [],
    ...grades.some(grade => grade.labs.some(lab => lab.missingFiles)) ? [MISSING_FILES] : [],
    ...changeNames.filter(name => !CHANGES_ABOVE.includes(name)).map(changeColumn),
  ];
}

/** These changes have fixed places. Any other gets a column if somebody has it. */
const CHANGES_ABOVE = [TYPE_PENALTY, LATE, BY_HAND, OVERRIDE];

function changeColumn(name: string): Column {
  return [name, (_, {changes}) => changes.get(name) ?? 0];
}

const WHO: readonly Column[] = [
  ['submission', grade => grade.submission, 'even if held'],
  ['student id', (_, {student}) => student?.id, 'even if held'],
  ['student name', (_, {student}) => student?.name, 'even if held'],
  ['student email', (_, {student}) => student?.email, 'even if held'],
];

const RESULT: readonly Column[] = [
  ['points', grade => (awaitsGrading(grade) ? '' : grade.points)],
  ['points most', grade => grade.pointsMost],
  ['type penalty', (_, {changes}) => Math.abs(changes.get(TYPE_PENALTY) ?? 0)],
  ['late penalty', (_, {changes}) => Math.abs(changes.get(LATE) ?? 0)],
  ['override', grade => grade.override?.points],
  ['total', grade => (awaitsGrading(grade) || isAwaitingTime(grade) ? '' : grade.total)],
  ['scenarios passed', grade => countVerdicts(grade, 'passed')],
  ['scenarios failed', grade => countVerdicts(grade, 'failed')],
  ['not written', grade => countVerdicts(grade, 'not written')],
  ['refused', grade => grade.refused],
  ['note', grade => grade.override?.why],
  ['grader slips', grade => grade.slips.length],
  ['sandbox tier', grade => grade.sandbox.tier, 'even if held'],
  ['digest', grade => hash(grade.digest), 'even if held'],
  ['policy', grade => hash(grade.policy), 'even if held'],
  ['kit', grade => grade.kit, 'even if held'],
  ['safety broken', grade => labsInWords(unsafeLabs(grade))],
  ['never graded', grade => labsInWords(grade.notGraded)],
  ['excused', grade => labsInWords(grade.excused)],
  ['handed in', describeHandedIn, 'even if held'],
  ['newest refused', grade => grade.newestRefused],
  ['tutor group', (_, {student}) => student?.section, 'even if held'],
  ['feedback page', (_, {page}) => page],
  ['held back', grade => (grade.held === undefined ? '' : 'yes'), 'even if held'],
];

const ADJUSTMENTS: readonly Column[] = [
  changeColumn(BY_HAND),
  ['reasons', grade => adjustmentsInWords(grade).join(' ')],
];

const REFUSALS: Column = ['refusals', grade => refusalSentences(grade).join(' ')];

const COMMENTS: Column = ['comments', ({comments = []}) => comments.map(comment => {
  const about = comment.writtenOn === undefined ? '' : `, on ${comment.writtenOn}`;
  return `Lab ${comment.lab}${about}: ${commentInWords(comment)}`;
}).join(' ')];

/** These columns are needed only with a wall. Otherwise the tier says whether it was secure. */
const WALL: readonly Column[] = [
  ['sandbox wall', grade => grade.sandbox.wall, 'even if held'],
  ['sandbox secure', grade => (grade.sandbox.isSecure ? 'yes' : 'no'), 'even if held'],
];

const STEP_POINTS: Column = ['step points', ({labs}) => labs.flatMap(listStepSentences).join(' ')];

const MISSING_FILES: Column =
  ['missing files', ({labs}) => listMissingFileSentences(labs).join(' ')];

const STAFF_TEXTS = ['reasons', 'comments'];
/** Excel cuts a cell off at 32,767 characters. */
const STAFF_CELL_LENGTH_MAX = 32_000;

function csvOf(grades: readonly Grade[], pages: readonly string[]): string {
  const changes = grades.map(grade =>
    joinLines(grade.held === undefined ? listChanges(grade) : [], 'name'));
  const columns = columnsFor(grades, [...new Set(changes.flatMap(own => [...own.keys()]))].sort());
  const rows = grades.flatMap((grade, n) => membersOf(grade).map(student =>
    columns.map(([, cell, evenIfHeld]) => {
      if (grade.held !== undefined && evenIfHeld === undefined) return '';
      return cell(grade, {student, page: `${pages[n]}.html`, changes: changes[n]!}) ?? '';
    })));
  const protect = (cell: string | number, position: number): string | number => {
    if (typeof cell !== 'string') return cell;
    const isByStaff = STAFF_TEXTS.includes(columns[position]![0]);
    return isByStaff ? plainCell(cell, STAFF_CELL_LENGTH_MAX) : plainCell(cell);
  };
  return stringify([columns.map(([title]) => title), ...rows].map(row => row.map(protect)));
}

/** Every lab that somebody was graded on. */
export function labsOf(grades: readonly Grade[]): readonly LabGrade[] {
  const labs = new Map<number, LabGrade>();
  for (const lab of grades.flatMap(grade => grade.labs)) labs.set(lab.lab, lab);
  return [...labs.values()].sort((a, b) => a.lab - b.lab);
}

/** The grader has failed or left the work to another machine, so a 0 would be a wrong grade. */
function awaitsGrading(grade: Grade): boolean {
  return grade.slips.length > 0 && settledPoints(grade) === undefined;
}

function describeHandedIn(grade: Grade): string {
  if (grade.handedInNothing !== true || grade.pending !== undefined) return 'yes';
  return isKnownToHaveNothing(grade) ? 'nothing' : 'unknown';
}

function hasStepGains({labs}: Grade): boolean {
  return labs.some(({stepGains}) => stepGains !== undefined);
}

function countVerdicts({labs}: Grade, verdict: string): number {
  return labs.flatMap(lab => lab.scenarios).filter(scenario => scenario.verdict === verdict).length;
}

/** With its name in front, since a spreadsheet takes 12345e678901 for a number. */
function hash(digits: string): string {
  return digits === '' ? '' : `sha256:${digits.slice(0, 12)}`;
}
