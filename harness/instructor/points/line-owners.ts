/**
 * Finds the students whom a line in the list of an exam or a hunt means.
 *
 * An id, an email or a full name means that student, and so does 'team1 / s17'. A submission's name
 * means everybody who has handed in under it, even after their group has split. If a word is both,
 * its column decides. A line that names a group and one of its members means the member.
 * Promises: pure. A name that may be two students is nobody's.
 * Read next: extra-results.ts, which gives them the line's result.
 */
import {isFullName, platformNameIn} from '../people/identity-keys';
import {areSimilarIds} from '../people/lists/saved-ids';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import {CERTAIN, StudentIndex} from '../people/student-index';
import type {Ranks} from '../people/student-index';
import type {Student} from './grade';
import type {ExtraLine} from './policy';
import type {Named} from './student-rules';

export type Team = Named & {readonly people?: readonly Person[]};
export type Owner = Named | Student;

export interface OwnedLine {
  readonly line: ExtraLine;
  readonly owners: readonly Owner[];
  /** Set if the column has decided between a student and a submission that has the same name. */
  readonly twofoldName?: string;
  /** Set if another cell names a student who gets nothing from the line. */
  readonly otherStudent?: string;
}

/** The meaning of one cell of a line. */
interface Reading {
  readonly name: string;
  readonly owners: readonly Owner[];
  readonly isTwofold: boolean;
}

export class LineOwners {
  private readonly rows: StudentIndex<Named>;
  private readonly students: StudentIndex<Student>;
  private readonly submissions: StudentIndex<string>;

  /** @param handedIn may be empty. The names of the rows are then those of submissions. */
  constructor(all: readonly Team[], handedIn: People['owners']) {
    this.rows = indexRows(all, handedIn);
    this.students = indexStudents(all);
    // In a course, each member's id is also one of the row's names.
    const names = handedIn.size === 0 ? all.flatMap(row => row.names)
      : [...handedIn.keys()].map(({submission}) => submission);
    this.submissions = new StudentIndex([...new Set(names)].map(name => [name, {}, [name]]));
  }

  findAll(lines: readonly ExtraLine[]): readonly OwnedLine[] {
    return lines.map(line => this.find(line));
  }

  private find(line: ExtraLine): OwnedLine {
    const member = findMember(this.rows, line.names);
    if (member !== undefined) return {line, owners: [member]};
    const readings = line.names
      .map((name, position) => this.read(name, {prefersGroup: position === 0 && !line.isPersonal}))
      .filter(({owners}) => owners.length > 0);
    const chosen = chooseReading(readings);
    if (chosen === undefined) return {line, owners: []};
    const meant = studentsIn(chosen.owners);
    const closer = readings.find(other => other !== chosen && isOneOf(other.owners, meant));
    const {owners} = closer ?? chosen;
    const stranger = readings.find(other => isOtherStudent(other, owners));
    return {
      line, owners, ...stranger === undefined ? {} : {otherStudent: stranger.name},
      ...closer === undefined && chosen.isTwofold ? {twofoldName: chosen.name} : {},
    };
  }

  private read(name: string, {prefersGroup}: {readonly prefersGroup: boolean}): Reading {
    const rows = findRows(this.rows, name);
    const members = studentsIn(rows);
    // A submission of one student is as much her own as her id is.
    const group = rows.length === 1 && members.length === 1 ? members : rows;
    const student = this.students.findOne(name, ranksFor(name)) ??
      indexStudents(rows).findOne(name, [...CERTAIN, ['name']]);
    if (student === undefined) {
      const isKnown = platformNameIn(name) !== undefined ||
        this.rows.find(name, [['submission']]).length > 0;
      return {name, owners: isKnown ? group : [], isTwofold: false};
    }
    const isTwofold =
      this.submissions.find(name, [['submission']]).length > 0 && !isOneOf(group, [student]);
    return {name, owners: isTwofold && prefersGroup ? group : [student], isTwofold};
  }
}

/** The first cell that names anybody counts. */
export function chooseReading<Cell extends Pick<Reading, 'name' | 'owners'>>(
  [first, ...others]: readonly Cell[],
): Cell | undefined {
  if (first === undefined) return undefined;
  // A spreadsheet may have turned the id into another student's. The rest of the line tells.
  const hasSimilarId = (owner: Owner): boolean => !first.owners.includes(owner) &&
    studentsIn([owner]).some(({id = ''}) => areSimilarIds(id, first.name));
  return others.find(({owners}) => owners.every(hasSimilarId)) ?? first;
}

export function studentsIn(owners: readonly Owner[]): readonly Student[] {
  return owners.flatMap(owner => ('students' in owner ? owner.students : owner));
}

function isOtherStudent({name, owners: named}: Reading, owners: readonly Owner[]): boolean {
  const meant = studentsIn(owners);
  if (named.some(owner => 'students' in owner) || isOneOf(named, meant)) return false;
  return !meant.some(({id = ''}) => areSimilarIds(id, name));
}

function isOneOf(owners: readonly Owner[], students: readonly Student[]): boolean {
  return owners.length === 1 && students.some(student => student === owners[0]);
}

export function indexRows(all: readonly Team[], handedIn: People['owners']): StudentIndex<Named> {
  const namesByPerson = new Map<Person, Set<string>>();
  for (const [{submission}, people] of handedIn) {
    for (const person of people) {
      namesByPerson.set(person, (namesByPerson.get(person) ?? new Set<string>()).add(submission));
    }
  }
  return new StudentIndex(all.flatMap(row => {
    const used = (row.people ?? []).flatMap(person => [...namesByPerson.get(person) ?? []]);
    return [{}, ...row.students].map(student => [row, student, [...row.names, ...used]] as const);
  }));
}

function indexStudents(rows: readonly Named[]): StudentIndex<Student> {
  return new StudentIndex(studentsIn(rows).map(student => [student, student]));
}

/** Finds the student of the first name that looks like 'team1 / s17'. */
export function findMember(
  index: StudentIndex<Named>, names: readonly string[],
): Student | undefined {
  return names.flatMap(name => {
    const [, word] = / \/ (.+)$/.exec(name) ?? [];
    if (word === undefined) return [];
    return indexStudents(findRows(index, word)).findOne(word, [...CERTAIN, ['name']]) ?? [];
  })[0];
}

export function findRows(index: StudentIndex<Named>, name: string): readonly Named[] {
  // Members of a group that has changed since have a row each.
  const handedIn = index.find(name, [['submission']]);
  if (handedIn.length > 0) return handedIn;
  const word = platformNameIn(name)?.name ?? name;
  const row = index.findOne(word, ranksFor(word));
  return row === undefined ? [] : [row];
}

function ranksFor(word: string): Ranks {
  return [['id', 'account', 'number'], isFullName(word) ? ['joined name'] : []];
}
