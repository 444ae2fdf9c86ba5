/**
 * The table of whom each act or setting reaches.
 *
 * | an act or setting                               | reaches                   | decided in     |
 * | ----------------------------------------------- | ------------------------- | -------------- |
 * | points by hand, an exam's line, her roster line | the person                | resolver.ts    |
 * | an excuse by `course excuse`                    | those whom the act names  | findActExcuses |
 * | results, their time, a withdrawal, excused days | the submission's owners   | people.ts      |
 * | an extension, a tutor group, a team's excuse    | that lab's team           | teamIn         |
 * | an entry that a page saves for the group        | a copy for each member    | group-saves.ts |
 * | the policy's override, hold or excuse           | her and constant partners | widen          |
 *
 * Promises: pure. A student whom the last row reaches without naming her is in `listUnnamed`.
 * Read next: named-entries.ts.
 */
import {isDeepStrictEqual} from 'node:util';
import {definedFields} from '../../host/json';
import type {CellKey} from '../../grade/model/cells';
import {excusedKey} from '../journal/acts';
import type {HandIns} from '../journal/hand-ins';
import {runsWithMembers} from '../journal/telling-runs';
import {groupKey} from '../model/group-names';
import type {Policy, StudentPolicy} from '../../grade/model/policy';
import {areSamePeople} from '../people/declared-teams';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import {classResolver} from '../people/resolver';
import type {Resolver, TeamName} from '../people/resolver';
import {findRosterExcuses} from '../people/roster-excuses';
import type {Standing} from '../people/standings';
import {hasEffect, resolveEntries} from './named-entries';
import type {NamedEntry} from './named-entries';

interface Members {
  readonly named: readonly Person[];
  /** True if the entry has the name of a team whose members have changed. */
  readonly isOfChangedTeam: boolean;
}

/** One setting of an entry, with the students whom the entry names for it. */
export interface Grant extends Members {
  readonly entry: NamedEntry<Person>;
  readonly setting: Pick<StudentPolicy, 'override' | 'held' | 'excused' | 'excusedDays'>;
  readonly reached: readonly Person[];
}

/**
 * Returns a student's team in one lab: the students who have handed it in together. Until they
 * have, that is the declared team. Without a declaration, it is her constant team.
 */
export function teamIn(
  {person, handIns, constantTeam}: Standing, lab: number, people: People,
): readonly Person[] {
  const ofLab = handIns.filter(({asked}) => asked.includes(lab));
  if (ofLab.length === 0 && !people.teams.isDeclared(lab)) return constantTeam;
  const members = ofLab.length === 0
    ? people.teams.teamOf(person, lab)?.members ?? []
    : ofLab.flatMap(handIn => people.ownersOf(handIn));
  return [...new Set([person, ...members])];
}

/** The settings of a policy and of the rosters, as they count for each student. */
export class Reach {
  private readonly entries: readonly NamedEntry<Person>[];
  private readonly grants: readonly Grant[];
  private readonly resolver: Resolver<Person>;
  private readonly rosterExcuses: ReadonlyMap<Person, readonly number[]>;
  private readonly actExcuses: ReadonlyMap<Person, readonly CellKey[]>;
  private readonly membersByNameAndLab = new Map<string, Members>();

  constructor(policy: Policy, private readonly people: People, journal: HandIns) {
    const hasEntries = Object.keys(policy.students).length > 0;
    this.resolver = classResolver(people, hasEntries ? listAbsentTeams(people, journal) : []);
    this.entries = resolveEntries(policy, this.resolver).filter(hasEffect);
    this.rosterExcuses = findRosterExcuses(people, journal);
    this.actExcuses = findActExcuses(people, journal);
    this.grants = this.entries.flatMap(entry => this.grantsOf(entry));
  }

  /** Lists overrides, holds, excuses and excused days. */
  settingsFor(person: Person): readonly StudentPolicy[] {
    const granted = this.grantsFor(person).map(({setting}) => setting);
    const ofActs = (this.actExcuses.get(person) ?? []).filter(key => typeof key === 'number');
    return [...granted, {excused: [...this.rosterExcuses.get(person) ?? [], ...ofActs]}];
  }

  /** Only `course excuse` can excuse a student from a column, the exam or the hunt. */
  excusedExtrasOf(person: Person): readonly string[] {
    return (this.actExcuses.get(person) ?? []).filter(key => typeof key === 'string');
  }

  excusesOf(person: Person): readonly CellKey[] {
    const labs = this.settingsFor(person).flatMap(({excused = []}) => excused);
    return [...labs, ...this.excusedExtrasOf(person)];
  }

  extensionsFor(team: readonly Person[], lab: number): readonly StudentPolicy[] {
    return this.entries
      .filter(({settings}) => settings.labs?.[lab] !== undefined)
      .filter(entry => this.membersIn(entry, lab).named.some(one => team.includes(one)))
      .map(({settings}) => ({labs: {[lab]: settings.labs![lab]!}}));
  }

  /** Returns the most excused days that a group or any of its members has. */
  excusedDaysOf(group: readonly Person[], names: readonly string[]): number {
    const keys = names.map(groupKey);
    const isOfGroup = ({kind, name, people}: NamedEntry<Person>): boolean => {
      if (kind === 'student') return group.includes(people[0]!);
      const isTheirName = keys.includes(groupKey(name)) && people.some(one => group.includes(one));
      return isTheirName || areSamePeople(group, people);
    };
    return Math.max(0, ...this.entries.filter(isOfGroup).map(one => one.settings.excusedDays ?? 0));
  }

