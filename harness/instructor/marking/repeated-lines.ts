/**
 * Finds the lines of `course adjust` that add points which a student has already.
 *
 * Promises: pure. A line that sets a column is no repeat, and neither is one that was undone.
 * Read next: adjust-entries.ts; commands/course-adjust.ts.
 */
import {oneLine} from '../model/plain-text';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {signed} from '../reports/remarks';
import type {AdjustLine} from './adjust-entries';

/** Only a list skips its repeats. A typed command counts again, with a warning. */
export function skipRepeatedLines(
  lines: readonly AdjustLine[], grades: ClassGrades,
): {readonly fresh: readonly AdjustLine[]; readonly notes: readonly string[]} {
  const repeated = new Set(lines.filter(line => isRepeated(line, grades)));
  if (repeated.size === 0) return {fresh: lines, notes: []};
  const names = nameList([...repeated].map(({label, points}) =>
    `${label} ${signed(points.points)}`));
  if (lines.some(({isFromList}) => isFromList)) {
    const note = `Skipped, because these students already have the same adjustment: ${names}. ` +
      'To give the points again, give another reason.';
    return {fresh: lines.filter(line => !repeated.has(line)), notes: [note]};
  }
  const warning = 'Warning: these students already had the same adjustment, and it now counts ' +
    `again: ${names}.`;
  return {fresh: lines, notes: [warning, 'If you did not mean that, run course undo.']};
}

function isRepeated({person, points: line}: AdjustLine, {entries}: ClassGrades): boolean {
  if (line.replaces === true || line.points === 0) return false;
  // Earlier kits stored a reason on one line.
  const isSame = (points: number | undefined, reason: string): boolean =>
    points === line.points && oneLine(reason, Infinity) === oneLine(line.reason, Infinity);
  if (line.column === undefined) {
    return entries.adjustmentsFor(person)
      .some(({lab, points, reason}) => lab === line.lab && isSame(points, reason));
  }
  // A column that was set to 2 has not had +2.
  return entries.standing(person)
    .filter(({column}) => column === line.column)
    .flatMap(({parts}) => parts)
    .some(({isAdded, points, text}) => isAdded === true && isSame(points, text));
}
