/**
 * Finds the lines of `course adjust` that add points which a student has already.
 *
 * Promises: pure. A line that sets a column is no repeat, and neither is one that was undone.
 * Read next: adjust-entries.ts; commands/course/course-adjust.ts.
 */
import crypto from 'node:crypto';
import {oneLine} from '../model/plain-text';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {listLineage} from '../points/marks/entries';
import type {Entry} from '../points/marks/entries';
import {signed} from '../reports/remarks';
import type {AdjustLine} from './adjust-entries';

const ID_LENGTH = 12;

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

/**
 * Gives a list's line the same id in every clone, so that a merge counts it once.
 *
 * @param entry gets the points. If it has had this line before, the line needs another id.
 */
export function makeLineId({label, points: line}: AdjustLine, entry: Entry | undefined): string {
  const taken = new Set(entry?.history.flatMap(listLineage));
  for (let round = 0; ; round++) {
    const facts = [label, line.column ?? line.lab, line.points, line.reason, round];
    const id = crypto.hash('sha256', JSON.stringify(facts)).slice(0, ID_LENGTH);
    if (!taken.has(id)) return id;
  }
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
