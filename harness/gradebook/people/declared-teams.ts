/**
 * The teams that a course has declared, and the owners that they give to a submission.
 *
 * The newest class list in the journal has them, so an edit corrects the whole term.
 * Promises: a source that names several students keeps them. A student who has left the class stays
 * an owner of her team's earlier work, and her own uploads stay the team's.
 * Read next: people.ts, which asks; course-folder/course-teams.ts, which reads the files.
 */
import {computedOnce} from '../../system/computed-once';
import type {HandIn} from '../journal/hand-ins';
import type {Member, RunLine} from '../journal/journal';
import {
  findGroupNames, findGroupNamesOfFolder, groupKey, listSpellings,
} from '../model/group-names';
import type {Person} from './register';
import {cutToLabs} from './sightings';
import type {OwnedPart, Sighting} from './sightings';

export interface DeclaredTeam {
  readonly name: string;
  readonly lab: number;
  readonly members: readonly Person[];
}

/** A submission, and the students whom its folder, its platform or a roster names. */
export interface Source {
  readonly sighting: Sighting;
  readonly named: readonly Person[];
  /** ISO 8601: when a run saw it. */
  readonly at?: string | undefined;
}

/** A hand-in, cut down to the labs for which it has the same team. */
export interface TeamPart extends OwnedPart, Pick<Source, 'named'> {
  readonly owners: readonly Person[];
}

type TeamsByLab = ReadonlyMap<number, DeclaredTeam>;

interface Leaver {
  /** ISO 8601: when the first class list without the student was recorded. */
  readonly leftAt: string;
  readonly teams: TeamsByLab;
}

type FindPeople = (member: Member, list: RunLine) => readonly Person[];

export class DeclaredTeams {
  /** Each team appears once for each of its labs. */
  readonly all: readonly DeclaredTeam[];
  private readonly teamsByPerson: ReadonlyMap<Person, TeamsByLab>;
  private readonly declaredLabs: ReadonlySet<number>;
  private readonly leavers = new Map<Person, Leaver>();
  private readonly teamsBySpelling = computedOnce(() => Map.groupBy(
    this.all.flatMap(team => listSpellings(team.name).map(spelling => ({team, spelling}))),
    ({team, spelling}) => `${team.lab} ${groupKey(spelling)}`));

  /** @param classLists the newest last. */
  constructor(classLists: readonly RunLine[], findPeople: FindPeople) {
    const first = classLists.findIndex(({members}) => members.some(({teams}) => teams));
    let current: ReadonlyMap<Person, TeamsByLab> = new Map();
    for (const list of first < 0 ? [] : classLists.slice(first)) {
      const next = readTeams(list, findPeople);
      for (const [person, teams] of current) {
        if (!next.has(person)) this.leavers.set(person, {leftAt: list.at ?? '', teams});
      }
      current = next;
    }
    for (const person of current.keys()) this.leavers.delete(person);
    this.teamsByPerson = current;
    this.all = [...new Set([...current.values()].flatMap(teams => [...teams.values()]))];
    this.declaredLabs = new Set(this.all.map(({lab}) => lab));
  }

  teamOf(person: Person, lab: number): DeclaredTeam | undefined {
    return this.teamsByPerson.get(person)?.get(lab);
  }

  isDeclared(lab: number): boolean {
    return this.declaredLabs.has(lab);
  }

  /** The teams of a lab whose names are like this word, apart from case, spaces and signs. */
  findNamesakes(word: string, lab: number): readonly DeclaredTeam[] {
    const found = this.teamsBySpelling().get(`${lab} ${groupKey(word)}`) ?? [];
    return [...new Set(found.map(({team}) => team))];
  }

  listNames(person: Person): readonly string[] {
    const teams = this.teamsByPerson.get(person)?.values() ?? [];
    return [...new Set([...teams].map(({name}) => name))];
  }