  /** Lists the settings that reach students whom no entry gives them by name. */
  listUnnamed(): readonly {readonly grant: Grant; readonly unnamed: readonly Person[]}[] {
    const clear = this.grants.filter(({isOfChangedTeam}) => !isOfChangedTeam);
    const isNamed = (person: Person, {setting}: Grant): boolean =>
      setting.excused?.every(lab => this.actExcuses.get(person)?.includes(lab)) === true ||
      clear.some(other => other.named.includes(person) && hasSameEffect(other.setting, setting));
    // Excused days belong to a submission, so partners are meant to share them.
    return this.grants
      .filter(({setting, isOfChangedTeam}) => isOfChangedTeam || setting.excusedDays === undefined)
      .map(grant => ({grant, unnamed: grant.reached.filter(person => !isNamed(person, grant))}))
      .filter(({unnamed}) => unnamed.length > 0);
  }

  /** Lists the names of the entries whose override loses to another one with other points. */
  listOverruled(): readonly string[] {
    const overrides = this.grants.filter(({setting}) => setting.override !== undefined);
    const findWinner = (person: Person): Grant['setting'] =>
      this.grantsFor(person).find(grant => overrides.includes(grant))!.setting;
    return overrides
      .filter(({reached, setting}) => reached.some(one => !hasSameEffect(findWinner(one), setting)))
      .map(({entry}) => entry.name);
  }

  /** The first override counts, so an entry for her alone comes before all others. */
  private grantsFor(person: Person): readonly Grant[] {
    const isHersAlone = ({entry}: Grant): boolean =>
      entry.kind === 'student' && entry.settings.alone === true;
    return this.grants
      .filter(({reached}) => reached.includes(person))
      .sort((a, b) => Number(isHersAlone(b)) - Number(isHersAlone(a)));
  }

  private grantsOf(entry: NamedEntry<Person>): readonly Grant[] {
    const {override, held, excused = [], excusedDays = 0} = entry.settings;
    const grant = (setting: Grant['setting'], lab?: number): Grant => {
      const members = this.membersIn(entry, lab);
      return {entry, setting, ...members, reached: this.widen(entry, setting, members)};
    };
    return [
      ...override === undefined ? [] : [grant({override})],
      ...held === undefined ? [] : [grant({held})],
      ...excused.map(lab => grant({excused: [lab]}, lab)),
      ...excusedDays === 0 ? [] : [grant({excusedDays})],
    ];
  }

  /** Adds a student's constant partners, who have shared every submission with her. */
  private widen(
    {kind, settings}: NamedEntry<Person>, {excusedDays}: Grant['setting'], {named}: Members,
  ): readonly Person[] {
    if (excusedDays === undefined && (kind === 'team' || settings.alone === true)) return named;
    const widened = named.flatMap(person => this.people.standingOf(person)?.constantTeam ?? person);
    return [...new Set(widened)];
  }

  private membersIn(entry: NamedEntry<Person>, lab?: number): Members {
    const key = `${lab} ${entry.name}`;
    const members = this.membersByNameAndLab.get(key) ?? this.findMembers(entry, lab);
    this.membersByNameAndLab.set(key, members);
    return members;
  }

  /** A team's name that no lab decides means the students who have that name now, if any do. */
  private findMembers({name}: NamedEntry<Person>, lab: number | undefined): Members {
    const {kind, people, isOfLab, hasChangedMembers} = this.resolver.resolve({word: name}, {lab});
    if (kind === 'student' || isOfLab === true) return {named: people, isOfChangedTeam: false};
    const key = groupKey(name);
    const holders = people.filter(person =>
      this.people.standingOf(person)?.names.some(own => groupKey(own) === key));
    const named = holders.length > 0 ? holders : people;
    return {named, isOfChangedTeam: hasChangedMembers === true || named.length < people.length};
  }
}

export function findActExcuses(
  people: People, {acts}: Pick<HandIns, 'acts'>,
): ReadonlyMap<Person, readonly CellKey[]> {
  const keysByPerson = new Map<Person, readonly CellKey[]>();
  for (const entry of acts.flatMap(act => (act.type === 'excuse' ? act.entries : []))) {
    for (const person of people.find(entry.who)) {
      keysByPerson.set(person, [...keysByPerson.get(person) ?? [], excusedKey(entry)]);
    }
  }
  return keysByPerson;
}

/** A team that is excused from a lab often hands in nothing, so only a roster has its members. */
function listAbsentTeams(people: People, {runs}: HandIns): readonly TeamName<Person>[] {
  const handInsByName = Map.groupBy([...people.owners.keys()], ({submission}) => submission);
  const isUsed = (name: string, lab: number): boolean =>
    handInsByName.get(name)?.some(({assignment}) => assignment.includes(lab)) === true;
  const newest = new Map<string, TeamName<Person>>();
  for (const run of runsWithMembers(runs)) {
    for (const member of run.members.filter(({handedInNothing}) => handedInNothing)) {
      const {name} = member;
      for (const lab of run.labs.filter(asked => !isUsed(name, asked))) {
        newest.set(`${lab} ${name}`, {name, labs: [lab], members: people.behind(member, run)});
      }
    }
  }
  return [...newest.values()];
}

/** The reason for a hold or an override makes no difference. */
function hasSameEffect(one: Grant['setting'], other: Grant['setting']): boolean {
  const describe = ({override, held, ...excuses}: Grant['setting']): unknown =>
    definedFields({points: override?.points, isHeld: held && true, ...excuses});
  return isDeepStrictEqual(describe(one), describe(other));
}
