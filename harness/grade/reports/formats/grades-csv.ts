/**
 * grades.csv: one row a student, for a spreadsheet: a group has one for each of its members.
 *
 * Promises: no cell is a formula, whatever a submission is called or did; numbers have a point and
 * no unit; the columns are the same for every row, and lab columns stand in the labs' order.
 * A grade that is held back has neither points nor texts, because the file may feed a mail merge.
 * Read next: canvas.ts, moodle.ts, for gradebooks.
 */
import {stringify} from 'csv-stringify/sync';
import {columnPoints, columnsOfClass, extrasOfClass} from '../../extras';
import type {ExtraGrade} from '../../extras';
import {pointsByHand, roundPoints} from '../../grade';
import type {Grade, LabGrade, Student} from '../../grade';
import {fileNamesOf} from '../html/file-names';
import {adjustmentsInWords, labsInWords, unsafeLabs} from '../remarks';
import {membersOf} from './match-students';
import {plainCell} from './plain-text';
import type {ReportMaker} from './report-maker';

type Cell = string | number;

/** Columns that a grade keeps while it is held back: who it is, and how it was graded. */
const KEPT_WHEN_HELD: ReadonlySet<string> = new Set([
  'submission', 'student id', 'student name', 'student email', 'tutor group', 'handed in',
  'sandbox tier', 'digest', 'policy', 'kit',
]);

export const gradesCsv: ReportMaker = {
  name: 'csv',
  write: grades => new Map([['grades.csv', csvOf(grades)]]),
};

function csvOf(grades: readonly Grade[]): string {
  const labs = labsOf(grades);
  const extras = extrasOfClass(grades);
  const columns = columnsOfClass(grades);
  const isAdjusted = grades.some(({adjustments}) => adjustments !== undefined);
  const header = [
    'submission', 'student id', 'student name', 'student email',
    ...labs.map(({lab, name, pointsMost}) => `lab ${lab} ${name} (of ${pointsMost})`),
    'points', 'points most', 'type penalty', 'late penalty', 'override', 'total',
    'scenarios passed', 'scenarios failed', 'not written', 'refused', 'note', 'grader slips',
    'sandbox tier', 'digest', 'policy', 'kit',
    // Scripts may read columns by their position, so newer ones stand last.
    'safety broken', 'never graded', 'excused', 'handed in', 'newest refused',
    'tutor group', 'feedback page', 'held back',
    ...extras.flatMap(({kind, countTitles}) =>
      [kind, ...['most', ...countTitles].map(title => `${kind} ${title}`)]),
    ...columns.map(({name, pointsMost}) => `${name} (of ${pointsMost})`),
    ...isAdjusted ? ['by hand', 'reasons'] : [],
  ];
  const pages = fileNamesOf(grades.map(({submission}) => submission));
  return stringify([header.map(cell => plainCell(cell)), ...grades.flatMap((grade, n) =>
    membersOf(grade).map(student => {
      const cells = row(grade, student, labs);
      const last = [
        ...extras.flatMap(({kind}) => extraCells(grade[kind])),
        ...columns.map(({name}) => columnPoints(grade, name) ?? ''),
        ...isAdjusted ? [pointsByHand(grade), plainCell(adjustmentsInWords(grade).join(' '))] : [],
      ];
      return grade.held === undefined ? [...cells, `${pages[n]}.html`, '', ...last]
        : [...cells.map((cell, column) => (
          KEPT_WHEN_HELD.has(header[column] ?? '') ? cell : '')), '', 'yes', ...last.map(() => '')];
    }))]);
}

/** Every lab that somebody was graded on. */
export function labsOf(grades: readonly Grade[]): readonly LabGrade[] {
  const labs = new Map<number, LabGrade>();
  for (const lab of grades.flatMap(grade => grade.labs)) labs.set(lab.lab, lab);
  return [...labs.values()].sort((a, b) => a.lab - b.lab);
}

function row(
  grade: Grade, student: Student | undefined, labs: readonly LabGrade[],
): readonly Cell[] {
  const {override, refused} = grade;
  const scenarios = grade.labs.flatMap(lab => lab.scenarios);
  const count = (verdict: string): number =>
    scenarios.filter(scenario => scenario.verdict === verdict).length;
  return [
    plainCell(grade.submission), plainCell(student?.id ?? ''), plainCell(student?.name ?? ''),
    plainCell(student?.email ?? ''),
    ...labs.map(({lab}) => grade.labs.find(one => one.lab === lab)?.points ?? ''),
    grade.points, grade.pointsMost, grade.typePenalty,
    roundPoints(grade.late.reduce((sum, {points}) => sum + points, 0)),
    override?.points ?? '', grade.total,
    count('passed'), count('failed'), count('not written'),
    plainCell(refused ?? ''), plainCell(override?.why ?? ''), grade.slips.length,
    grade.sandbox.tier, hash(grade.digest), hash(grade.policy), plainCell(grade.kit),
    labsInWords(unsafeLabs(grade)), labsInWords(grade.notGraded), labsInWords(grade.excused),
    grade.handedInNothing === true ? 'nothing' : 'yes', plainCell(grade.newestRefused ?? ''),
    plainCell(student?.section ?? ''),
  ];
}

function extraCells(extra: ExtraGrade | undefined): readonly Cell[] {
  const {points = '', pointsMost = '', answers} = extra ?? {};
  return [points, pointsMost, answers?.right ?? '', answers?.questions ?? ''];
}

/** With its name in front, since a spreadsheet takes 12345e678901 for a number. */
function hash(digits: string): string {
  return digits === '' ? '' : `sha256:${digits.slice(0, 12)}`;
}
