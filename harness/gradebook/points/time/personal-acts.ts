/**
 * The extensions that the journal's acts give to each student.
 *
 * Promises: an extension holds for the team of that lab. A student's newest extension of a lab
 * replaces the earlier one. Her dates in Moodle count beside it.
 * Read next: marks/staff-entries.ts, for points by hand; student-grade.ts, which asks.
 */
import type {ActLine, ExtendEntry} from '../../journal/acts';
import type {Version} from '../../journal/versions';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import type {Standing} from '../../people/standings';
import type {WorksheetEntry} from '../../journal/worksheets';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy, StudentPolicy} from '../../../grade/model/policy';
import type {MoodleExtension} from './due-dates';
import {findFetchedDates, findMoodleDate} from './fetched-dates';
import type {FetchedDates} from './fetched-dates';
import {findMoodleEntries} from './moodle-dates';
import type {Reach} from '../reach';

export class PersonalActs {
  private readonly extensions = new Map<Person, readonly ExtendEntry[]>();
  private readonly kept = new Map<Person, readonly ExtendEntry[]>();
  private readonly moodleEntriesByLab = new Map<number, ReadonlyMap<Person, WorksheetEntry>>();
  private readonly fetchedDatesByLab = new Map<number, ReadonlyMap<Person, FetchedDates>>();

  constructor(
    private readonly acts: readonly ActLine[], private readonly people: People,
    private readonly reach: Reach, private readonly policy: Policy,
  ) {
    for (const act of acts.toSorted((a, b) => Number(a.at > b.at) - Number(a.at < b.at))) {
      if (act.type === 'extend') this.extend(act, this.extensions);
      else if (act.type === 'forget') for (const entry of act.kept) this.extend(entry, this.kept);
    }
  }

  /** The extensions of one lab, in the form of a policy's entries. */
  extensionsFor(team: readonly Person[], lab: number, student: Person): readonly StudentPolicy[] {
    const given = [
      ...team.flatMap(person => this.extensions.get(person) ?? []),
      ...this.kept.get(student) ?? [],
    ].filter(entry => entry.lab === lab).map(({extension}) => extension);
    const fromMoodle = team.flatMap(person => this.findWorksheetDate(person, lab) ?? []);
    return [...given, ...fromMoodle, ...this.listFetchedDates(team, lab)]
      .map(extension => ({labs: {[lab]: extension}}));
  }

  /** A team has the latest of its members' dates, so an earlier one must be everybody's. */
  private listFetchedDates(team: readonly Person[], lab: number): readonly MoodleExtension[] {
    const datesByPerson = this.fetchedDatesByLab.getOrInsertComputed(lab, () => {
      const isDated = dueDatesIn(this.policy, lab).length > 0;
      const isInDoubt = !isDated && findMoodleDate(this.acts, lab)?.doubt !== undefined;
      return isInDoubt ? new Map() : findFetchedDates(this.acts, this.people, lab, this.policy);
    });
    const dates = team.flatMap(person => datesByPerson.get(person) ?? []);
    const overrides = dates.flatMap(({override}) => override ?? []);
    const kind = overrides.length === team.length && {isOverride: true as const};
    return [
      ...overrides.map(due => ({due, isFromMoodle: true as const, ...kind})),
      ...dates.flatMap(({extendedTo: due}) => (due ? {due, isFromMoodle: true as const} : [])),
    ];
  }

  private findWorksheetDate(person: Person, lab: number): MoodleExtension | undefined {
    const entries =
      this.moodleEntriesByLab.get(lab) ?? findMoodleEntries(this.acts, this.people, lab);
    this.moodleEntriesByLab.set(lab, entries);
    const {dueAt: due, fetched} = entries.get(person) ?? {};
    return due === undefined || fetched !== undefined ? undefined : {due, isFromMoodle: true};
  }

  /** The extensions that a student has kept from partners who were forgotten. */
  keptExtensions(person: Person): readonly ExtendEntry['extension'][] {
    return (this.kept.get(person) ?? []).map(({extension}) => extension);
  }

  /** The excused days that the partners in this version have beyond the student's own. */
  partnerDaysFor(standing: Standing, {found, grading}: Version): number {
    const {people, reach} = this;
    const {constantTeam, handIns} = standing;
    const groups = handIns
      .filter(({digest, asked}) => digest === grading.digest && asked.includes(found.lab))
      .map(handIn => people.ownersOf(handIn))
      .filter(group => group.some(person => !constantTeam.includes(person)));
    return Math.max(0, ...groups.map(group => {
      const names = handIns
        .filter(handIn => group.every(person => people.ownersOf(handIn).includes(person)))
        .map(({submission}) => submission).reverse();
      return reach.excusedDaysOf(group, names) - reach.excusedDaysOf(constantTeam, standing.names);
    }));
  }

  private extend(
    entry: ExtendEntry & {readonly id?: string}, byPerson: Map<Person, readonly ExtendEntry[]>,
  ): void {
    const named = [entry.who, ...entry.partners ?? []].flatMap(who => this.people.find(who));
    for (const person of named) {
      const known = byPerson.get(person) ?? [];
      const standing = known.find(({lab}) => lab === entry.lab);
      if (standing?.after?.some(id => id === entry.id)) continue;
      const others = known.filter(other => other !== standing);
      byPerson.set(person, [...others, entry]);
    }
  }
}
