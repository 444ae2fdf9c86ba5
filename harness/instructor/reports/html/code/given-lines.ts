/**
 * Tells which lines of a student's file came with the skeleton.
 *
 * Read next: code-file.ts, which folds them.
 */
import {isKitFile, readKitFile} from '../../../../parts/kit-files';

/** Comparing takes the square of this many steps. A file that differs more is all the student's. */
const CHANGED_LINES_MAX = 1_500;
const DOC_COMMENT_LINE = /^(?:\/\*\*|\*)/;

/** Returns true for each line that was given. Indentation does not count. */
export function findGivenLines(name: string, text: string): readonly boolean[] {
  const lines = trimLines(text);
  const skeleton = readKitLines(`skeleton/${name}`);
  if (skeleton.length === 0) return lines.map(() => false);
  // Only a page with code needs this package.
  const {diffArrays} = require('diff') as typeof import('diff');
  const changes = diffArrays(skeleton, lines, {maxEditLength: CHANGED_LINES_MAX}) ?? [];
  const isUnchanged = changes.filter(({removed}) => !removed)
    .flatMap(({added, value}) => value.map(() => !added));
  // A course may hand out the skeleton with the reference's longer comments.
  const fullComments =
    new Set(readKitLines(`reference/${name}`).filter(line => DOC_COMMENT_LINE.test(line)));
  return lines.map((line, index) => isUnchanged[index] === true || fullComments.has(line));
}

function readKitLines(file: string): string[] {
  return isKitFile(file) ? trimLines(readKitFile(file)) : [];
}

function trimLines(text: string): string[] {
  return text.split('\n').map(line => line.trim());
}
