/**
 * The end of `quiz --answers` and `hunt --grade`: the count goes into the list of points.
 *
 * Read next: exams/counted-points.ts.
 */
import path from 'node:path';
import {listWithCount, POINTS_FILE} from '../../exams/counted-points';
import type {CountedPoints} from '../../exams/counted-points';
import {EXTRAS} from '../../../grade/model/extras';
import type {ExtraKind} from '../../../grade/model/extras';
import {writeWhole} from '../../reports/writing/whole-files';

/** @param out the folder as the instructor has named it. @throws ListMistake, CannotWrite */
export function writeCount(kind: ExtraKind, out: string, count: readonly CountedPoints[]): void {
  const file = path.join(out, POINTS_FILE);
  const {text, keptBySubmission} = listWithCount(file, count);
  writeWhole(file, text);
  const setting = file === path.normalize(EXTRAS.find(one => one.kind === kind)!.file) ? ''
    : `, "file": ${JSON.stringify(file.split(path.sep).join('/'))}`;
  process.stdout.write([
    '',
    ...[...keptBySubmission].map(([submission, points]) =>
      `${submission} keeps ${points}, as the list had it.`),
    `The list is in ${file}.`,
    `A policy in the current folder counts it with "${kind}": {"points": 10${setting}}`,
    '',
  ].join('\n'));
}
