/**
 * Finds the functions in a student's added files that a lab's own files never reach.
 *
 * Promises: uses are found by name, so in doubt a function counts as used.
 * Read next: progress/step-code.ts, which finds the uses; inquiry.ts.
 */
import {splitIntoPieces} from '../../progress/code-pieces';
import {findUses, followUses, functionKey} from '../../progress/step-code';
import type {Piece} from '../../progress/step-code';

/**
 * A key is a file and a function without its class: 'skeleton/util.ts copy'.
 *
 * @param codeByFile has the compiled lab's files, and the added files that they import.
 */
export function listUnusedHelpers(
  codeByFile: ReadonlyMap<string, string>, labFiles: readonly string[],
): ReadonlySet<string> {
  const pieces = [...codeByFile].flatMap(([file, code]) => splitIntoPieces(code)
    .map((piece): Piece =>
      ({...piece, file, isInLabFile: labFiles.includes(file), askedAt: undefined})));
  // A piece without a name runs while its file loads.
  const start = pieces.filter(({isInLabFile, name}) => isInLabFile || name === '');
  const keysOf = (some: readonly Piece[]): readonly string[] =>
    some.map(piece => functionKey(piece, pieces));
  const used = new Set(keysOf(followUses(start, findUses(pieces), () => true)));
  return new Set(keysOf(pieces).filter(key => !used.has(key)));
}
