/**
 * Resolves the names under a policy's `students` to students and teams.
 *
 * Promises: pure. A name that fits nobody, or several students, has no effect.
 * Read next: people/resolver.ts; reach.ts, which says whom else an entry reaches.
 */
import type {Student} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';
import type {Policy, StudentPolicy} from '../../grade/model/policy';
import {Resolver} from '../people/resolver';
import type {Meaning} from '../people/resolver';
import {nameCopies} from '../people/rosters/member-lines';

/** A student or a group who handed something in, as far as a policy can name them. */
export interface Named {
  /** Names of submissions, the newest first. */
  readonly names: readonly string[];
  readonly students: readonly Student[];
}

export interface NamedEntry<Item> extends Meaning<Item> {
  readonly name: string;
  readonly settings: StudentPolicy;
}

/** The entries of teams come first, because the first override counts. */
export function resolveEntries<Item>(
  {students}: Policy, resolver: Resolver<Item>,
): readonly NamedEntry<Item>[] {
  const entries = Object.entries(students)
    .map(([name, settings]) => ({name, settings, ...resolver.resolve({word: name})}));
  return entries.sort((a, b) => Number(b.kind === 'team') - Number(a.kind === 'team'));
}

export function hasEffect({kind}: Meaning<unknown>): boolean {
  return kind === 'student' || kind === 'team';
}

/** Resolves a policy against submissions that no journal has yet. */
export class SubmissionEntries {
  readonly entries: readonly NamedEntry<Student>[];
  private readonly membersByName = new Map<string, readonly Student[]>();

  constructor(policy: Policy, all: readonly Named[]) {
    const studentByKey = new Map<string, Student>();
    const asKnown = (student: Student): Student => {
      const key = plainKey(student.id ?? student.email ?? '');
      if (key === '') return student;
      if (!studentByKey.has(key)) studentByKey.set(key, student);
      return studentByKey.get(key)!;
    };
    const teams = all.flatMap(({names, students}) => {
      const members = students.length === 0 ? [{}] : students.map(asKnown);
      return names.map(name => ({name, members}));
    });
    for (const {name, members} of teams) this.membersByName.set(name, members);
    const students = [...new Set(teams.flatMap(({members}) => members))];
    const copies = teams.flatMap(({name, members}) => nameCopies(name, members, one => one));
    const resolver = new Resolver(students.map(one => [one, one]), [...teams, ...copies]);
    this.entries = resolveEntries(policy, resolver);
  }

  /**
   * A group has one result here, so it cannot have the override or the excuse of one member alone.
   * Her hold does count, because she can read that result.
   */
  settingsFor(submission: string): readonly StudentPolicy[] {
    const members = this.membersByName.get(submission) ?? [];
    return this.entries
      .filter(entry => hasEffect(entry) && entry.people.some(one => members.includes(one)))
      .map(({kind, settings}) => {
        const isForOne = kind === 'student' && settings.alone === true && members.length > 1;
        if (!isForOne) return settings;
        const {override: _override, excused: _excused, ...shared} = settings;
        return shared;
      });
  }

  /** Lists the entries that name one member of a group. */
  listOfMembers(): readonly NamedEntry<Student>[] {
    const groups = [...this.membersByName.values()].filter(members => members.length > 1);
    const members = new Set(groups.flat());
    return this.entries.filter(({kind, people}) => kind === 'student' && members.has(people[0]!));
  }
}
