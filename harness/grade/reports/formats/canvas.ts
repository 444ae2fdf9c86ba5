/**
 * Canvas: fills points into the gradebook that the instructor exported, to be imported again.
 *
 * Canvas makes a new assignment of a title it does not know and a new student of a row it cannot
 * place, so nothing is written but cells of columns and rows that Canvas itself has written.
 * Promises: every other cell keeps its value; an excused student (EX) stays excused; a student
 * whose submission was refused, or who has none, keeps what they have; whoever could not be placed
 * is told.
 * Read next: moodle.ts.
 */
import type {Grade} from '../../grade';
import type {Table} from '../../lists/table';
import {titleKey} from '../../lists/titles';
import {readGradebook} from './gradebook-table';
import {
  isTotal, listed, matchStudents, membersOf, mostOf, surePoints, tellDoubts, tellExcused, tellKept,
  tellUnmatched, whyUncounted,
} from './match-students';
import type {Matched, RowsOfDownload, StudentRow} from './match-students';
import {isNameWithin} from './name-keys';
import {UnusableFile} from './report-maker';
import type {CanvasColumn, CanvasGradebook, ReportContext, ReportMaker} from './report-maker';

const WHAT = 'the Canvas gradebook';
const FORM = {what: WHAT, titles: ['ID', 'Section']};

export const canvas: ReportMaker = {
  name: 'canvas',
  write: (grades, context) => (context.canvas === undefined
    ? new Map() : new Map([['canvas.csv', filledIn(grades, context.canvas, context)]])),
};

/** To be asked before a class is graded, not after. @throws UnusableFile */
export function checkCanvas({text, columns}: CanvasGradebook): void {
  const table = readGradebook(text, FORM);
  studentsIn(table);
  for (const column of columns) columnNamed(table, column);
}

function filledIn(
  grades: readonly Grade[], {text, columns, isForTerm}: CanvasGradebook, {tell}: ReportContext,
): Buffer {
  const table = readGradebook(text, FORM);
  for (const note of table.notes) tell(note);
  const students = studentsIn(table);
  const matched = matchStudents(grades, students, rowsOfDownload(students));
  for (const column of columns) {
    const position = columnNamed(table, column);
    const why = whyUncounted(grades, column);
    if (why !== undefined) {
      tell(`canvas.csv: ${why}`);
      continue;
    }
    const excused: string[] = [];
    for (const [row, grade] of matched.grades) {
      const points = surePoints(grade, column);
      if (points === undefined) continue;
      if (table.cell(row, position).trim().toUpperCase() === 'EX') excused.push(grade.submission);
      else table.set(row, position, String(points));
    }
    if (isTotal(column)) {
      tellExcused(matched, 'canvas.csv', tell);
      tellDoubts([...matched.grades.values()], 'canvas.csv', tell);
    }
    if (excused.length > 0) tell(`canvas.csv: left excused (EX): ${listed(excused)}`);
    const most = mostOf(grades, column);
    const possible = table.cell(possibleRow(table), position);
    // Canvas takes what it is given; that 8 of 10 became 8 of 100 is seen too late.
    if (most === 0 && isForTerm) continue;
    if (possible !== '' && Number(possible.replace(',', '.')) !== most) {
      tell(`canvas.csv: "${column.title}" is out of ${possible} in Canvas, and the points are ` +
        `out of ${most}`);
    }
  }
  tellLoneMembers(matched, students, tell);
  tellKept(matched, 'canvas.csv', tell);
  tellUnmatched(matched, 'canvas.csv', tell);
  return table.write();
}

