/**
 * Makes the entries of `course adjust`, and warns of those that a student has had before.
 *
 * Read next: commands/course-adjust.ts.
 */
import type {GradedTexts} from '../../submission/checksum';
import type {AdjustEntry, Adjustment, CellName} from '../journal/acts';
import type {FoundStudent} from '../people/find-student';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {columnCell, isComment} from '../points/staff-marks';
import {oneLine} from '../reports/formats/plain-text';
import {signed} from '../reports/remarks';
import {anchorComments} from './comment-anchors';
import {makeBasis} from './mark-basis';
import {describeMark} from './marking-words';
import {findOutdatedMark} from './outdated-marks';
import {countingChecksum, listSheetStudents} from './sheet-students';

export interface AdjustLine extends FoundStudent {
  readonly points: Omit<AdjustEntry, 'who'>;
  readonly isFromList?: boolean;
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
  for (const {person, who, label, points, isFromList} of lines) {
    const student = studentByPerson.get(person);
    const lab = points.lab ?? grades.run.policy.columns?.[points.column!]?.lab;
    if (student === undefined || lab === undefined) {
      entries.push({who, ...points});
      continue;
    }
    const address = {lab, cell: findAdjustedCell(points)};
    const basis = makeBasis(grades, student.grade, address);
    if (!isComment(points)) {
      const outdated = points.replaces ? undefined : findOutdatedMark(grades, student, address);
      if (outdated !== undefined && isFromList) {
        // A point for the whole class is no second look at this student's mark.
        entries.push({who, ...points, basis: outdated.basis});
        continue;
      }
      entries.push({who, ...points, basis});
      if (outdated === undefined) continue;
      warnings.push(`This adds to an older mark, and settles it: ${
        describeMark(grades, outdated)}`);
      continue;
    }
    const checksum = countingChecksum(student.grade, lab);
    const code = {checksum, currentChecksum: checksum, readFiles};
    const {anchors, warnings: faults} = anchorComments(points.reason, code);
    entries.push({who, ...points, basis, ...anchors.length === 0 ? {} : {anchors}});
    for (const fault of faults) {
      warnings.push(`${label}: ${fault}. The comment is shown, but not at that line.`);
    }
  }
  return {entries, warnings: [...warnings, ...warnOfRepeats(lines, grades)]};
}

function findAdjustedCell(adjustment: Adjustment): CellName {
  if (adjustment.column !== undefined) return columnCell(adjustment.column);
  return isComment(adjustment) ? 'comment' : 'adjustment';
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
