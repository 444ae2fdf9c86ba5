/**
 * Works out what counts in each comment and mark, from the versions that acts have given it.
 *
 * A version stands until another one names it. If several stand and differ, they are a dispute, and
 * the newest counts meanwhile.
 * Promises: pure. Clocks decide only which side counts, and never whether there is a dispute.
 * Read next: staff-entries.ts, which has the entries of a class.
 */
import type {ActLine} from '../../journal/acts';
import type {Change, Content, Topic} from '../../journal/edits';
import {roundPoints} from '../../../grade/model/grade';
import type {Person} from '../../people/register';
import {cleanStaffText} from './staff-text';

/** A student, the id of a mistake, or `RUBRIC`. */
export type Subject = Person | string;

export const RUBRIC = 'the rubric';

export interface Address extends Topic {
  readonly subject: Subject;
}

export interface Version extends Change {
  readonly act: ActLine;
  /** An older kit repeated a comment in each later act, and each repeat has an id. */
  readonly aliases?: readonly string[];
}

/** One value of an entry, including the points that `course adjust` has added. */
export interface Side extends Content {
  readonly isRemoved: boolean;
  /** The act of its first part. */
  readonly act: ActLine;
  /** The versions that add up to it. Only an adjustment or a column can have several. */
  readonly parts: readonly Version[];
}

/** A student has one entry for a lab's adjustments, one for each column, and many others. */
export interface Entry extends Address, Side {
  /** The id of its first version. */
  readonly id: string;
  /** The ids of all versions that stand. A change that names them all ends a dispute. */
  readonly seen: readonly string[];
  /** The other sides of a dispute, the newest first. */
  readonly rivals: readonly Side[];
  /** The oldest comes first. */
  readonly history: readonly Version[];
}

export function buildEntries(subject: Subject, versions: readonly Version[]): readonly Entry[] {
  return groupByEntry(versions).map(own => buildEntry(subject, own));
}

export function listIds({id, aliases = []}: Version): readonly string[] {
  return [id, ...aliases];
}

/** Lists the ids of a version and of all before it, the oldest first. */
export function listLineage(version: Version): readonly string[] {
  return [...version.replaces ?? [], ...listIds(version)];
}

/** Leaves out the other sides of a dispute, so that they stay listed. */
export function listCountingIds({history, seen, parts}: Entry): readonly string[] {
  return history
    .filter(version => seen.includes(version.id) && parts.some(part => agree(version, part)))
    .map(({id}) => id);
}

/** Returns undefined for the kinds of which a subject may have many. */
export function findSlot({kind, lab, column}: Topic): string | undefined {
  if (kind === 'column') return `column ${column}`;
  return kind === 'adjustment' ? `adjustment ${lab}` : undefined;
}

export function agree(one: Change, other: Change): boolean {
  const format = ({isRemoved = false, text, points, place}: Change): string =>
    JSON.stringify([isRemoved, text, points, place?.file, place?.line, place?.fileDigest]);
  return format(one) === format(other);
}

/** Added points count beside all others, unless both replace the same version. */
export function areRivals(one: Version, other: Version): boolean {
  if (one.isAdded !== true && other.isAdded !== true) return true;
  return one.replaces?.some(id => other.replaces?.includes(id)) === true;
}

/** True if two items of a rubric have the same value, and the same dispute about it. */
export function haveSameSides(one: Entry, other: Entry): boolean {
  const format = (entry: Entry): string =>
    JSON.stringify([entry, ...entry.rivals].map(({text, points}) => [text, points]));
  return format(one) === format(other);
}

export function addUp(parts: readonly Version[]): Side {
  const {kind, text, place, act} = parts[0]!;
  const numbers = parts.flatMap(({points}) => points ?? []);
  const sum = numbers.length === 1 ? numbers[0]! : roundPoints(numbers.reduce((a, b) => a + b, 0));
  const pointsMin = kind === 'column' ? 0 : -Infinity;
  return {
    text: parts.length === 1 ? text : cleanStaffText(parts.map(part => part.text).join('\n')),
    points: numbers.length === 0 ? undefined : Math.max(pointsMin, sum),
    isRemoved: parts.every(({isRemoved}) => isRemoved),
    place, act, parts,
  };
}

/** Older kits left acts of the same millisecond in the journal's order. */
export function compareActs(one: ActLine, other: ActLine): number {
  const sortKey = ({at, type, id}: ActLine): string => (type === 'edit' ? at + id : at);
  return Number(sortKey(one) > sortKey(other)) - Number(sortKey(one) < sortKey(other));
}

/** Versions belong to one entry if they share a slot or an ancestor. */
function groupByEntry(versions: readonly Version[]): readonly (readonly Version[])[] {
  const parentById = new Map<string, string>();
  const findRoot = (id: string): string =>
    (parentById.has(id) ? findRoot(parentById.get(id)!) : id);
  for (const version of versions.filter(own => findSlot(own) === undefined)) {
    const [root, ...others] = new Set(listLineage(version).map(findRoot));
    for (const other of others) parentById.set(other, root!);
  }
  return [...Map.groupBy(versions, version => findSlot(version) ?? findRoot(version.id)).values()];
}

/** A version joins the side unless it is the rival of one that ranks higher. */
function buildSide(ranked: readonly Version[], standing: readonly Version[]): Side {
  const chosen = new Set<Version>();
  for (const version of ranked) {
    if (!chosen.values().some(other => areRivals(version, other))) chosen.add(version);
  }
  return addUp(standing
    .filter(version => chosen.has(version))
    .sort((a, b) => Number(a.isAdded ?? false) - Number(b.isAdded ?? false)));
}

function buildEntry(subject: Subject, versions: readonly Version[]): Entry {
  const history = versions.toSorted((a, b) => compareActs(a.act, b.act));
  const replaced = new Set(history.flatMap(({replaces = []}) => replaces));
  const standing = history
    .filter(version => !listIds(version).some(id => replaced.has(id)))
    .map(version => {
      const confirming = history.findLast(({confirms}) => confirms?.includes(version.id));
      return confirming === undefined ? version : {...version, basis: confirming.basis};
    });
  const ranked = standing
    .toReversed()
    .sort((a, b) => Number(a.isRepeat ?? false) - Number(b.isRepeat ?? false))
    .filter((version, n, all) =>
      !all.slice(0, n).some(newer => areRivals(newer, version) && agree(newer, version)));
  const counting = buildSide(ranked, standing);
  const rivals = ranked
    .filter(version => !counting.parts.includes(version))
    .map(version => buildSide([version, ...ranked], standing));
  const {kind, lab, column, item} = counting.parts.at(-1)!;
  return {
    subject, kind, lab, column, item, rivals, history, ...counting,
    id: listLineage(history[0]!)[0]!,
    seen: standing.map(({id}) => id),
  };
}
