/**
 * Lists all edits that might repair one function.
 *
 * Read next: function-edits.ts; common-slips.ts; condition-edits.ts; missing-statements.ts.
 */
import type {AnyNode} from 'acorn';
import {slipCorrections} from './common-slips';
import {ConditionEdits} from './condition-edits';
import {FunctionEdits} from './function-edits';
import type {Edit} from './function-edits';
import {MissingStatements} from './missing-statements';
import type {ParsedFile} from './parsed-file';
import type {Probes} from './probes';

export interface EditSources {
  readonly file: ParsedFile;
  readonly probes: Probes;
  /** The names from code that the failures mention. */
  readonly failureWords: readonly string[];
  /** The lines of the function's conditions that came out the same in all tests. */
  readonly stuckLines: readonly number[];
}

export function editsOf(
  top: AnyNode, {file, probes, failureWords, stuckLines}: EditSources,
): readonly Edit[] {
  return [
    ...slipCorrections(top, file, probes),
    ...new FunctionEdits(top, file, probes).all,
    ...new ConditionEdits(top, file, probes, stuckLines).edits(),
    ...new MissingStatements(top, file, probes, failureWords).edits(),
  ];
}
