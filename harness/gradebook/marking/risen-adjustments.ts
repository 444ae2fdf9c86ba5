/**
 * Finds the extra points that were given when a lab had fewer points of its own.
 *
 * They may have made up for a loss that an extension, a new due date or a regrade has ended since.
 * Promises: they still count. A confirmation holds until the lab's points change again.
 * Read next: outdated-marks.ts; marking-items.ts, which gives one command's adjustments one code.
 */
import {findLab} from '../../scenario/labs';
import {worthOf} from '../../grade/model/policy';
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import {findOpen, listConfirmed} from '../points/confirmations';
import type {Confirmable} from '../points/confirmations';
import type {Entry, Version} from '../points/marks/entries';
import {findMoodleEntries} from '../points/time/moodle-dates';
import {countLackingPoints} from './mark-basis';
import type {SheetStudent} from './sheet-students';

export const RISEN = 'risen';
/** Kits before 0.13.0 stored this kind, and asked only after an extension from Moodle. */
const FORMER_KIND = 'refunded twice';

export interface RisenPart extends Confirmable {
  readonly part: Version;
}

const formerlyConfirmed = new WeakMap<ClassGrades, Map<number, ReadonlyMap<Person, string>>>();

/** Leaves out the parts that staff have confirmed. */
export function listRisenParts(
  grades: ClassGrades, {person, grade}: SheetStudent, entry: Entry,
): readonly RisenPart[] {
  const {kind, lab, points = 0, parts} = entry;
  if (kind !== 'adjustment' || points === 0) return [];
  const extras = parts.filter(part => (part.points ?? 0) > 0 && knowsPoints(grades, part));
  if (extras.length === 0) return [];
  const lacking = countLackingPoints(grades, grade, lab);
  return extras.filter(({basis}) => lacking < basis!.pointsLacking!).flatMap(part => {
    if (part.act.at <= (findFormerConfirmations(grades, lab).get(person) ?? '')) return [];
    // The doubt names no people, so that a new id or the reveal of names does not bring it back.
    const doubt = {kind: RISEN, lab, concerns: [person], facts: [part.id, lacking]};
    const open = findOpen(doubt, grades);
    return open === undefined ? [] : {...open, part};
  });
}

/** False for points that were given before the lab was graded, and for those before schema 8. */
export function knowsPoints({run}: ClassGrades, {lab, basis}: Version): boolean {
  if (basis?.pointsLacking === undefined) return false;
  return basis.checksum !== undefined ||
    basis.pointsLacking < worthOf(run.policy, findLab(String(lab)));
}

/** Returns the time up to which each student's adjustments were confirmed as no refund. */
function findFormerConfirmations(grades: ClassGrades, lab: number): ReadonlyMap<Person, string> {
  const byLab = formerlyConfirmed.getOrInsertComputed(grades, () => new Map());
  return byLab.getOrInsertComputed(lab, () => new Map([
    ...listConfirmedAsOneItem(grades, lab)
      .map(person => [person, grades.acts.findLast(({schema}) => schema < 13)?.at ?? ''] as const),
    ...listConfirmed(FORMER_KIND, grades.acts, grades.people)
      .filter(item => item.lab === lab)
      .flatMap(({people, act}) => people.map(person => [person, act.at] as const)),
  ]));
}

/** A comment may have the former item's code, which follows from its students and their dates. */
function listConfirmedAsOneItem(grades: ClassGrades, lab: number): readonly Person[] {
  const rows = [...findMoodleEntries(grades.acts, grades.people, lab)].filter(([person]) => {
    const {ownDueDates = [], adjustments = []} = grades.gradeOf(person) ?? {};
    return ownDueDates.some(date => date.lab === lab && date.isFromMoodle) &&
      adjustments.some(own => own.lab === lab && own.points > 0 && own.isRubric !== true);
  });
  const people = [...new Set(rows.flatMap(([, {who}]) => grades.people.find(who)))];
  const facts = [...new Set(rows.map(([, {dueAt}]) => dueAt))].sort();
  return findOpen({kind: FORMER_KIND, people, lab, facts}, grades) === undefined ? people : [];
}
