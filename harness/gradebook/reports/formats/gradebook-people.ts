/**
 * The students whom an exported gradebook names, for the register of people.
 *
 * A worksheet of Moodle knows whose download has which number, and Canvas' gradebook whose address
 * belongs to a number. Both are good for all later runs, too.
 * Promises: a row is only taken for a download's that the platform itself has named so.
 * Read next: ../../people/register.ts; moodle-rows.ts.
 */
import {canvasNumber, isRoundedId} from '../../inputs/lists/saved-ids';
import type {Table} from '../../inputs/lists/table';
import type {Student} from '../../../grade/model/grade';
import {readGradebook} from './gradebook-table';
import {moodleRows, rowsOfDownload, WORKSHEET} from './moodle-rows';
import type {NamedSubmission} from './moodle-times';
import type {CanvasGradebook, MoodleWorksheet} from './report-maker';

/** A student, and the submission that the gradebook says is theirs; '' if it names none. */
export interface ListedStudent {
  readonly name: string;
  readonly student: Student;
  /** All members, if several rows are one group's. */
  readonly students?: readonly Student[];
  readonly handedInNothing?: true;
}

export const TEST_STUDENT = /^(?:Student, Test|Test Student)$/;

export interface Gradebooks {
  readonly canvas?: CanvasGradebook;
  readonly moodle?: MoodleWorksheet;
}

export function studentsListedIn(
  {canvas, moodle}: Gradebooks, submissions: readonly NamedSubmission[],
): readonly ListedStudent[] {
  return [
    ...moodle === undefined ? [] : onWorksheet(moodle, submissions),
    ...canvas === undefined ? [] : inCanvas(canvas),
  ];
}

function onWorksheet(
  {text}: MoodleWorksheet, submissions: readonly NamedSubmission[],
): readonly ListedStudent[] {
  const table = readGradebook(text, WORKSHEET);
  const rows = moodleRows(table);
  const studentsByRow = studentsOnWorksheet(table);
  const studentIn = (row: number): Student => studentsByRow[row]!;
  const found = submissions.flatMap(submission => {
    const students = rowsOfDownload(rows, submission.name, submission)
      .map(({row}) => studentIn(row)).filter(isCertain);
    const [student] = students;
    return student === undefined ? []
      : [{name: submission.name, student, ...students.length === 1 ? {} : {students}}];
  });
  const others = rows.map(({row}) => studentIn(row)).filter(isCertain)
    .map(student => ({name: '', student, handedInNothing: true as const}));
  return [...found, ...others];
}

/** Lists the student of each row. */
export function studentsOnWorksheet(table: Table): readonly Student[] {
  const [name, email, id] = ['Full name', 'Email address', 'ID number']
    .map(title => table.columnOf(title)) as [number, number, number];
  const ids = table.rows.map((_, row) => table.idCell(row, id));
  const rowsById = Map.groupBy(ids, text => text);
  // A spreadsheet may have rounded the ids, or made two of them equal.
  const usableId = (text: string): string =>
    (isRoundedId(text) || rowsById.get(text)!.length > 1 ? '' : text);
  return ids.map((text, row) =>
    known({id: usableId(text), name: table.cell(row, name), email: table.cell(row, email)}));
}

/** Its other numbers are not always those of rosters. */
function inCanvas({text}: CanvasGradebook): readonly ListedStudent[] {
  const table = readGradebook(text, {what: 'the Canvas gradebook', titles: ['ID', 'Section']});
  const [name, number, login] = ['Student', 'ID', 'SIS Login ID']
    .map(title => table.columnOf(title)) as [number, number, number];
  return table.rows.flatMap((_, row) => {
    const canvasId = canvasNumber(table.cell(row, number));
    if (!/^\d+$/.test(canvasId) || TEST_STUDENT.test(table.cell(row, name))) return [];
    const address = table.cell(row, login);
    const student = known({
      name: table.cell(row, name).replace(/^([^,]+), *([^,]+)$/, '$2 $1'), canvasId,
      email: address.includes('@') ? address : '',
    });
    return [{name: '', student, handedInNothing: true as const}];
  });
}

function known(facts: Readonly<Record<string, string>>): Student {
  return Object.fromEntries(Object.entries(facts).map(([key, value]) => [key, value.trim()])
    .filter(([, value]) => value !== ''));
}

function isCertain({id, email}: Student): boolean {
  return id !== undefined || email !== undefined;
}
