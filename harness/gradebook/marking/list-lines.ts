/**
 * Compares each line of `course adjust` with the history of its own cell.
 *
 * Promises: pure. It needs no name or identity of a file. Undone changes are no history.
 * Read next: commands/course/list-choices.ts, which acts on the verdicts; adjust-entries.ts.
 */
import {roundPoints} from '../../grade/model/grade';
import {oneLine} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import {buildEntries} from '../points/marks/entries';
import type {Entry, Version} from '../points/marks/entries';
import type {AdjustLine} from './adjust-entries';
import {mayBeFromList} from './line-ids';

/** The line repeats a value that was changed since. */
export interface OldLine {
  readonly kind: 'old';
  readonly line: AdjustLine;
  readonly entry: Entry;
  /** A typed command with these points would bring the value back. */
  readonly forcingPoints: number;
}

/** The cell has a list's points, or some with this reason, so the line may add or correct. */
export interface UnclearLine {
  readonly kind: 'unclear';
  readonly line: AdjustLine;
  readonly entry: Entry;
  /** The earlier lines of lists that still count on their own. */
  readonly replaceable: readonly Version[];
  /** True if points with this reason stand, or an earlier line had it. */
  readonly hasKnownReason: boolean;
  /** The one replaceable line that had this reason, unless points by hand have it too. */
  readonly namesake: Version | undefined;
}

/** An unsigned line would set a mark, but it repeats points that a list has added. */
export type LineVerdict = OldLine | UnclearLine |
  {readonly kind: 'new' | 'standing' | 'unsigned'; readonly line: AdjustLine};

export function judgeListLine(line: AdjustLine, grades: ClassGrades): LineVerdict {
  const {lab = 0, column, points, reason, replaces} = line.points;
  const kind = column === undefined ? 'adjustment' : 'column';
  const entry = grades.entries.at({subject: line.person, kind, lab, column});
  if (isRepeated(line, grades)) return {kind: 'standing', line};
  const ofComment = column === undefined && points === 0 ? judgeComment(line, grades) : undefined;
  if (entry === undefined) return ofComment ?? {kind: 'new', line};
  if (ofComment !== undefined) {
    const given = addPoints(entry.parts.filter(part => addsFor(part, reason)));
    return given === 0 ? ofComment : {kind: 'old', line, entry, forcingPoints: -given};
  }
  return replaces === true ? judgeMark(line, entry) : judgeAddedPoints(line, entry);
}

/** True if the line adds points that the student has already, for the same reason. */
export function isRepeated({person, points: line}: AdjustLine, {entries}: ClassGrades): boolean {
  if (line.replaces === true || line.points === 0) return false;
  if (line.column === undefined) {
    return entries.adjustmentsFor(person).some(({lab, points, reason}) =>
      lab === line.lab && points === line.points && isSameReason(reason, line.reason));
  }
  // A column that was set to 2 has not had +2.
  return entries.standing(person)
    .filter(({column}) => column === line.column)
    .flatMap(({parts}) => parts)
    .some(({isAdded, points, text}) =>
      isAdded === true && points === line.points && isSameReason(text, line.reason));
}

/** Returns undefined if the student has never had this comment. */
function judgeComment(line: AdjustLine, {entries}: ClassGrades): LineVerdict | undefined {
  const {lab, reason} = line.points;
  const known = entries.all(line.person).filter(entry => entry.kind === 'comment' &&
    entry.lab === lab && entry.history.some(({text}) => isSameReason(text, reason)));
  const [entry] = known;
  if (entry === undefined) return undefined;
  // adjust-entries.ts gives no second copy of a comment that stands.
  const stands = known.some(({text}) => isSameReason(text, reason));
  return stands ? {kind: 'new', line} : {kind: 'old', line, entry, forcingPoints: 0};
}