/** Canvas names a group's download by the group, with the number of one member. */
function tellLoneMembers(
  {grades}: Matched, rows: readonly StudentRow[], tell: ReportContext['tell'],
): void {
  const groups = rows.flatMap(({row, shown, number}) => {
    const {submission = '', students} = grades.get(row) ?? {};
    const [, name, owner] = /^(.+)_(\d+)$/.exec(submission) ?? [];
    const isGroup = owner === number && students === undefined && !isNameWithin(shown, name ?? '');
    return isGroup ? [`${submission} (${shown})`] : [];
  });
  if (groups.length === 0) return;
  tell(`canvas.csv: ${listed(groups)}: these look like groups, and Canvas names only one member. ` +
    'For the others to get points, give a roster (--roster) with a line for each member: file, ' +
    'email');
}

/** Canvas's number of a student is what the column ID holds, and no other column. */
function rowsOfDownload(rows: readonly StudentRow[]): RowsOfDownload {
  return grade => {
    const own = membersOf(grade).flatMap(student => student?.canvasId ?? []);
    const numbers = own.length > 0 ? own : [canvasIdIn(grade.submission)];
    return numbers.flatMap(number => {
      const found = rows.filter(row => row.number === number);
      return found.length === 1 ? found : [];
    });
  };
}

/** Of a single file's name: 'lovelaceada_1234_56_x' or 'lovelaceada_LATE_1234_56_x'. */
function canvasIdIn(submission: string): string | undefined {
  return /^.*?_(?:LATE_)?(\d+)_\d+_/.exec(submission)?.[1];
}

/** What students' rows say; other rows are Canvas's own. */
function studentsIn(table: Table): readonly StudentRow[] {
  const name = table.columnOf('Student');
  const [last, first] = [table.columnOf('LastName'), table.columnOf('FirstName')];
  const number = table.columnOf('ID');
  const ids = ['SIS Login ID', 'SIS User ID', 'ID', 'Integration ID']
    .map(title => table.columnOf(title));
  if ((name < 0 && last < 0) || number < 0 || table.columnOf('Section') < 0) {
    throw new UnusableFile(`${WHAT} must have the columns Student, ID and Section, as Canvas ` +
      'exports it');
  }
  return table.rows.map((_, row) => row).filter(row => !isCanvasOwn(table, row)).map(row => {
    const shown = name >= 0
      ? table.cell(row, name) : `${table.cell(row, last)}, ${table.cell(row, first)}`;
    return {
      row, shown, names: [shown], number: table.cell(row, number).trim(),
      ids: ids.map(column => table.cell(row, column)),
    };
  });
}

/** Points possible, what is muted or posted by hand, and empty rows. */
function isCanvasOwn(table: Table, row: number): boolean {
  return row === possibleRow(table) ||
    table.rows[row]!.cells.every(cell => /^\s*(?:Muted|Manual Posting.*)?\s*$/i.test(cell));
}

/** @throws UnusableFile */
function columnNamed(table: Table, {title}: CanvasColumn): number {
  const wanted = title.normalize('NFC').trim();
  const columns = (isIt: (cell: string) => boolean): readonly number[] =>
    table.header.flatMap((cell, column) => (isIt(cell) ? [column] : []));
  const same = columns(cell => cell === wanted || /\((\d+)\)$/.exec(cell)?.[1] === wanted);
  const found = same.length > 0 ? same : columns(cell => titleKey(cell) === titleKey(wanted));
  const [column] = found;
  if (column === undefined || found.length > 1) {
    const assignments = table.header.filter(cell => /\(\d+\)$/.test(cell));
    throw new UnusableFile(`${WHAT} has ${found.length > 1 ? 'more than one' : 'no'} column ` +
      `"${title}"; it has ${listed(assignments)}`);
  }
  if (/read\s+only/.test(table.cell(possibleRow(table), column))) {
    throw new UnusableFile(`Canvas does not take grades in the column "${title}": it is read only`);
  }
  return column;
}

/** Where Canvas says what each assignment is out of; -1 if it does not. */
function possibleRow(table: Table): number {
  const name = Math.max(0, table.columnOf('Student', 'LastName'));
  return table.rows.findIndex(({cells}) => (cells[name] ?? '').includes('Points Possible'));
}
