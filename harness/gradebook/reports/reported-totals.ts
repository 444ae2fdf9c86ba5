/**
 * Compares a class's totals with those in the reports of a folder.
 *
 * The journal stores no points, so only the reports know what an earlier kit made of it. Every
 * release has written grades.csv, with the same titles.
 * Promises: nothing is written.
 * Read next: formats/grades-csv.ts; commands/items/rules-items.ts.
 */
import {definedFields} from '../../host/json';
import {readGivenFile} from '../inputs/lists/given-file';
import {ListMistake} from '../inputs/lists/list-mistake';
import {Table} from '../inputs/lists/table';
import type {MovedTotal} from '../journal/former-rules';
import {plainCell} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import {pointsByStudent} from '../points/point-changes';
import type {StudentPoints} from '../points/point-changes';
import {locateReports} from './writing/held-uploads';

export const COMPARED_REPORT = 'grades.csv';

interface ReportedRow {
  readonly submission: string;
  readonly id: string;
  readonly email: string;
  readonly name: string;
  readonly total: number | undefined;
}

/** Returns undefined if the folder has no reports that can be read. */
export function findMovedTotals(
  folder: string, grades: ClassGrades,
): readonly MovedTotal[] | undefined {
  const students = pointsByStudent(grades);
  const rows = readRows(locateReports(folder)(COMPARED_REPORT));
  // A class without any points has none that could have moved.
  if (rows === undefined) return students.some(({total}) => total !== undefined) ? undefined : [];
  return students.flatMap(student => {
    const before = findRow(student, rows)?.total;
    const after = student.isHeld ? undefined : student.total;
    // The report shows 0 for a student without a total.
    if ((before ?? 0) === (after ?? 0)) return [];
    return {who: student.who, ...definedFields({before, after})};
  });
}

function findRow(
  {who: {student = {}}, ids = [], submissions, grade}: StudentPoints, rows: readonly ReportedRow[],
): ReportedRow | undefined {
  const find = (
    field: 'id' | 'email' | 'name' | 'submission', words: readonly (string | undefined)[],
    among = rows,
  ): readonly ReportedRow[] => {
    const cells = words.flatMap(word => (word ? plainCell(word) : []));
    return among.filter(row => cells.includes(row[field]));
  };
  const [certain] = [
    ...find('id', [student.id]), ...find('id', ids), ...find('email', [student.email]),
  ];
  if (certain !== undefined) return certain;
  // A row with another id is a partner's.
  const own = find('submission', [grade.submission, ...submissions])
    .filter(row => row.id === '' || student.id === undefined);
  return find('name', [student.name], own)[0] ?? own[0];
}

function readRows(file: string): readonly ReportedRow[] | undefined {
  const table = readTable(file);
  if (table === undefined) return undefined;
  if (table.columnOf('submission') < 0 || table.columnOf('total') < 0) return undefined;
  const rows = table.rows.map((_, row) => {
    const cell = (title: string): string => table.cell(row, table.columnOf(title));
    // A spreadsheet may have saved the file with decimal commas.
    const total = cell('total') === '' ? undefined : Number(cell('total').replace(',', '.'));
    return {
      submission: cell('submission'), id: cell('student id'), email: cell('student email'),
      name: cell('student name'), total,
    };
  });
  return rows.some(({total}) => Number.isNaN(total)) ? undefined : rows;
}

function readTable(file: string): Table | undefined {
  try {
    return Table.read(readGivenFile(file, 'list'), {what: file, isHeader: () => true});
  } catch (error) {
    if (error instanceof ListMistake) return undefined;
    throw error;
  }
}
