/**
 * Finds the marks that need a second look, because the work has changed since they were given.
 *
 * Promises: such a mark still counts. Every mark that is listed can be settled in its lab's sheet.
 * An adjustment is listed if the lab's points have risen since. A rubric's bonus is listed only if
 * that has also taken the lab above its maximum.
 * Read next: marking-items.ts, which lists them; changes.ts, which confirms them.
 */
import {stateOf} from '../../grade/model/cells';
import type {MarkBasis} from '../journal/acts';
import {roundPoints, sumOf} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import type {ClassGrades} from '../points/class-grades';
import {withoutConfirmations} from '../points/confirmations';
import type {Entry} from '../points/marks/entries';
import {describeReplacedSubmission} from '../points/marks/marked-submission';
import {isWithdrawnWhole} from '../reports/senders';
import {countLackingPoints, recoverBasis} from './mark-basis';
import {knowsPoints, listRisenParts} from './risen-adjustments';
import type {RisenPart} from './risen-adjustments';
import {listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

export interface OutdatedMark extends Entry {
  readonly student: SheetStudent;
  readonly cause: 'other submission' | 'risen' | 'above maximum';
  readonly basis: MarkBasis;
  readonly risenParts?: readonly RisenPart[];
}

export const OUTDATED_WORDS: Readonly<Record<OutdatedMark['cause'], string>> = {
  'other submission': 'was given on another submission',
  'risen': 'was given when the lab had fewer points',
  'above maximum': 'now takes the lab above its maximum',
};

export function findOutdatedMarks(grades: ClassGrades): readonly OutdatedMark[] {
  return listSheetStudents(grades).flatMap(student => grades.entries.standing(student.person)
    .flatMap(entry => findOutdatedMark(grades, student, entry) ?? []));
}

export function findOutdatedMark(
  grades: ClassGrades, student: SheetStudent, entry: Entry,
): OutdatedMark | undefined {
  if (!isInForce(grades, student, entry)) return undefined;
  const replaced = entry.parts
    .find(({basis, isRemoved}) => !isRemoved && isOnOtherWork(grades, student, basis));
  if (replaced !== undefined) {
    return {...entry, student, cause: 'other submission', basis: replaced.basis!};
  }
  const risenParts = listRisenParts(grades, student, entry);
  if (risenParts.length > 0) {
    return {...entry, student, cause: 'risen', basis: risenParts[0]!.part.basis!, risenParts};
  }
  const basis = findOutgrownBasis(grades, student.grade, entry);
  return basis && {...entry, student, cause: 'above maximum', basis};
}

/**
 * Returns the basis of a bonus if the lab has risen since, and is now above its maximum. This
 * covers a rubric's items, and the adjustments that have no points to compare with.
 */
function findOutgrownBasis(
  grades: ClassGrades, grade: Grade, {kind, lab, points = 0, parts}: Entry,
): MarkBasis | undefined {
  if (kind === 'column' || points <= 0) return undefined;
  const pointsLacking = countLackingPoints(grades, grade, lab);
  const adjustments = grade.adjustments?.filter(own => own.lab === lab) ?? [];
  if (roundPoints(sumOf(adjustments, 'points')) <= pointsLacking) return undefined;
  const given = parts
    .filter(part => !part.isRemoved && (kind === 'use' || !knowsPoints(grades, part)));
  const bases = given.flatMap(({basis}) => basis ?? []);
  const withoutBasis = given.findLast(({basis}) => basis === undefined);
  if (withoutBasis !== undefined) bases.push(recoverBasis(grades, grade, withoutBasis));
  return bases.find(basis => pointsLacking < (basis.pointsLacking ?? 0));
}

export function hasDoubledAdjustment({adjustments = []}: Grade, lab: number): boolean {
  const own = adjustments.filter(adjustment => adjustment.lab === lab);
  return new Set(own.map(({points, reason}) => `${points} ${reason}`)).size < own.length;
}

export function isOnOtherWork(
  grades: ClassGrades, {grade}: SheetStudent, basis: MarkBasis | undefined,
): boolean {
  const {handIns} = grades.standingOf(grade);
  return describeReplacedSubmission(basis, {handIns, labs: grade.labs}) !== undefined;
}

function isInForce({run: {policy}}: ClassGrades, {grade}: SheetStudent, entry: Entry): boolean {
  const {lab, column: name, text, points, isRemoved} = entry;
  if (isRemoved || grade.excused?.includes(lab) || policy.labs[lab]?.points === 0) return false;
  if (isWithdrawnWhole(grade)) return false;
  if (points === undefined && withoutConfirmations(text) === '') return false;
  if (name === undefined) return true;
  const column = policy.columns?.[name];
  if (stateOf(grade, name) === 'excused') return false;
  return column !== undefined && (column.lab ?? lab) === lab;
}
