/**
 * Tells which lines of a student's file came with the skeleton.
 *
 * Read next: code-file.ts, which folds them.
 */
import {isKitFile, readKitFile} from '../../../../parts/kit-files';
import {courseSkeleton} from '../../../../handout/course-skeleton';

/** Comparing takes the square of this many steps. A file that differs more is all the student's. */
const CHANGED_LINES_MAX = 1_500;
const DOC_COMMENT_LINE = /^(?:\/\*\*|\*)/;

/** Returns true for each line that was given. Indentation does not count. */
export function findGivenLines(name: string, text: string): readonly boolean[] {
  const lines = trimLines(text);
  // The student has begun with the kit's text, or with any that the course has released.
  const ofCourse = courseSkeleton().get(name)?.courseTexts.map(trimLines) ?? [];
  const versions = [readKitLines(`skeleton/${name}`), ...ofCourse].filter(one => one.length > 0);
  if (versions.length === 0) return lines.map(() => false);
  const matches = versions.map(version => findUnchanged(version, lines));
  // A course may hand out the skeleton with the reference's longer comments.
  const fullComments =
    new Set(readKitLines(`reference/${name}`).filter(line => DOC_COMMENT_LINE.test(line)));
  return lines.map((line, index) => matches.some(match => match[index]) || fullComments.has(line));
}

function findUnchanged(skeleton: string[], lines: string[]): readonly boolean[] {
  // Only a page with code needs this package.
  const {diffArrays} = require('diff') as typeof import('diff');
  const changes = diffArrays(skeleton, lines, {maxEditLength: CHANGED_LINES_MAX}) ?? [];
  return changes.filter(({removed}) => !removed)
    .flatMap(({added, value}) => value.map(() => !added));
}

function readKitLines(file: string): string[] {
  return isKitFile(file) ? trimLines(readKitFile(file)) : [];
}

function trimLines(text: string): string[] {
  return text.split('\n').map(line => line.trim());
}