function judgeMark(line: AdjustLine, entry: Entry): LineVerdict {
  const {points, reason} = line.points;
  const {history} = entry;
  const same = history.filter(old => old.points === points && isSameReason(old.text, reason));
  if (same.some(old => mayBeFromList(old, line.label, entry)) && same.every(isAdding)) {
    return {kind: 'unsigned', line};
  }
  if (entry.points === points) {
    const isKnown = reason === '' || history.some(({text}) => isSameReason(text, reason));
    return {kind: isKnown ? 'standing' : 'new', line};
  }
  const isOld = history.some((version, position) =>
    version.isAdded !== true && version.points === points ||
    sumOf(entry, history.slice(0, position + 1)) === points);
  return isOld ? {kind: 'old', line, entry, forcingPoints: points} : {kind: 'new', line};
}

function judgeAddedPoints(line: AdjustLine, entry: Entry): LineVerdict {
  const {points, reason} = line.points;
  const hasReason = (version: Version): boolean => addsFor(version, reason);
  const listed = entry.history.filter(version => mayBeFromList(version, line.label, entry));
  const isListed = (part: Version): boolean => listed.some(({id}) => id === part.id);
  const namesakes = listed.filter(hasReason);
  const alike = entry.parts.filter(hasReason);
  const hasKnownReason = namesakes.length > 0 || alike.length > 0;
  // A 0 is only a comment, unless it corrects earlier points.
  if (points === 0 && !hasKnownReason) return {kind: 'new', line};
  // A typed command may have made up the difference.
  if (alike.length > 0 && addPoints(alike) === points) return {kind: 'standing', line};
  const earlier = entry.history.findLast(old => hasReason(old) && old.points === points);
  if (earlier !== undefined) return judgeEarlierPoints(line, entry, earlier);
  if (listed.length === 0 && !hasKnownReason) return {kind: 'new', line};
  const replaceable = entry.parts.filter(isListed);
  const [namesake, other] = replaceable.filter(part =>
    namesakes.some(({id}) => id === part.id || part.replaces?.includes(id)));
  return {
    kind: 'unclear', line, entry, replaceable, hasKnownReason,
    namesake: other === undefined && alike.every(isListed) ? namesake : undefined,
  };
}

/** A line still stands if only its reason was changed. */
function judgeEarlierPoints(line: AdjustLine, entry: Entry, earlier: Version): LineVerdict {
  const {points, reason} = line.points;
  const isSuccessor = ({id, replaces = []}: Version): boolean => id !== earlier.id &&
    [earlier.id, ...earlier.replaces ?? []].some(own => replaces.includes(own));
  const unchanged = entry.history.filter(version => !isSuccessor(version));
  const countOrigins = ({replaces = []}: Version): number =>
    entry.history.filter(old => replaces.includes(old.id) && !old.replaces?.length).length;
  // The line has no known share in a mark, or in points that have replaced several lines.
  const heirs = entry.parts.filter(part => addsFor(part, reason) ||
    isAdding(part) && isSuccessor(part) && countOrigins(part) === 1);
  const forcingPoints = roundPoints(points - addPoints(heirs));
  const stands = forcingPoints === 0 || (sumOf(entry, unchanged) ?? 0) === (entry.points ?? 0);
  return stands ? {kind: 'standing', line} : {kind: 'old', line, entry, forcingPoints};
}

function isAdding({isAdded, kind}: Version): boolean {
  return isAdded === true || kind !== 'column';
}

function addsFor(version: Version, reason: string): boolean {
  return isAdding(version) && isSameReason(version.text, reason);
}

function addPoints(versions: readonly Version[]): number {
  return roundPoints(versions.reduce((sum, {points = 0}) => sum + points, 0));
}

/** Returns the points that an entry would have with only these versions. */
function sumOf({subject}: Entry, versions: readonly Version[]): number | undefined {
  return buildEntries(subject, versions)[0]?.points;
}

/** Earlier kits stored a reason on one line. */
function isSameReason(one: string, other: string): boolean {
  return oneLine(one, Infinity) === oneLine(other, Infinity);
}
