/**
 * Remembers each student's tutor groups in every roster and every version of a course's class list.
 *
 * Read next: sections.ts, which chooses the groups that count for a lab.
 */
import type {HandIn} from '../journal/hand-ins';
import type {Member, PeopleLine, RunLine} from '../journal/journal';
import type {Student} from '../../grade/model/grade';
import type {Person} from './register';
import {SECTIONS} from './rosters/roster';
import {isSameSection, listGroupsIn} from './section-cells';
import type {NamedSections} from './section-cells';

interface Listing {
  /** The journal recorded the list at this time, in ISO 8601. */
  readonly since: string;
  readonly isClassList: boolean;
  /** A roster was given for these labs. A class list has none. */
  readonly labs: readonly number[];
  readonly sections: readonly string[];
}

export function listedSections(student: Student | undefined): readonly string[] {
  return student?.section?.split(SECTIONS) ?? [];
}

export function listTutorGroupsOf(
  student: Student | undefined, policy: NamedSections,
): readonly string[] {
  return [...new Set(listedSections(student).flatMap(cell => listGroupsIn(cell, policy)))];
}

/** The name is read as if the policy had it, so a whole cell finds the student too. */
export function isInSection(
  student: Student | undefined, name: string, {sections}: NamedSections,
): boolean {
  const named = {sections: {...sections, [name]: {labs: {}}}};
  return listTutorGroupsOf(student, named).some(group => isSameSection(group, name));
}

export class ListedSections {
  private readonly listingsByPerson = new Map<Person, Listing[]>();

  /** The lists must come in order, the oldest first. */
  add(person: Person, member: Member, list: RunLine | PeopleLine): void {
    const sections = listedSections(member.student);
    // An empty cell keeps the former group, as it does in the register.
    if (sections.length === 0) return;
    const isClassList = list.kind === 'run' && list.isClassList === true;
    const labs = (list.kind === 'run' ? list.labs : member.labs) ?? [];
    const listings = this.listingsByPerson.get(person) ?? [];
    listings.push({since: list.at ?? '', isClassList, labs, sections});
    this.listingsByPerson.set(person, listings);
  }

  /** The groups that the owners of a hand-in had when it was graded, and those they have now. */
  ofHandIn(handIn: HandIn, owners: readonly Person[]): readonly string[] {
    return owners.flatMap(person =>
      [...this.sectionsThen(person, handIn), ...listedSections(person.student)]);
  }

  private sectionsThen(person: Person, {at = '', asked, isOldFormat}: HandIn): readonly string[] {
    // Before schema 4, a roster counted for the whole term.
    if (isOldFormat && !this.isInClassList(person)) return [];
    const listings = this.listingsByPerson.get(person) ?? [];
    const earlier = listings.filter(({since}) => since <= at);
    const listing = earlier.findLast(({isClassList}) => isClassList) ?? earlier.at(-1) ??
      listings.find(({labs}) => labs.some(lab => asked.includes(lab)));
    return listing?.sections ?? [NO_SECTION];
  }

  private isInClassList(person: Person): boolean {
    return this.listingsByPerson.get(person)?.some(({isClassList}) => isClassList) === true;
  }
}

/** A student without a tutor group has the dates of the class. */
export const NO_SECTION = '';
