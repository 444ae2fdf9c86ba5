/**
 * The files of the stored courses in which staff gave lists and a roster again.
 *
 * Read next: make/lists.ts, which says what happened; courses/lists.long.spec.ts.
 */
import type {Line, LineCell} from '../gradebook/laws/line-model';

export function makeLine(cell: LineCell, who: number, value: number): Line {
  const isAdded = cell === 'adjustment';
  return {cell, who, value, reason: isAdded ? 'demo' : 'exam', effect: isAdded ? 'adds' : 'sets'};
}

/** Five students are five days late. Ines (s108) is punctual, under a name that is not hers. */
export const ROSTER =
  [...[0, 1, 2, 3, 4].map(who => makeLine('time', who, 5)), makeLine('owner', 8, 8)];
export const MIDTERM = [0, 1, 2].map(who => makeLine('midterm', who, 50));
export const DEMO = [2, 3].map(who => makeLine('adjustment', who, -1));
export const CORRECTED_DEMO = [makeLine('adjustment', 2, -2), DEMO[1]!];
