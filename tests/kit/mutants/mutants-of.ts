/**
 * A table of mutants of one file of the reference, by their ids.
 *
 * An edit is the text that stands exactly once in the file, and what stands there instead. Texts of
 * several lines begin on a line of their own; that first line end is not part of them.
 * Read next: mutant.ts.
 */
import type {Mutant} from './mutant';

export interface Row extends Omit<Mutant, 'id' | 'lab' | 'file' | 'edits'> {
  readonly edits: readonly (readonly [find: string, replace: string])[];
}

export function mutantsOf(
  lab: number, file: string, table: Readonly<Record<string, Row>>,
): readonly Mutant[] {
  return Object.entries(table).map(([id, {edits, ...row}]) => ({
    id, lab, file, ...row,
    edits: edits.map(([find, replace]) => ({find: textOf(find), replace: textOf(replace)})),
  }));
}

function textOf(written: string): string {
  return written.replace(/^\n/, '');
}
