/**
 * A table that an instructor exported, to be filled in and given back.
 *
 * Read next: inputs/lists/table.ts, which reads and writes it; canvas.ts, moodle.ts.
 */
import {ListMistake} from '../../inputs/lists/list-mistake';
import {Table} from '../../inputs/lists/table';
import {titleKey} from '../../inputs/lists/titles';
import {UnusableFile} from './report-maker';

export interface GradebookForm {
  /** As messages call it. */
  readonly what: string;
  /** Columns that it has in any case. */
  readonly titles: readonly string[];
}

/** @throws UnusableFile */
export function refuseShiftedRows(table: Table, {what}: GradebookForm): void {
  const fault = table.describeLongRows(what);
  if (fault !== undefined) throw new UnusableFile(fault);
}

/** @throws UnusableFile */
export function readGradebook(text: string | Uint8Array, {what, titles}: GradebookForm): Table {
  try {
    const keys = titles.map(titleKey);
    const table = Table.read(Buffer.from(text), {
      what, isHeader: cells => keys.every(key => cells.some(cell => titleKey(cell) === key)),
    });
    if (table.header.length > 1) return table;
  } catch (error) {
    if (error instanceof ListMistake) throw new UnusableFile(error.message);
    throw error;
  }
  throw new UnusableFile(`${what} is empty, or its columns are not separated by , ; or tabs`);
}
