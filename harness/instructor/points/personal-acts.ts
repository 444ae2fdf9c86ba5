/**
 * The points by hand and the extensions that the journal's acts give to each student.
 *
 * Promises: points by hand are one student's own, also in a group. An extension holds for everybody
 * who handed in that lab together. A student's newest extension of a lab replaces the earlier one.
 * Read next: journal/acts.ts; row-grade.ts, which asks.
 */
import type {StudentPolicy} from './policy';
import type {ActLine, AdjustEntry, Adjustment, ExtendEntry} from '../journal/acts';
import type {People, Row} from '../people/people';
import type {Person} from '../people/register';

export class PersonalActs {
  private readonly adjustments = new Map<Person, readonly Adjustment[]>();
  private readonly extensions = new Map<Person, readonly ExtendEntry[]>();
  private readonly kept = new Map<Person, readonly ExtendEntry[]>();

  constructor(acts: readonly ActLine[], private readonly people: People) {
    for (const act of acts.toSorted((a, b) => Number(a.at > b.at) - Number(a.at < b.at))) {
      if (act.type === 'adjust') for (const entry of act.entries) this.adjust(entry);
      else if (act.type === 'extend') this.extend(act, this.extensions);
      else if (act.type === 'forget') for (const entry of act.kept) this.extend(entry, this.kept);
    }
  }

  adjustmentsFor({people}: Pick<Row, 'people'>): readonly Adjustment[] {
    return people.flatMap(person => this.adjustments.get(person) ?? []);
  }

  /** The row's students, and all who handed in this lab with them. */
  partnersIn({people, handIns}: Row, lab: number): readonly Person[] {
    return [...new Set([...people, ...handIns.filter(({asked}) => asked.includes(lab))
      .flatMap(handIn => this.people.ownersOf(handIn))])];
  }

  /** The extensions of one lab, in the form of a policy's entries. */
  extensionsFor(row: Row, lab: number): readonly StudentPolicy[] {
    return [
      ...this.partnersIn(row, lab).flatMap(person => this.extensions.get(person) ?? []),
      ...row.people.flatMap(person => this.kept.get(person) ?? []),
    ].filter(entry => entry.lab === lab).map(({extension}) => ({labs: {[lab]: extension}}));
  }

  private adjust({who, replaces, ...adjustment}: AdjustEntry): void {
    for (const person of this.people.find(who)) {
      const earlier = (this.adjustments.get(person) ?? [])
        .filter(({column}) => replaces !== true || column !== adjustment.column);
      this.adjustments.set(person, [...earlier, adjustment]);
    }
  }

  private extend(entry: ExtendEntry, byPerson: Map<Person, readonly ExtendEntry[]>): void {
    for (const person of this.people.find(entry.who)) {
      const others = (byPerson.get(person) ?? []).filter(({lab}) => lab !== entry.lab);
      byPerson.set(person, [...others, entry]);
    }
  }
}
