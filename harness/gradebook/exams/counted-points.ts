/**
 * Adds a count of an exam or a hunt to its list of points, which instructors edit too.
 *
 * Promises: no line and no column is lost, and points that a person has typed stay. The column
 * `counted` has the kit's own result, so a line whose points differ from it was typed.
 * Read next: inputs/extra-points.ts, which reads the list for a policy.
 */
import fs from 'node:fs';
import {stringify} from 'csv-stringify/sync';
import {findSplitRows, readExtraTable, withoutFormulaMark} from '../inputs/extra-points';
import {ListMistake} from '../inputs/lists/list-mistake';
import {rosterColumn} from '../inputs/lists/titles';
import type {ExtraAnswers} from '../../grade/model/extras';
import {plainCell} from '../model/plain-text';

export interface CountedPoints extends ExtraAnswers {
  readonly submission: string;
  /** Whether the student has handed in anything to count. */
  readonly isThere: boolean;
}

export interface UpdatedList {
  readonly text: string;
  /** Points that the list keeps although this count says otherwise: '3 of 4'. */
  readonly keptBySubmission: ReadonlyMap<string, string>;
}

export const POINTS_FILE = 'points.csv';
const COUNTED = 'counted';

/** Whether the kit has written a count into this list. @throws ListMistake */
export function isCountedList(file: string): boolean {
  return openList(file).header.some(title => title.toLowerCase() === COUNTED);
}

/** @param file need not exist. @throws ListMistake */
export function listWithCount(file: string, count: readonly CountedPoints[]): UpdatedList {
  refuseShiftedCount(file);
  const {header, rows, right, questions} = openList(file);
  const placeOf = (title: string, found: number): number =>
    (found >= 0 ? found : header.push(title) - 1);
  const name =
    placeOf('submission', header.findIndex(title => rosterColumn(title)?.column === 'file'));
  const counted = placeOf(COUNTED, header.findIndex(title => title.toLowerCase() === COUNTED));
  const keptBySubmission = new Map<string, string>();
  for (const one of count) {
    const cell = plainCell(one.submission);
    let row = rows.find(cells =>
      withoutFormulaMark(cells[name] ?? '') === withoutFormulaMark(cell));
    const listed = row?.[right] ? `${row[right]} of ${row[questions]}` : undefined;
    const result = `${one.right} of ${one.questions}`;
    const isTyped = listed !== undefined && listed !== row?.[counted];
    if (listed !== undefined && (!one.isThere || isTyped && listed !== result)) {
      keptBySubmission.set(one.submission, listed);
    }
    if (!one.isThere) continue;
    if (row === undefined) rows.push(row = Object.assign([], {[name]: cell}));
    if (!isTyped) Object.assign(row, {[right]: `${one.right}`, [questions]: `${one.questions}`});
    row[counted] = result;
  }
  const width = Math.max(header.length, ...rows.map(cells => cells.length));
  const whole = (cells: readonly string[]): readonly string[] =>
    Array.from({length: width}, (_, column) => cells[column] ?? '');
  return {text: stringify([header, ...rows].map(whole)), keptBySubmission};
}

/** A new count would overwrite the digits that a comma has pushed into its column. */
function refuseShiftedCount(file: string): void {
  if (!fs.existsSync(file)) return;
  const {table, columns} = readExtraTable(file);
  const shifted = findSplitRows(table, columns)
    .find(({cells}) => /^\d+$/.test(cells[table.columnOf(COUNTED)] ?? ''));
  if (shifted === undefined) return;
  throw new ListMistake(`${file}:${shifted.line}: a comma seems to have split a number. Write ` +
    `2.5 instead of 2,5, or empty the cell under "${COUNTED}"`);
}

interface OpenList {
  readonly header: string[];
  readonly rows: string[][];
  /** Places of these two columns. */
  readonly right: number;
  readonly questions: number;
}

function openList(file: string): OpenList {
  if (!fs.existsSync(file)) {
    return {header: ['submission', 'right', 'questions'], rows: [], right: 1, questions: 2};
  }
  const {table, columns: {right, questions}} = readExtraTable(file);
  const rows = table.rows.map(({cells}) => [...cells]);
  // New columns begin behind cells that have no title.
  const width = Math.max(table.header.length, ...rows.map(cells => cells.length));
  const header = Array.from({length: width}, (_, column) => table.header[column] ?? '');
  return {header, rows, right, questions};
}
