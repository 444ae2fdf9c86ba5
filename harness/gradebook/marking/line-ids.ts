/**
 * Gives a list's line its id, and recognizes the points that a list has added.
 *
 * Read next: list-lines.ts; adjust-entries.ts.
 */
import crypto from 'node:crypto';
import type {Adjustment} from '../journal/acts';
import {studentLabel} from '../people/student-label';
import {listLineage} from '../points/marks/entries';
import type {Entry, Version} from '../points/marks/entries';

const ID_LENGTH = 12;

/**
 * Gives a line the same id in every clone, so that a merge counts it once.
 *
 * @param entry gets the points. If it has had this line before, the line needs another id.
 */
export function makeLineId(label: string, line: Adjustment, entry: Entry | undefined): string {
  const taken = new Set(entry?.history.flatMap(listLineage));
  for (let round = 0; ; round++) {
    const id = hashLine(label, line, round);
    if (!taken.has(id)) return id;
  }
}

/**
 * Kits before 0.14.0 did not store this, but the line's id shows it. An act from before schema 9
 * has no such id, so it may be a list's if it names several students.
 *
 * @param label is the student's label today.
 */
export function mayBeFromList(version: Version, label: string, {history}: Entry): boolean {
  const {id, who, points = 0, text: reason} = version;
  if (version.isAdded !== true) return false;
  if (version.isFromList === true) return true;
  if (version.act.type === 'adjust') return version.act.entries.length > 1;
  const labels = who === undefined ? [label] : [label, studentLabel(who, [who.submission])];
  return labels.some(own =>
    history.some((_, round) => hashLine(own, {...version, points, reason}, round) === id));
}

function hashLine(
  label: string, line: Pick<Version, 'column'> & Omit<Adjustment, 'column' | 'item'>, round: number,
): string {
  const facts = [label, line.column ?? line.lab, line.points, line.reason, round];
  return crypto.hash('sha256', JSON.stringify(facts)).slice(0, ID_LENGTH);
}
