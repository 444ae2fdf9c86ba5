/**
 * Remembers each student's tutor groups in every version of a course's class list.
 *
 * Read next: sections.ts, which chooses the groups that count for a lab.
 */
import type {HandIn} from '../journal/hand-ins';
import type {Member, RunLine} from '../journal/journal';
import {studentsOf} from '../points/grade';
import {SECTIONS} from './lists/roster';
import type {Person} from './register';

interface Listing {
  /** The journal recorded the list at this time, in ISO 8601. */
  readonly since: string;
  readonly sections: readonly string[];
}

export class ListedSections {
  private readonly listingsByPerson = new Map<Person, Listing[]>();

  /** The lists must come in order, the oldest first. */
  add(person: Person, member: Member, list: RunLine): void {
    const sections = studentsOf(member).flatMap(({section}) => section?.split(SECTIONS) ?? []);
    // An empty cell keeps the former group, as it does in the register.
    if (sections.length === 0) return;
    const listings = this.listingsByPerson.get(person) ?? [];
    listings.push({since: list.at ?? '', sections});
    this.listingsByPerson.set(person, listings);
  }

  byHandIn(
    people: readonly Person[], handIns: readonly HandIn[],
  ): ReadonlyMap<HandIn, readonly string[]> {
    return new Map(handIns.map(handIn => {
      const sections = people.flatMap(person => this.sectionsAt(person, handIn.at ?? ''));
      return [handIn, sections];
    }));
  }

  private sectionsAt(person: Person, time: string): readonly string[] {
    const listings = this.listingsByPerson.get(person) ?? [];
    return listings.findLast(({since}) => since <= time)?.sections ?? [];
  }
}
