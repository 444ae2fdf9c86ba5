/**
 * Moodle: a CSV for its grade import, and its offline grading worksheet filled in.
 *
 * Promises: a worksheet gets a grade only where Moodle says it can be changed. It gets only
 * numbers, because Moodle reads "EX" and "-" as 0. Whoever could not be placed is told.
 * Read next: moodle-import.ts; moodle-states.ts; docs/formats.md, for what to choose in Moodle.
 */
import type {Table} from '../../inputs/lists/table';
import {titleKey} from '../../inputs/lists/titles';
import type {Grade} from '../../../grade/model/grade';
import {ClassRows} from '../anonymous-view';
import type {Subject} from '../items/item';
import {isUnmatched} from '../senders';
import {labsOfPart, unlessInCourse} from './file-items';
import {readGradebook, refuseShiftedRows} from './gradebook-table';
import {
  isTotal, listed, matchStudents, mostOf, tellDoubts, tellKept, tellScaled, tellUnmatched,
  whyUncounted,
} from './match-students';
import {importFile} from './moodle-import';
import {hidesNames, moodleRows, rowsOfDownload, WORKSHEET} from './moodle-rows';
import {ReopenedRows, warnOfWorkflow} from './moodle-states';
import {addGradingOffsets, GRADED_AT} from './moodle-times';
import {UnusableFile} from './report-maker';
import type {GradePart, MoodleWorksheet, ReportContext, ReportMaker} from './report-maker';
import {numberInCell, staysDifferent, Upload} from './upload';
import type {Cell} from './upload';

/** Moodle refuses a worksheet without "Grade" or its time, even one that has no rows. */
const KEPT_TITLES = [
  'Identifier', 'Full name', 'Email address', 'ID number', 'Username', 'Grade', 'Maximum Grade',
  GRADED_AT,
];
/** Moodle skips an empty cell. */
const UPLOAD =
  {file: 'moodle-worksheet.csv', importer: {canExcuse: false, canClear: false}} as const;

const AGAIN = 'and grade again with a fresh worksheet';
const CANNOT_CLEAR = 'A worksheet cannot clear a grade. To keep one, adjust the points. ' +
  'Otherwise clear it in Moodle';

export const moodle: ReportMaker = {
  name: 'moodle',
  write: (grades, context) => {
    const files = new Map<string, string | Buffer>([['moodle.csv', importFile(grades, context)]]);
    if (context.moodle !== undefined) {
      files.set('moodle-worksheet.csv', filledIn(grades, context.moodle, context));
    }
    return files;
  },
};

/** To be asked before a class is graded, not after. @throws UnusableFile */
export function checkMoodle({text}: MoodleWorksheet): void {
  const table = readGradebook(text, WORKSHEET);
  columnsOf(table);
  refuseShiftedRows(table, WORKSHEET);
}

function filledIn(
  grades: readonly Grade[], {text, ...part}: MoodleWorksheet, context: ReportContext,
): Buffer {
  const {tell} = context;
  const table = readGradebook(text, WORKSHEET);
  const upload = new Upload(table, {...UPLOAD, gradedAtColumn: table.columnOf(GRADED_AT)}, context);
  for (const note of table.notes) tell(note);
  const {grade: column} = columnsOf(table);
  const students = moodleRows(table);
  const candidates = listCandidates(grades, table, part);
  const matched = matchStudents(candidates, students, name => rowsOfDownload(students, name));
  const why = whyUncounted(grades, part);
  if (why !== undefined) tell(`moodle-worksheet.csv: ${why}`);
  const cells = students.map(student =>
    upload.decide({student, grade: matched.grades.get(student.row), column, part}));
  const reopened = new ReopenedRows(table, context);
  const {maximumByRow, ...refused} = fillCells(upload, table, cells, reopened);
  raiseRefusals(upload, refused, context);
  reopened.raise(upload, part);
  upload.raiseDiffering(cells.filter(staysDifferent), `${CANNOT_CLEAR}, ${AGAIN}`);
  const hasScale = table.columnOf('Scale') >= 0;
  const pointsMost = mostOf(grades, part);
  const otherScale = new Set([...maximumByRow.values()]
    .filter(shown => shown !== '' && numberInCell(shown) !== pointsMost));
  warnOfScale(upload, {part, pointsMost, otherScale, hasScale}, context);
  warnOfWorkflow(upload, {table, filledRows: [...maximumByRow.keys()], part}, context);
  if (isTotal(part)) {
    tellScaled(matched.grades.values(), 'moodle-worksheet.csv', tell);
    tellDoubts([...matched.grades.values()], 'moodle-worksheet.csv', tell);
  }
  tellKept(upload.listUntouched(matched), 'moodle-worksheet.csv', tell);
  tellUnmatched(matched, {file: UPLOAD.file, labs: labsOfPart(part)}, context);
  addGradingOffsets(table, context.policy);
  return upload.write(students, KEPT_TITLES);
}

