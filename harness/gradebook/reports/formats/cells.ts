/**
 * Decides what an upload does to one cell of a gradebook, for Canvas and for Moodle.
 *
 * Promises: pure. Only points replace a mark that somebody else has set, and nothing replaces their
 * excuse. A cell that the file cannot put right is reported as differing.
 * Read next: upload.ts, which knows whose mark a cell has; canvas.ts; moodle.ts.
 */
import {isAwaitingTime} from '../../../grade/model/awaiting-time';
import {stateOf} from '../../../grade/model/cells';
import type {Grade} from '../../../grade/model/grade';
import {scaleTotal} from '../../../grade/model/score-sheet';
import {surePoints} from './match-students';
import type {GradePart} from './report-maker';

/** The changes that a platform's importer can make, besides giving points. */
export interface Importer {
  readonly canExcuse: boolean;
  readonly canClear: boolean;
}

/** The kit's knowledge of a cell on the platform. */
export interface KnownCell {
  /** The export's mark is the kit's own if the kit has ever written that value into this cell. */
  readonly exported: 'nothing' | 'own mark' | 'foreign mark' | 'foreign excuse';
  /** True if the kit has written a mark that may have been uploaded since the export. */
  readonly mayHaveNewerMark: boolean;
}

export type Decision =
  | {readonly kind: 'points'; readonly points: number}
  | {readonly kind: 'excused' | 'cleared'}
  | {readonly kind: 'left alone'; readonly differs: boolean};

interface Place {
  /** It is undefined for a row of the export that belongs to none of the kit's students. */
  readonly grade: Grade | undefined;
  readonly part: GradePart;
}

export function decideCell({grade, part}: Place, known: KnownCell, importer: Importer): Decision {
  const {exported, mayHaveNewerMark} = known;
  const mayHaveOwnMark = exported === 'own mark' || mayHaveNewerMark;
  // A student who has left the class may still need her marks.
  if (grade === undefined) return {kind: 'left alone', differs: mayHaveOwnMark};
  if (grade.held !== undefined || waitsInCell(grade, part)) {
    return {kind: 'left alone', differs: false};
  }
  const points = surePoints(grade, part);
  if (points !== undefined) {
    if (exported === 'foreign excuse') return {kind: 'left alone', differs: true};
    return {kind: 'points', points};
  }
  if (isExcused(grade, part) && importer.canExcuse) {
    return exported === 'foreign mark' ? {kind: 'left alone', differs: true} : {kind: 'excused'};
  }
  if (isUndecided(grade, part)) return {kind: 'left alone', differs: false};
  if (exported.startsWith('foreign')) return {kind: 'left alone', differs: true};
  if (mayHaveOwnMark && importer.canClear) return {kind: 'cleared'};
  return {kind: 'left alone', differs: mayHaveOwnMark};
}

export function waitsInCell(grade: Grade, {lab, extra, column}: GradePart): boolean {
  return (extra ?? column) === undefined && isAwaitingTime(grade, lab);
}

export function isExcused(grade: Grade, {lab, extra, column}: GradePart): boolean {
  if (lab !== undefined) return grade.excused?.includes(lab) === true;
  const key = extra ?? column;
  return (key === undefined ? scaleTotal(grade) : stateOf(grade, key)) === 'excused';
}

/** The points may still come, and an item says why they are missing. */
function isUndecided({pending = [], slips, maybeAlso}: Grade, {lab, column}: GradePart): boolean {
  if (maybeAlso !== undefined) return true;
  if (column !== undefined) return false;
  return lab === undefined ? pending.length + slips.length > 0 : pending.includes(lab);
}
