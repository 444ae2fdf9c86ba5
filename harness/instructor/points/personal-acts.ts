/**
 * The extensions that the journal's acts give to each student.
 *
 * Promises: an extension holds for everybody who handed in that lab together. A student's newest
 * extension of a lab replaces the earlier one.
 * Read next: staff-marks.ts, for points by hand; row-grade.ts, which asks.
 */
import type {StudentPolicy} from './policy';
import type {ActLine, ExtendEntry} from '../journal/acts';
import type {People, Row} from '../people/people';
import type {Person} from '../people/register';
import type {StudentRules} from './student-rules';

export class PersonalActs {
  private readonly extensions = new Map<Person, readonly ExtendEntry[]>();
  private readonly kept = new Map<Person, readonly ExtendEntry[]>();

  constructor(
    acts: readonly ActLine[], private readonly people: People,
    private readonly rules?: StudentRules,
  ) {
    for (const act of acts.toSorted((a, b) => Number(a.at > b.at) - Number(a.at < b.at))) {
      if (act.type === 'extend') this.extend(act, this.extensions);
      else if (act.type === 'forget') for (const entry of act.kept) this.extend(entry, this.kept);
    }
  }

  /** The row's students, and all who handed in this lab with them. */
  partnersIn({people, handIns}: Row, lab: number): readonly Person[] {
    return [...new Set([...people, ...handIns.filter(({asked}) => asked.includes(lab))
      .flatMap(handIn => this.people.ownersOf(handIn))])];
  }

  /** The extensions of one lab, in the form of a policy's entries. */
  extensionsFor(row: Row, lab: number): readonly StudentPolicy[] {
    const ofActs = [
      ...this.partnersIn(row, lab).flatMap(person => this.extensions.get(person) ?? []),
      ...row.people.flatMap(person => this.kept.get(person) ?? []),
    ].filter(entry => entry.lab === lab).map(({extension}) => ({labs: {[lab]: extension}}));
    return [...ofActs, ...this.partnersPolicyExtensions(row, lab)];
  }

  /** Gradings before schema 8 missed these extensions, and keep their totals until a regrade. */
  private partnersPolicyExtensions(row: Row, lab: number): readonly StudentPolicy[] {
    const handIns = row.handIns.filter(({schema = 0}) => schema >= 8);
    return this.partnersIn({...row, handIns}, lab)
      .filter(partner => !row.people.includes(partner))
      .flatMap(({student = {}}) => this.rules?.extensionsUnderOwnName(student, lab) ?? []);
  }

  private extend(
    entry: ExtendEntry & {readonly id?: string}, byPerson: Map<Person, readonly ExtendEntry[]>,
  ): void {
    for (const person of this.people.find(entry.who)) {
      const known = byPerson.get(person) ?? [];
      const standing = known.find(({lab}) => lab === entry.lab);
      if (standing?.after?.some(id => id === entry.id)) continue;
      const others = known.filter(other => other !== standing);
      byPerson.set(person, [...others, entry]);
    }
  }
}
