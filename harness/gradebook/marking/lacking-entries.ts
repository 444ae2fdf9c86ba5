/**
 * Finds the entries of a group that one of its members lacks, as after a corrected roster.
 *
 * Promises: pure. An entry that was saved for one member on purpose is lacking for nobody. Nor is
 * one that the member had, and that somebody has since changed or removed. An item's key that is
 * pressed twice settles nothing.
 * Read next: marking-items.ts, which lists them; changes.ts, which records the purpose.
 */
import {stateOf} from '../../grade/model/cells';
import {isColumnOfNoLab} from '../../grade/model/policy';
import type {ClassGrades} from '../points/class-grades';
import {withoutConfirmations} from '../points/confirmations';
import {agree, compareActs, findSlot, listLineage} from '../points/marks/entries';
import type {Entry, Version} from '../points/marks/entries';
import {countingChecksum, listMembers, listSheetStudents} from './sheet-students';
import type {SheetStudent} from './sheet-students';

export interface LackingMember {
  readonly member: SheetStudent;
  /** These belong to the partners. */
  readonly entries: readonly Entry[];
}

export function findLackingMembers(grades: ClassGrades, lab: number): readonly LackingMember[] {
  const students = listSheetStudents(grades);
  const studentByPerson = new Map(students.map(student => [student.person, student]));
  return students.flatMap(member => {
    if (member.grade.excused?.includes(lab)) return [];
    const checksum = countingChecksum(member.grade, lab);
    // No submission counts for an excused partner, but she still holds the group's entries.
    const sharesWork = ({grade}: SheetStudent): boolean =>
      countingChecksum(grade, lab) === checksum || grade.excused?.includes(lab) === true;
    const entries = listMembers(grades, member, lab)
      .flatMap(person => studentByPerson.get(person) ?? [])
      .filter(partner => partner !== member && sharesWork(partner))
      .flatMap(({person}) => grades.entries.standing(person))
      .filter(entry => entry.lab === lab && isLacking(grades, member, entry));
    return entries.length === 0 ? [] : [{member, entries}];
  });
}

function isLacking(grades: ClassGrades, member: SheetStudent, entry: Entry): boolean {
  const {kind, lab, column, item} = entry;
  if (isColumnOfNoLab(grades.run.policy, column)) return false;
  if (column !== undefined && stateOf(member.grade, column) === 'excused') return false;
  const own = grades.entries.all(member.person)
    .filter(other => other.kind === kind && other.column === column && other.item === item)
    .filter(other => other.lab === lab || kind === 'column')
    .filter(other => !wasTickedAndUnticked(other, entry));
  if (own.length > 0 && (kind === 'column' || kind === 'use')) return false;
  const ownVersions = own.flatMap(({history}) => history);
  return entry.parts.filter(saysAnything).some(part => {
    const versions = listVersionsBehind(entry, part);
    const hasHadIt = versions.some(version => ownVersions.some(other => isAsGood(other, version)));
    return !hasHadIt && versions.some(version => !isPersonal(grades, member, {entry, version}));
  });
}

/** True if the member got this use after the partner's, and lost it again by the item's box. */
function wasTickedAndUnticked({parts, history}: Entry, partners: Entry): boolean {
  return parts[0]!.isUnticked === true && compareActs(history[0]!.act, partners.act) > 0;
}

function saysAnything({kind, text, points = 0, isRemoved}: Version): boolean {
  if (isRemoved) return false;
  return kind === 'use' || kind === 'column' || points !== 0 || withoutConfirmations(text) !== '';
}

/** A mark that was emptied and filled again is a new one. */
function listVersionsBehind(entry: Entry, part: Version): readonly Version[] {
  const lineage = listLineage(part);
  const versions = entry.history.filter(({id}) => lineage.includes(id));
  if (findSlot(entry) === undefined) return versions.filter(({isRemoved}) => !isRemoved);
  return versions.slice(versions.findLastIndex(({isRemoved}) => isRemoved) + 1);
}

/** Staff may word the reason anew when they give a member the group's adjustment. */
function isAsGood(own: Version, partners: Version): boolean {
  return partners.points ? own.points === partners.points : agree(own, partners);
}

/** Older kits recorded no purpose. A marker who left out a known partner then meant to do so. */
function isPersonal(
  grades: ClassGrades, member: SheetStudent, {entry, version}: {entry: Entry; version: Version},
): boolean {
  if (version.isPersonal !== undefined) return version.isPersonal;
  const {people} = grades;
  const {handIns} = grades.standingOf(member.grade);
  const shared = handIns.filter(handIn =>
    handIn.asked.includes(entry.lab) && people.ownersOf(handIn).some(own => own === entry.subject));
  // A corrected roster also changes the owners of earlier hand-ins, but not their statements.
  const naming = shared.filter(({submission, stated: {students = []}}) =>
    students.some(student => people.find({student, submission}).includes(member.person)));
  return (naming.length > 0 ? naming : shared).some(({at = ''}) => at <= version.act.at);
}
