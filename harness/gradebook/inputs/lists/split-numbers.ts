/**
 * Finds numbers that a comma may have split into two cells, as in 's1,7,5'.
 *
 * Promises: pure. Quotes, a decimal point or another separator leave no doubt.
 * Read next: inputs/extra-points.ts, commands/course/course-adjust.ts and people/rosters/roster.ts,
 * which ask.
 */
import {allLabs} from '../../../scenario/labs';
import type {Table} from './table';
import {rosterColumn, titleKey} from './titles';

const NUMBER_TITLES = ['max', 'maximum', 'max points', 'points possible', 'out of', 'lab']
  .map(titleKey);

/** Returns this cell and the next as one text, such as '7,5', if they may be one number. */
export function findSplitNumber(table: Table, row: number, column: number): string | undefined {
  const joined = table.joinWithNext(row, column) ?? '';
  if (!/^[+−-]?\d+,\d+$/.test(joined)) return undefined;
  return !hasSpareCell(table, row) && needsNumber(table, column + 1) ? undefined : joined;
}

/** True if the row has text beyond the last title. */
export function hasSpareCell({header, rows}: Table, row: number): boolean {
  const isFilled = (cell: string): boolean => cell !== '';
  return rows[row]!.cells.findLastIndex(isFilled) > header.findLastIndex(isFilled);
}

/** Describes each id such as 41,001 whose last digits may have moved into the next column. */
export function describeSplitIds(table: Table, column: number, file: string): readonly string[] {
  const next = rosterColumn(table.header[column + 1] ?? '')?.column ?? '';
  const isBeforeText = ['name', 'firstName', 'lastName', 'email'].includes(next);
  return table.rows.flatMap(({line}, row) => {
    if (!isBeforeText && !hasSpareCell(table, row)) return [];
    const joined = table.joinWithNext(row, column) ?? '';
    if (!/^\d{1,3},\d{3}$/.test(joined)) return [];
    return `${file}:${line}: ${joined} may be one id or two cells. Remove the comma, or put the ` +
      'id in quotes';
  });
}

/** Describes each line whose second excused lab may have moved into the next column. */
export function describeSplitLabs(table: Table, column: number, file: string): readonly string[] {
  return table.rows.flatMap(({line}, row) => {
    const [first, second] = findSplitNumber(table, row, column)?.split(',') ?? [];
    if (second === undefined || !allLabs().some(({number}) => number === Number(second))) return [];
    return `${file}:${line}: ${first},${second} may be two excused labs or two cells. Write ` +
      `"${first} ${second}" for both labs, or "${first}" with its quotes for one`;
  });
}

/** True if the column is known to take numbers, and no line leaves it empty. */
function needsNumber({header, rows}: Table, column: number): boolean {
  const title = header[column] ?? '';
  const isKnown = NUMBER_TITLES.includes(titleKey(title)) ||
    ['id', 'file', 'section'].includes(rosterColumn(title)?.column ?? '');
  return isKnown && rows.every(({cells}) => /^\d/.test(cells[column] ?? ''));
}
