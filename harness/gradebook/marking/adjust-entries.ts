/**
 * Makes the changes of `course adjust`.
 *
 * Promises: a list settles no dispute and confirms no outdated mark.
 * Read next: list-lines.ts; commands/course/course-adjust.ts.
 */
import type {GradedTexts} from '../../runner/submission/checksum';
import {WrongUse} from '../../system/wrong-use';
import type {ActLine, Adjustment} from '../journal/acts';
import type {Edit} from '../journal/edits';
import type {FoundStudent} from '../people/find-student';
import type {ClassGrades} from '../points/class-grades';
import {agree, areRivals, listCountingIds} from '../points/marks/entries';
import type {Entry} from '../points/marks/entries';
import {Changes} from './changes';
import type {Target} from './changes';
import {placeComments} from './comment-anchors';
import {makeLineId} from './line-ids';
import {describeDispute, describeMark} from './marking-words';
import {findOutdatedMark} from './outdated-marks';
import {findPersonalMarkFault} from './personal-marks';
import {countingChecksum} from './sheet-students';

export interface AdjustLine extends FoundStudent {
  /** With `replaces`, the points set a column. Otherwise they are added. */
  readonly points: Adjustment & {readonly replaces?: true};
  readonly isFromList?: boolean;
  /** The id of the earlier line of a list that this one replaces. */
  readonly corrects?: string;
}

type FileReader = (checksum: string) => GradedTexts | undefined;

/** @param lines all about one lab or column. @param grades those before the adjustment. */
export function makeAdjustAct(
  lines: readonly AdjustLine[], grades: ClassGrades, readFiles: FileReader,
): {readonly act: ActLine & Edit; readonly warnings: readonly string[]} {
  const changes = new Changes(grades);
  const {column, lab = grades.run.policy.columns?.[column!]?.lab ?? 0} = lines[0]!.points;
  const warnings = lines.flatMap(line => {
    const owner = {subject: line.person, who: line.who, lab, column};
    if (column === undefined && line.points.points === 0 && line.corrects === undefined) {
      return addComments(changes, {...owner, kind: 'comment'}, line, readFiles);
    }
    const fault = findPersonalMarkFault(grades, line.person, column);
    if (fault !== undefined) throw new WrongUse(`${line.label}, ${column}: ${fault}`);
    const target: Target = {...owner, kind: column === undefined ? 'adjustment' : 'column'};
    return (line.points.replaces ? setColumn : addPoints)(changes, target, line);
  });
  return {act: changes.toAct({lab}), warnings};
}

function addComments(
  changes: Changes, target: Target, line: AdjustLine, readFiles: FileReader,
): readonly string[] {
  const student = changes.studentByPerson.get(target.subject);
  const checksum = student === undefined ? '' : countingChecksum(student.grade, target.lab);
  const code = {checksum, currentChecksum: checksum, readFiles};
  const known = changes.grades.entries.standing(target.subject)
    .filter(({kind, lab}) => kind === 'comment' && lab === target.lab);
  return placeComments(line.points.reason, code).flatMap(comment => {
    const same = known.find(({text}) => text === comment.text);
    const holding = same ?? known.find(({text}) => `\n${text}\n`.includes(`\n${comment.text}\n`));
    if (holding === undefined) changes.set(target, comment);
    else if (same === undefined || line.isFromList || !isOutdated(changes, same)) {
      changes.repeat({...holding.parts[0]!, who: line.who});
    } else changes.set({...target, seen: listCountingIds(same)}, comment);
    return comment.warnings
      .map(fault => `${line.label}: ${fault}. The comment is shown, but not at that line.`);
  });
}

function setColumn(changes: Changes, target: Target, line: AdjustLine): readonly string[] {
  const {points: {points, reason}, isFromList} = line;
  const entry = changes.grades.entries.at(target);
  const seen = entry && (isFromList ? listCountingIds(entry) : entry.seen);
  changes.set({...target, seen}, {text: reason || (entry?.text ?? ''), points});
  if (entry === undefined || entry.rivals.length === 0 || isFromList) return [];
  return [`This replaces all sides of a dispute: ${describeDispute(changes.grades, entry)}`];
}

function addPoints(changes: Changes, target: Target, line: AdjustLine): readonly string[] {
  const {points: {points, reason}, isFromList} = line;
  const entry = changes.grades.entries.at(target);
  const needsLook = entry !== undefined && isOutdated(changes, entry);
  // A point for the whole class is no second look at this student's mark.
  const confirms = entry === undefined || needsLook && isFromList ? [] : listCountingIds(entry);
  const id = isFromList ? makeLineId(line.label, line.points, entry) : undefined;
  const seen = entry && listCorrectedIds(entry, line);
  changes.add({...target, seen}, {text: reason, points}, confirms, id);
  if (!needsLook || isFromList) return [];
  const mark = describeMark(changes.grades, entry);
  return [`This adds to an older mark, and settles it: ${mark}`];
}

/** Two clones may have made the same correction under different ids. */
function listCorrectedIds({history, seen}: Entry, {corrects}: AdjustLine): readonly string[] {
  const corrected = history.find(({id}) => id === corrects);
  if (corrected === undefined) return [];
  return history
    .filter(version => version === corrected ||
      seen.includes(version.id) && areRivals(version, corrected) && agree(version, corrected))
    .map(({id}) => id);
}

function isOutdated({grades, studentByPerson}: Changes, entry: Entry): boolean {
  const student = studentByPerson.get(entry.subject);
  return student !== undefined && findOutdatedMark(grades, student, entry) !== undefined;
}
