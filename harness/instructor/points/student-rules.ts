/**
 * Looks up a row's entries in a policy that was stored before version 3 of the rules.
 *
 * An entry of `students` names a submission, or else one student by id, email or login.
 * Promises: pure. A name that may be two students is nobody's.
 * Read next: former-reach.ts, which asks; named-entries.ts, for today's lookup.
 */
import type {Student} from './grade';
import type {Policy, StudentPolicy} from './policy';

/** A student or a group who handed something in, as far as a policy can name them. */
export interface Named {
  /** Names of submissions, the newest first. */
  readonly names: readonly string[];
  readonly students: readonly Student[];
}

export class StudentRules {
  private readonly keysOfSubmissions: ReadonlySet<string>;
  private readonly peopleByKey = new Map<string, Student[]>();
  private readonly namesByStudent: ReadonlyMap<Student, readonly string[]>;

  /** @param all everybody in the class: only they show whether a name is one student's. */
  constructor(private readonly policy: Policy, all: readonly Named[]) {
    this.keysOfSubmissions = new Set(all.flatMap(({names}) => names));
    this.namesByStudent = new Map(all.flatMap(({names, students}) =>
      students.map(student => [student, names] as const)));
    for (const student of all.flatMap(({students}) => students)) {
      for (const key of keysOf(student)) {
        this.peopleByKey.set(key, [...this.peopleByKey.get(key) ?? [], student]);
      }
    }
  }

  /** The entry of the submission first, then those of its students. */
  entriesFor(row: Named): readonly StudentPolicy[] {
    return this.entryNames(row).map(name => this.policy.students[name]!);
  }

  private entryNames({names, students}: Named): readonly string[] {
    const own = names.find(name => Object.hasOwn(this.policy.students, name));
    const keys = new Set(students.flatMap(keysOf));
    // In a course, each member's id is also one of the row's names.
    const ofStudents = Object.keys(this.policy.students).filter(name => name !== own &&
      keys.has(keyOf(name)) && (names.includes(name) || this.isOneStudent(name)));
    return [...own === undefined ? [] : [own], ...ofStudents];
  }

  /**
   * The extensions of one lab. A submission's name only reaches the students who used it for that
   * lab, and a student's own entry reaches their partners in it.
   */
  extensionsFor({names, students}: Named, lab: number): readonly StudentPolicy[] {
    return [
      ...names.flatMap(name => this.entriesFor({names: [name], students: []})),
      ...this.entriesFor({names: [], students}),
    ].flatMap(({labs = {}}) => (labs[lab] === undefined ? [] : [{labs: {[lab]: labs[lab]}}]));
  }

  /** The extensions under a student's id, e-mail or login that is also a name of their row. */
  extensionsUnderOwnName(student: Student, lab: number): readonly StudentPolicy[] {
    return this.extensionsFor({names: this.ownNames(student), students: []}, lab);
  }

  /** The most excused days that a group or any of its members has. */
  excusedDaysFor({names, students}: Named): number {
    const ofMembers = students.flatMap(student => this.ownNames(student));
    const entries = this.entriesFor({names: [...names, ...ofMembers], students});
    return Math.max(0, ...entries.map(({excusedDays = 0}) => excusedDays));
  }

  private ownNames(student: Student): readonly string[] {
    const keys = keysOf(student);
    return this.namesByStudent.get(student)?.filter(name => keys.includes(keyOf(name))) ?? [];
  }

  private isOneStudent(name: string): boolean {
    const [first, ...others] = this.peopleByKey.get(keyOf(name)) ?? [];
    return first !== undefined && !this.keysOfSubmissions.has(name) &&
      others.every(other => other === first || (first.id !== undefined && other.id !== undefined
        ? isSame(first.id, other.id) : isSame(first.email, other.email)));
  }
}

function keysOf({id, email, logins = []}: Student): readonly string[] {
  return [id, email, ...logins].flatMap(one => (one === undefined ? [] : [keyOf(one)]));
}

/** Addresses are the same in upper and lower case. */
function keyOf(text: string): string {
  return text.trim().normalize('NFC').toLowerCase();
}

function isSame(one: string | undefined, other: string | undefined): boolean {
  return one !== undefined && other !== undefined && keyOf(one) === keyOf(other);
}
