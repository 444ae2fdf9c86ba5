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

/** A list has added points to the cell before, so the line may be more points or a correction. */
export interface UnclearLine {
  readonly kind: 'unclear';
  readonly line: AdjustLine;
  readonly entry: Entry;
  /** The earlier lines of lists that still count on their own. */
  readonly replaceable: readonly Version[];
  /** True if an earlier line had this reason, even one that no longer counts. */
  readonly hasKnownReason: boolean;
  /** The one replaceable line that had this reason. */
  readonly namesake: Version | undefined;
}

export type LineVerdict =
  OldLine | UnclearLine | {readonly kind: 'new' | 'standing'; readonly line: AdjustLine};

export function judgeListLine(line: AdjustLine, grades: ClassGrades): LineVerdict {
  const {lab = 0, column, points, replaces} = line.points;
  const kind = column === undefined ? 'adjustment' : 'column';
  const entry = grades.entries.at({subject: line.person, kind, lab, column});
  if (isRepeated(line, grades)) return {kind: 'standing', line};
  const ofComment = column === undefined && points === 0 ? judgeComment(line, grades) : undefined;
  if (ofComment !== undefined) return ofComment;
  if (entry === undefined) return {kind: 'new', line};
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
  const hasReason = ({text}: Version): boolean => isSameReason(text, reason);
  const isAdding = ({isAdded, kind}: Version): boolean => isAdded === true || kind !== 'column';
  const listed = entry.history.filter(version => mayBeFromList(version, line.label, entry));
  const namesakes = listed.filter(hasReason);
  // A 0 is only a comment, unless it corrects an earlier line.
  if (points === 0 && namesakes.length === 0) return {kind: 'new', line};
  const earlier = entry.history
    .findLast(version => isAdding(version) && hasReason(version) && version.points === points);
  // A typed command may have made up the difference.
  const alike = entry.parts.filter(part => isAdding(part) && hasReason(part));
  if (alike.length > 0 && sumOf(entry, alike) === points) return {kind: 'standing', line};
  if (earlier !== undefined) return judgeEarlierPoints(line, entry, earlier);
  if (listed.length === 0) return {kind: 'new', line};
  const replaceable = entry.parts.filter(part => listed.some(({id}) => id === part.id));
  const [namesake, other] = replaceable.filter(part =>
    namesakes.some(({id}) => id === part.id || part.replaces?.includes(id)));
  return {
    kind: 'unclear', line, entry, replaceable, hasKnownReason: namesakes.length > 0,
    namesake: other === undefined ? namesake : undefined,
  };
}

/** A line still stands if only its reason was changed. */
function judgeEarlierPoints(line: AdjustLine, entry: Entry, earlier: Version): LineVerdict {
  const isSuccessor = ({id, replaces = []}: Version): boolean => id !== earlier.id &&
    [earlier.id, ...earlier.replaces ?? []].some(own => replaces.includes(own));
  const unchanged = entry.history.filter(version => !isSuccessor(version));
  const forcingPoints = roundPoints((sumOf(entry, unchanged) ?? 0) - (entry.points ?? 0));
  return forcingPoints === 0 ? {kind: 'standing', line} : {kind: 'old', line, entry, forcingPoints};
}

/** Returns the points that an entry would have with only these versions. */
function sumOf({subject}: Entry, versions: readonly Version[]): number | undefined {
  return buildEntries(subject, versions)[0]?.points;
}

/** Earlier kits stored a reason on one line. */
function isSameReason(one: string, other: string): boolean {
  return oneLine(one, Infinity) === oneLine(other, Infinity);
}
