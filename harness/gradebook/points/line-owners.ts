/**
 * Finds the students whom a line in the list of an exam or a hunt means.
 *
 * An id, an email or a whole name means that student, and so does 'team1 / s17'. A team's name
 * means everybody who has used it, even after their group has split. If a word is both, its column
 * decides. A line that names a group and one of its members means the member.
 * Promises: pure. A name that may be two students is nobody's.
 * Read next: people/resolver.ts; extra-results.ts, which gives them the line's result.
 */
import {areSimilarIds} from '../inputs/lists/saved-ids';
import type {Student} from '../../grade/model/grade';
import type {ExtraLine} from '../../grade/model/policy';
import {isFullName, platformNameIn} from '../people/identity-keys';
import type {Person} from '../people/register';
import {Resolver} from '../people/resolver';
import type {TeamName} from '../people/resolver';
import type {Named} from './named-entries';

export type Team = Named & {readonly people?: readonly Person[]};
export type Owner = Named | Student;

export interface OwnedLine {
  readonly line: ExtraLine;
  readonly owners: readonly Owner[];
  /** Set if the column has decided between a student and a submission that has the same name. */
  readonly twofoldName?: string;
}

/** The meaning of one cell of a line. */
interface Reading {
  readonly name: string;
  readonly owners: readonly Owner[];
  readonly isTwofold: boolean;
}

export class LineOwners {
  private readonly students: Resolver<Student>;
  private readonly teams: Resolver<Owner>;
  private readonly submissions: Resolver<unknown>;

  /** @param teams may be empty. The names in `all` are then those of submissions. */
  constructor(private readonly all: readonly Team[], teams: readonly TeamName<Person>[]) {
    this.students = resolverOf(all);
    const teamByPerson = new Map(all.flatMap(team => (team.people ?? []).map(who => [who, team])));
    // A declared team may have only some of the students who have handed in together so far.
    const ownersOf = (members: readonly Person[]): readonly Owner[] => members.flatMap(person => {
      const team = teamByPerson.get(person);
      if (team === undefined) return [];
      return team.people!.every(who => members.includes(who)) ? team : person.student ?? [];
    });
    const ofAll = all.flatMap(team => team.names.map(name => ({name, members: [team]})));
    const ofTeams = teams.map(({name, members}) => ({name, members: ownersOf(members)}));
    this.teams = new Resolver<Owner>([], [...ofAll, ...ofTeams]);
    // In a course, each member's id is also one of her team's names.
    this.submissions = new Resolver<unknown>([], teams.length === 0 ? ofAll : teams);
  }

  find(line: ExtraLine): OwnedLine {
    const member = line.names.flatMap(name => this.findMember(name) ?? [])[0];
    if (member !== undefined) return {line, owners: [member]};
    const readings = this.readAll(line).filter(({owners}) => owners.length > 0);
    const chosen = chooseReading(readings);
    if (chosen === undefined) return {line, owners: []};
    const meant = studentsIn(chosen.owners);
    const closer = readings.find(other => other !== chosen && isOneOf(other.owners, meant));
    const {owners} = closer ?? chosen;
    const isTwofold = closer === undefined && chosen.isTwofold;
    return {line, owners, ...isTwofold && {twofoldName: chosen.name}};
  }

  /** Finds a cell that names only students who get nothing from the line. */
  findStranger({line, owners}: OwnedLine): string | undefined {
    const meant = studentsIn(owners);
    if (owners.length === 0) return undefined;
    return this.readAll(line).find(({name: word, owners: named}) => {
      if (meant.some(({id = ''}) => areSimilarIds(id, word))) return false;
      const fits = named.some(owner => owners.includes(owner)) ||
        studentsIn(named).some(student => meant.includes(student));
      if (fits) return false;
      const isFolder = named.length > 0 && named[0] !== this.findStudent(word);
      return isFolder || this.students.findStranger([{word}], meant) !== undefined;
    })?.name;
  }

  private readAll({names, isPersonal}: ExtraLine): readonly Reading[] {
    return names
      .map((name, position) => this.read(name, {prefersGroup: position === 0 && !isPersonal}));
  }

  private read(name: string, {prefersGroup}: {readonly prefersGroup: boolean}): Reading {
    const named = this.findTeam(name);
    const members = studentsIn(named);
    // A submission of one student is as much her own as her id is.
    const group = named.length === 1 && members.length === 1 ? members : named;
    const student = this.findStudent(name) ?? this.findStudent(name, named);
    if (student === undefined) return {name, owners: group, isTwofold: false};
    const isSubmission = this.submissions.resolve({word: name}).kind === 'team';
    const isTwofold = isSubmission && !isOneOf(group, [student]);
    return {name, owners: isTwofold && prefersGroup ? group : [student], isTwofold};
  }

  /** Finds the one student whom a word means, in the whole class or among some owners. */
  private findStudent(word: string, among?: readonly Owner[]): Student | undefined {
    const resolver = among === undefined ? this.students : resolverOf(among);
    const {kind, people} = resolver.resolve({word, column: 'student'});
    return kind === 'student' ? people[0] : undefined;
  }

  /** Finds the student of a cell such as 'team1 / s17'. */
  private findMember(name: string): Student | undefined {
    const [, word] = / \/ (.+)$/.exec(name) ?? [];
    if (word === undefined) return undefined;
    const team = this.findTeam(word);
    return this.findStudent(word, team.length > 0 ? team : this.findTeamOf(word));
  }

  /** Moodle gives a student's folder a new number for each assignment. */
  private findTeam(word: string): readonly Owner[] {
    const {people} = this.teams.resolve({word, column: 'submission'});
    const called = platformNameIn(word)?.name;
    return people.length > 0 || called === undefined ? people : this.findTeamOf(called);
  }

  /** Partners may have the same name. */
  private findTeamOf(word: string): readonly Owner[] {
    const student = this.findStudent(word);
    if (student !== undefined) return this.all.filter(team => team.students.includes(student));
    const {kind, people} = this.students.resolve({word, column: 'student'});
    if (kind !== 'several' || !isFullName(word)) return [];
    return this.all.filter(team => people.every(namesake => team.students.includes(namesake)));
  }
}

function resolverOf(owners: readonly Owner[]): Resolver<Student> {
  return new Resolver(studentsIn(owners).map(student => [student, student]));
}

/** The first cell that names anybody counts. */
function chooseReading([first, ...others]: readonly Reading[]): Reading | undefined {
  if (first === undefined) return undefined;
  // A spreadsheet may have turned the id into another student's. The rest of the line tells.
  const hasSimilarId = (owner: Owner): boolean => !first.owners.includes(owner) &&
    studentsIn([owner]).some(({id = ''}) => areSimilarIds(id, first.name));
  return others.find(({owners}) => owners.every(hasSimilarId)) ?? first;
}

function studentsIn(owners: readonly Owner[]): readonly Student[] {
  return owners.flatMap(owner => ('students' in owner ? owner.students : owner));
}

function isOneOf(owners: readonly Owner[], students: readonly Student[]): boolean {
  return owners.length === 1 && students.some(student => student === owners[0]);
}
