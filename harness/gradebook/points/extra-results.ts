/**
 * The answers of each student of a class, found by the names in the lists of an exam and a hunt.
 *
 * A student's own line wins over that of her group. Among lines of equal rank, the best counts.
 * Promises: pure. A name that may be two students is nobody's, and `strangers` has it.
 * Read next: line-owners.ts, which finds the students; settle.ts, which makes points of it.
 */
import {EXTRAS} from '../../grade/model/extras';
import type {ExtraAnswers, ExtraKind} from '../../grade/model/extras';
import type {Student} from '../../grade/model/grade';
import type {Policy, ExtraLine} from '../../grade/model/policy';
import {LineOwners} from './line-owners';
import type {OwnedLine, Owner, Team} from './line-owners';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import {listTeamNames, Resolver} from '../people/resolver';
import type {TeamName} from '../people/resolver';
import type {Named} from './named-entries';

export type AnswersByKind = {readonly [kind in ExtraKind]?: ExtraAnswers};

export interface TwofoldName {
  readonly name: string;
  readonly meaning: 'student' | 'submission';
}

export class ExtraResults {
  /** Names that fit nobody, or several students. */
  readonly strangers: {[kind in ExtraKind]?: readonly string[]} = {};
  /** Descriptions of the lines that contradict themselves or each other. */
  readonly conflicts: {[kind in ExtraKind]?: readonly string[]} = {};
  /** Words that name both a student and a submission of others, so their column has decided. */
  readonly twofold: {[kind in ExtraKind]?: readonly TwofoldName[]} = {};
  private readonly answers = new Map<Named | Student, AnswersByKind>();
  private readonly teamByPerson: ReadonlyMap<Person, Team>;

  /** @param all everybody in the class: only they show whether a name is one student's. */
  constructor(
    policy: Pick<Policy, ExtraKind>, all: readonly Team[],
    people?: Pick<People, 'owners' | 'teams'>,
  ) {
    this.teamByPerson = new Map(all.flatMap(team => team.people?.map(who => [who, team]) ?? []));
    for (const {kind} of EXTRAS) {
      const list = policy[kind];
      if (list?.lines === undefined || list.lines.length === 0) continue;
      const teams = people === undefined ? [] : listTeamNames(people);
      const lineOwners = new LineOwners(all, teams);
      const owned = list.lines.map(line => lineOwners.find(line));
      for (const {line, owners} of owned) this.give(kind, line, owners);
      this.strangers[kind] = owned
        .filter(({owners}) => owners.length === 0)
        .map(({line}) => line.names[0] ?? '');
      this.twofold[kind] = owned.flatMap(({line, twofoldName: name}) => {
        if (name === undefined) return [];
        const isOfSubmission = name === line.names[0] && line.isPersonal !== true;
        return [{name, meaning: isOfSubmission ? 'submission' : 'student'} as const];
      });
      this.conflicts[kind] = [
        ...findMixedLines(lineOwners, owned),
        ...findRivalLines(owned),
        ...findUnclearGroups(owned, teams),
      ];
    }
  }

  ofStudent(person: Person): AnswersByKind {
    return this.of(this.teamByPerson.get(person)!, person.student);
  }

  /** @param member adds the lines of this member of the team. */
  of(team: Named | Student, member?: Student): AnswersByKind {
    return {...this.answers.get(team), ...member === undefined ? {} : this.answers.get(member)};
  }

  /** One grade for a whole group has only what each member has, so the lowest result counts. */
  sharedBy(team: Named): AnswersByKind {
    if (team.students.length === 0) return this.of(team);
    const shared: {[kind in ExtraKind]?: ExtraAnswers} = {};
    for (const {kind} of EXTRAS) {
      const results = team.students.map(member => this.of(team, member)[kind]);
      if (results.includes(undefined)) continue;
      shared[kind] = results.sort((a, b) => score(a) - score(b))[0]!;
    }
    return shared;
  }

  hasOwnLine({student}: Person): boolean {
    return student !== undefined && this.answers.has(student);
  }

  /** The best of several lines for one owner counts. */
  private give(
    kind: ExtraKind, {right, questions}: ExtraLine, owners: readonly Owner[],
  ): void {
    for (const owner of owners) {
      const former = this.of(owner)[kind];
      if (former === undefined || former.right / former.questions < right / questions) {
        this.answers.set(owner, {...this.of(owner), [kind]: {right, questions}});
      }
    }
  }
}

function score({right, questions}: ExtraAnswers = {right: 0, questions: 1}): number {
  return right / questions;
}

function linesOnlyFor(owner: Owner, owned: readonly OwnedLine[]): readonly ExtraLine[] {
  return owned.filter(({owners}) => owners.length === 1 && owners[0] === owner)
    .map(({line}) => line);
}

/** True if each member has a line of her own, which overrules all others. */
function hasMemberLines(owner: Owner, owned: readonly OwnedLine[]): boolean {
  const students = 'students' in owner ? owner.students : [];
  return students.length > 0 && students.every(student => linesOnlyFor(student, owned).length > 0);
}

/** Finds the lines of split groups that may be meant for only some of the students. */
function findUnclearGroups(
  owned: readonly OwnedLine[], teams: readonly TeamName<Person>[],
): readonly string[] {
  const resolver = new Resolver([], teams);
  return owned.filter(({owners}) => owners.length > 1).flatMap(({line, owners}) => {
    const reached = owners.filter(owner => !hasMemberLines(owner, owned));
    if (reached.length === 0) return [];
    const [name = ''] = line.names;
    const advice = `(replace it with a line "${name} / ID" for each student whom you mean)`;
    if (resolver.resolve({word: name, column: 'submission'}).hasChangedMembers === true) {
      return `${name} has had different members, and its line counts for all of them ${advice}`;
    }
    return reached.flatMap(owner => linesOnlyFor(owner, owned))
      .filter(own => score(own) < score(line))
      .map(own => `the better line of ${name} counts instead of that of ${own.names[0]} ${advice}`);
  });
}

/** A line names two students if one column was sorted without the others. */
function findMixedLines(lineOwners: LineOwners, owned: readonly OwnedLine[]): readonly string[] {
  return owned.flatMap(ownedLine => {
    const stranger = lineOwners.findStranger(ownedLine);
    if (stranger === undefined) return [];
    const [name] = ownedLine.line.names;
    return `the line of ${name} also names ${stranger}, who gets nothing from it`;
  });
}

/** A group may have several lines, but one student should have one result. */
function findRivalLines(owned: readonly OwnedLine[]): readonly string[] {
  const firstLines = new Map<Owner, ExtraLine>();
  return owned.flatMap(({line, owners}) => owners.flatMap(owner => {
    if (owners.length > 1) return [];
    if ('students' in owner && owner.students.length > 1) return [];
    const first = firstLines.get(owner) ?? line;
    firstLines.set(owner, first);
    if (score(first) === score(line)) return [];
    return `${first.names[0]} and ${line.names[0]} are one student, whose better line counts`;
  }));
}