interface Filled {
  /** Each row that got points has Moodle's maximum here, as the worksheet writes it. */
  readonly maximumByRow: ReadonlyMap<number, string>;
  readonly locked: readonly Subject[];
  readonly skipped: readonly Subject[];
}

function fillCells(
  upload: Upload, table: Table, cells: readonly Cell[], reopened: ReopenedRows,
): Filled {
  const {most, changeable} = columnsOf(table);
  const maximumByRow = new Map<number, string>();
  const locked: Subject[] = [];
  const skipped: Subject[] = [];
  for (const cell of cells) {
    if (cell.decision.kind !== 'points') continue;
    const {student, decision: {points}} = cell;
    const subject = {submission: cell.grade?.submission, labs: labsOfPart(cell.part)};
    if (changeable >= 0 && /^no$/i.test(table.cell(student.row, changeable).trim())) {
      locked.push(subject);
      continue;
    }
    if (reopened.withhold(cell, points)) continue;
    const shown = most < 0 ? '' : table.cell(student.row, most);
    // Moodle writes numbers as its language does, and reads them so.
    const mark = /\d,\d/.test(shown) ? String(points).replace('.', ',') : String(points);
    upload.fill(cell, mark);
    maximumByRow.set(student.row, shown);
    if (points > numberInCell(shown)) {
      const words = {shown: `${mark} of ${student.shown}`, detail: `${mark} of ${shown}`};
      skipped.push({...subject, ...words, facts: [points, shown]});
    }
  }
  return {maximumByRow, locked, skipped};
}

/** Without names, the members of a group in an earlier lab would claim the group's rows too. */
export function listCandidates(
  grades: readonly Grade[], table: Table, {lab}: GradePart,
): readonly Grade[] {
  if (lab === undefined) return grades;
  const rows = new ClassRows(grades);
  const isHidden = hidesNames(table);
  return grades.filter(grade => !isHidden && !isUnmatched(grade) || rows.hasRow(grade, lab));
}

function raiseRefusals(
  upload: Upload, {locked, skipped}: Pick<Filled, 'locked' | 'skipped'>, context: ReportContext,
): void {
  upload.raise('Moodle lets nobody change the grade of', locked, {
    kind: 'cell-refused',
    confirmsAs: 'locked in Moodle',
    details: ['Moodle lets nobody change their grades, because these are locked or overridden'],
    remedy: unlessInCourse(context,
      `Unlock these grades in Moodle's gradebook, or untick "Overridden" there, ${AGAIN}`),
  });
  upload.raise('Moodle skips points above its maximum, so these get no grade', skipped, {
    kind: 'above-maximum',
    confirmsAs: 'skipped by Moodle',
    details: ['Moodle skips points above its maximum, so they get no grade from the worksheet'],
    remedy: unlessInCourse(context, `Lower the points or raise the maximum in Moodle, ${AGAIN}`),
  });
}

interface Scale {
  readonly part: GradePart;
  readonly pointsMost: number;
  /** The worksheet's maximums that differ from `pointsMost`. */
  readonly otherScale: ReadonlySet<string>;
  readonly hasScale: boolean;
}

function warnOfScale(
  upload: Upload, {part, pointsMost, otherScale, hasScale}: Scale, context: ReportContext,
): void {
  const gist = {
    kind: 'other-scale', confirmsAs: 'scale in Moodle', about: [], labs: labsOfPart(part),
    remedy: unlessInCourse(context,
      `Set the assignment to ${pointsMost} points in Moodle, ${AGAIN}`),
  } as const;
  if (hasScale) {
    upload.warn(`Moodle skips all points, because it uses a scale in place of ${pointsMost} points`,
      gist);
  }
  for (const shown of otherScale) {
    upload.warn(`the maximum grade in Moodle is ${shown}, but the points are out of ${pointsMost}`,
      {...gist, facts: [shown, pointsMost]});
  }
}

interface Columns {
  readonly grade: number;
  readonly most: number;
  readonly changeable: number;
}

/** @throws UnusableFile */
function columnsOf(table: Table): Columns {
  const grade = table.columnOf('Grade');
  if (grade < 0 || table.columnOf('Identifier') < 0) {
    throw new UnusableFile(`${WORKSHEET.what} must have the columns Identifier and Grade, as ` +
      `Moodle exports it in English; it has ${listed(table.header)}`);
  }
  if (table.header.filter(title => titleKey(title) === 'grade').length > 1) {
    throw new UnusableFile(`${WORKSHEET.what} has more than one column Grade`);
  }
  return {
    grade, most: table.columnOf('Maximum Grade'),
    changeable: table.columnOf('Grade can be changed'),
  };
}