  split({handIn, sighting}: OwnedPart, named: readonly Person[]): readonly TeamPart[] {
    const source = {sighting, named, at: handIn.at};
    const groups: {owners: readonly Person[]; labs: number[]}[] = [];
    for (const lab of handIn.assignment) {
      const owners = this.findOwners(source, lab);
      const group = groups.find(other => areSamePeople(other.owners, owners));
      if (group === undefined) groups.push({owners, labs: [lab]});
      else group.labs.push(lab);
    }
    if (groups.length === 0) return [{handIn, sighting, named, owners: named}];
    return groups.map(({owners, labs}) => {
      const part: HandIn = groups.length === 1 ? handIn : cutToLabs(handIn, labs);
      const team = this.findByName(source, labs[0]!);
      if (team === undefined) return {handIn: part, sighting, named, owners};
      const sure = {...sighting, isSuggested: false, isCarriedOver: false};
      return {handIn: part, sighting: sure, named: team.members, owners};
    });
  }

  /** Returns the owners of a submission in a lab. A team has the order of the class list. */
  findOwners(source: Source, lab: number): readonly Person[] {
    const {named, at} = source;
    if (named.length !== 1 || !this.isDeclared(lab)) return named;
    const uploader = named[0]!;
    const team = this.findByName(source, lab) ?? this.teamOf(uploader, lab);
    const members = team?.members ?? [uploader, ...this.findFormerTeam(uploader, lab)];
    const formerPartners = [...this.leavers]
      .filter(([, {leftAt}]) => at !== undefined && at < leftAt)
      .filter(([, {teams}]) => teams.get(lab)?.members.includes(this.firstListed(members)))
      .map(([person]) => person);
    return [...new Set([...members, ...formerPartners])];
  }

  /**
   * Finds the team after which a folder is named, unless something surer names its student. Canvas
   * reduces both 'Team 1.2' and 'Team 12' to 'team12', so only its number counts.
   */
  private findByName({sighting, named}: Source, lab: number): DeclaredTeam | undefined {
    const {submission, name, students, byPlatform, isSuggested, isCarriedOver} = sighting;
    const isGuess = isSuggested === true || isCarriedOver === true;
    const isKnown = students.length > 0 || named.some(person => this.isInClass(person));
    if (named.length > 1 || isKnown && !isGuess) return undefined;
    if (byPlatform?.canvasId !== undefined || sighting.hidesMembers) return undefined;
    const teams = this.findNamesakes(name ?? submission, lab);
    const names = teams.map(team => team.name);
    const found = name === undefined
      ? findGroupNames(submission, names) : findGroupNamesOfFolder(name, names);
    return found.length === 1 ? teams.find(team => team.name === found[0]) : undefined;
  }

  /** If the team still has its name, a later correction of its members counts too. */
  private findFormerTeam(leaver: Person, lab: number): readonly Person[] {
    const former = this.leavers.get(leaver)?.teams.get(lab);
    if (former === undefined) return [];
    const successor = former.members.map(person => this.teamOf(person, lab))
      .find(team => team?.name === former.name);
    return (successor ?? former).members;
  }

  private isInClass(person: Person): boolean {
    return this.teamsByPerson.has(person) || this.leavers.has(person);
  }

  private firstListed(members: readonly Person[]): Person {
    return members.find(person => this.teamsByPerson.has(person)) ?? members[0]!;
  }
}

export function areSamePeople(some: readonly Person[], others: readonly Person[]): boolean {
  return some.length === others.length && some.every(person => others.includes(person));
}

/** The result has every student of the list, also those without a team. */
function readTeams(list: RunLine, findPeople: FindPeople): ReadonlyMap<Person, TeamsByLab> {
  const teamsByKey = new Map<string, DeclaredTeam & {readonly members: Person[]}>();
  const teamsByPerson = new Map<Person, Map<number, DeclaredTeam>>();
  for (const member of list.members) {
    for (const person of findPeople(member, list)) {
      const teams = teamsByPerson.get(person) ?? new Map<number, DeclaredTeam>();
      teamsByPerson.set(person, teams);
      for (const [lab, name] of Object.entries(member.teams ?? {})) {
        const team = teamsByKey.get(`${lab} ${name}`) ?? {name, lab: Number(lab), members: []};
        teamsByKey.set(`${lab} ${name}`, team);
        if (!team.members.includes(person)) team.members.push(person);
        teams.set(team.lab, team);
      }
    }
  }
  return teamsByPerson;
}
