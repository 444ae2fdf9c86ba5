/**
 * Gives the students in a policy, and in its lists of points, the ids that the class has for them.
 *
 * Promises: pure. A name stays if it fits somebody as it is, if it may be several students, or if
 * the same list has the other spelling too.
 * Read next: named-entries.ts and extra-results.ts, which then compare names as they are.
 */
import {SimilarIds} from '../inputs/lists/saved-ids';
import {EXTRAS} from '../../grade/model/extras';
import {plainKey} from '../model/name-keys';
import type {Policy} from '../../grade/model/policy';
import type {Named} from './named-entries';

/** A list of points names one member of a group as 'team1 / s17'. */
const MEMBER_OF_GROUP = /^(.+) \/ (.+)$/;

export class PolicyNames {
  private readonly studentWords: ReadonlySet<string>;
  private readonly submissions: ReadonlySet<string>;
  private readonly similar = new SimilarIds<string>();

  /** @param currentIds maps former ids, in lower case, to today's. */
  constructor(
    all: readonly Named[], private readonly currentIds: ReadonlyMap<string, string> = new Map(),
  ) {
    const students = all.flatMap(({students: own}) => own);
    const words = students.flatMap(({id = '', email = '', canvasId = '', logins = []}) =>
      [id, email, canvasId, ...logins]);
    this.studentWords = new Set(words.map(plainKey));
    this.submissions = new Set(all.flatMap(({names}) => names).map(plainKey));
    for (const {id, logins = []} of students) {
      if (id !== undefined) this.similar.add(id, id);
      for (const login of logins) this.similar.add(login, id ?? login);
    }
    for (const name of all.flatMap(({names}) => names)) {
      if (this.similar.find(name).length === 0) this.similar.add(name, name);
    }
  }

  rename(policy: Policy): Policy {
    const newNames = this.newNames(Object.keys(policy.students));
    const students = Object.entries(policy.students)
      .map(([name, entry]) => [newNames.get(name) ?? name, entry] as const);
    const lists = EXTRAS.flatMap(({kind}) => {
      const lines = policy[kind]?.lines;
      if (lines === undefined) return [];
      const inList = this.newNames(lines.flatMap(({names}) => names));
      const renamed = lines.map(line =>
        ({...line, names: line.names.map(name => inList.get(name) ?? name)}));
      return [[kind, {...policy[kind], lines: renamed}] as const];
    });
    return {...policy, students: Object.fromEntries(students), ...Object.fromEntries(lists)};
  }

  /** Lists the names of students that only look like an id: '41001 as 0041001'. */
  guesses(policy: Policy): readonly string[] {
    return [...this.newNames(Object.keys(policy.students))]
      .filter(([name]) => !this.currentIds.has(plainKey(name)))
      .map(([name, newName]) => `${name} as ${newName}`);
  }

  private newNames(names: readonly string[]): ReadonlyMap<string, string> {
    const taken = new Set(names.map(plainKey));
    const newNames = new Map<string, string>();
    for (const name of names) {
      const newName = this.find(name);
      if (newName === undefined || taken.has(plainKey(newName))) continue;
      taken.add(plainKey(newName));
      newNames.set(name, newName);
    }
    return newNames;
  }

  private find(name: string): string | undefined {
    const [, group, member] = MEMBER_OF_GROUP.exec(name) ?? [];
    if (member !== undefined) {
      const newMember = this.find(member);
      return newMember === undefined ? undefined : `${group} / ${newMember}`;
    }
    const key = plainKey(name);
    if (this.studentWords.has(key)) return undefined;
    if (this.currentIds.has(key)) return this.currentIds.get(key);
    if (this.submissions.has(key)) return undefined;
    const found = this.similar.find(name);
    return found.length === 1 ? found[0] : undefined;
  }
}
