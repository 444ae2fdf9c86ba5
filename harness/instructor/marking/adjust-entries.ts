/**
 * Makes the entries of `course adjust`, and warns of those that a student has had before.
 *
 * Read next: commands/course-adjust.ts.
 */
import type {GradedTexts} from '../../submission/checksum';
import type {AdjustEntry, Adjustment} from '../journal/acts';
import type {FoundStudent} from '../people/find-student';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {isComment} from '../points/staff-marks';
import {oneLine} from '../reports/formats/plain-text';
import {signed} from '../reports/remarks';
import {anchorComments} from './comment-anchors';
import {countingChecksum, listSheetStudents} from './sheet-students';

export interface AdjustLine extends FoundStudent {
  readonly points: Omit<AdjustEntry, 'who'>;
}

export interface AdjustEntries {
  readonly entries: readonly AdjustEntry[];
  readonly warnings: readonly string[];
}

/** @param grades those before the adjustment. */
export function makeAdjustEntries(
  lines: readonly AdjustLine[], grades: ClassGrades,
  readFiles: (checksum: string) => GradedTexts | undefined,
): AdjustEntries {
  const studentByPerson = new Map(listSheetStudents(grades).map(own => [own.person, own]));
  const entries: AdjustEntry[] = [];
  const warnings: string[] = [];
  for (const {person, who, label, points} of lines) {
    const student = studentByPerson.get(person);
    if (student === undefined || !isComment(points)) {
      entries.push({who, ...points});
      continue;
    }
    const checksum = countingChecksum(student.grade, points.lab!);
    const code = {checksum, currentChecksum: checksum, readFiles};
    const {anchors, warnings: faults} = anchorComments(points.reason, code);
    entries.push({who, ...points, ...anchors.length === 0 ? {} : {anchors}});
    for (const fault of faults) {
      warnings.push(`${label}: ${fault}. The comment is shown, but not at that line.`);
    }
  }
  return {entries, warnings: [...warnings, ...warnOfRepeats(lines, grades)]};
}

function warnOfRepeats(lines: readonly AdjustLine[], {marks}: ClassGrades): readonly string[] {
  const repeated = lines
    .filter(({points}) => points.replaces !== true && points.points !== 0)
    .filter(({person, points}) =>
      marks.adjustmentsFor({people: [person]}).some(earlier => isSameAdjustment(earlier, points)))
    .map(({label, points}) => `${label} ${signed(points.points)}`);
  if (repeated.length === 0) return [];
  return [
    `Warning: these students already had the same adjustment, and it now counts again: ${
      nameList(repeated)}.`,
    'If you did not mean that, run course undo. A marking sheet (course sheet) can be given back ' +
      'as often as you like.',
  ];
}

/** Earlier kits stored a reason on one line. */
function isSameAdjustment(one: Adjustment, other: Adjustment): boolean {
  return one.lab === other.lab && one.column === other.column && one.points === other.points &&
    oneLine(one.reason, Infinity) === oneLine(other.reason, Infinity);
}
