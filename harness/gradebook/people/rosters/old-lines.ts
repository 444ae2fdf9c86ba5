/**
 * Compares the owners and excuses in a roster with those that the journal has had.
 *
 * An earlier value is not skipped like an old time, because it may be the right one.
 * Promises: pure. Students are compared as people, so a new id or spelling makes no line new.
 * Read next: people/sightings.ts and people/roster-excuses.ts, which say what counts.
 */
import {isDeepStrictEqual} from 'node:util';
import {definedFields} from '../../../host/json';
import {studentsOf} from '../../../grade/model/grade';
import type {Student} from '../../../grade/model/grade';
import type {HandIns} from '../../journal/hand-ins';
import type {Member, PeopleLine} from '../../journal/journal';
import {isForOneAssignment, platformNameIn} from '../identity-keys';
import {naming} from '../name-list';
import type {People} from '../people';
import type {Person} from '../register';
import {findRosterExcuses, listRosterExcuses} from '../roster-excuses';
import {studentLabel} from '../student-label';

interface Known {
  readonly people: People;
  readonly journal?: Pick<HandIns, 'runs' | 'lists'> | undefined;
}

interface GradedRoster {
  /** ISO 8601: when the grading began. */
  readonly at: string;
  readonly submissions: readonly Member[];
  /** The lines for which the download has nothing. */
  readonly missing: readonly Member[];
  readonly labs: readonly number[];
  /** If this is set, the other submissions keep their owners. */
  readonly only?: ReadonlySet<string> | undefined;
}

/** The names of the lines that only say what stands. A merge must not make decisions of them. */
export interface RepeatedLines {
  readonly owners: ReadonlySet<string>;
  readonly excuses: ReadonlySet<string>;
}

export interface JudgedRoster {
  /** Sentences for a refusal. */
  readonly doubts: readonly string[];
  readonly repeated: RepeatedLines;
}

/** A merge has brought a change that a roster's line did not know of. */
export interface OverruledLine {
  readonly person: Person;
  readonly labs?: readonly number[];
  readonly detail: string;
  readonly facts: readonly string[];
}

export function judgeRoster(
  {at, submissions, missing, labs, only}: GradedRoster, known: Known,
): JudgedRoster {
  const members = [
    ...submissions.map(({name, platformName, student, students, excused}) =>
      ({name, labs, ...definedFields({platformName, student, students, excused})})),
    ...missing.map(line => ({...line, labs, handedInNothing: true})),
  ];
  const list: PeopleLine = {kind: 'people', schema: 4, at, members};
  const repeated =
    {owners: findRepeatedOwners(members, known.people), excuses: findRepeatedExcuses(list, known)};
  return {doubts: doubtsAboutList(list, known, only), repeated};
}

/** Returns sentences for a refusal. The list is not in the journal yet. */
export function doubtsAboutList(
  list: PeopleLine, known: Known, only?: ReadonlySet<string>,
): readonly string[] {
  const members = list.members.filter(({name}) => only?.has(name) !== false);
  return [
    ...naming('The roster would bring back earlier owners', listOldOwners(members, known.people)),
    ...naming('The roster would bring back earlier excuses', listOldExcuses(list, known)),
  ].map(doubt => `${doubt}. Correct those lines if they are outdated.`);
}

/** Lists today's owners of each submission whose newest line repeats other owners. */
export function listOverruledOwners(people: People): readonly OverruledLine[] {
  const newest = new Map(people.sightings.parts
    .filter(({handIn}) => handIn.stated.students !== undefined)
    .flatMap(part => part.handIn.assignment
      .map(lab => [`${lab} ${part.handIn.submission}`, {...part, lab}] as const)));
  return [...newest.values()].flatMap(({handIn: {submission, stated}, sighting, lab}) => {
    const {students = [], repeatsOwners} = stated;
    if (repeatsOwners !== true || areSameStudents(students, sighting.students, people)) return [];
    const owners = people.register.peopleBehind(sighting);
    const detail = `the roster gives ${submission} to ${nameStudents(students, people)}`;
    return owners.map(person => ({person, labs: [lab], detail, facts: [submission]}));
  });
}

/** Lists the students whose newest line repeats another excuse than the one that stands. */
export function listOverruledExcuses({people, journal}: Known): readonly OverruledLine[] {
  const hasRepeat = journal?.runs.some(({members}) => members.some(own => own.repeatsExcuse));
  if (journal === undefined || hasRepeat !== true) return [];
  const standing = findRosterExcuses(people, journal);
  const given = listRosterExcuses(people, journal, {withRepeats: true});
  return [...new Map(given.flatMap(excuses => [...excuses]))].flatMap(([person, labs]) => {
    const facts = [describeExcuse(standing.get(person) ?? []), describeExcuse(labs)];
    if (facts[0] === facts[1]) return [];
    return {person, facts, detail: `excused: ${facts[0]} counts, and the roster says ${facts[1]}`};
  });
}

function findRepeatedOwners(members: readonly Member[], {sightings}: People): ReadonlySet<string> {
  const partsByName = Map.groupBy(sightings.parts, ({handIn}) => handIn.submission);
  const isRepeated = (member: Member, lab: number): boolean => {
    const claim = sightings.listClaims(member.name).findLast(({labs}) => labs?.includes(lab));
    const owners = (partsByName.get(member.name) ?? [])
      .filter(({handIn}) => handIn.assignment.includes(lab))
      .map(({sighting}) => sighting.students);
    return owners.length > 0 &&
      [claim?.students, ...owners].every(own => isDeepStrictEqual(own, studentsOf(member)));
  };
  return new Set(members
    .filter(member => member.labs!.every(lab => isRepeated(member, lab)))
    .map(({name}) => name));
}

function findRepeatedExcuses(list: PeopleLine, {people, journal}: Known): ReadonlySet<string> {
  const members = list.members.filter(({excused}) => excused !== undefined);
  if (journal === undefined || members.length === 0) return new Set();
  const standing = findRosterExcuses(people, journal);
  const isRepeated = (member: Member): boolean => {
    const named = people.behind(member, list);
    if (named.length === 0 || namesOnlyStrangers(member, people)) return false;
    return named.every(person => standing.has(person) &&
      describeExcuse(standing.get(person)!) === describeExcuse(member.excused!));
  };
  return new Set(members.filter(isRepeated).map(({name}) => name));
}

function listOldOwners(members: readonly Member[], people: People): readonly string[] {
  const partsByName = Map.groupBy(people.sightings.parts, ({handIn}) => handIn.submission);
  const texts = members.flatMap(member => {
    const {name, labs = []} = member;
    const named = studentsOf(member);
    if (named.length === 0) return [];
    // A name that a platform uses only once leads to its submission in any lab.
    const platformName = member.platformName ?? platformNameIn(name);
    const isForAnyLab = platformName !== undefined && isForOneAssignment(platformName);
    if (member.handedInNothing === true && !isForAnyLab) return [];
    const parts = partsByName.get(name) ?? [];
    const ownLabs = isForAnyLab ? parts.flatMap(({handIn}) => handIn.assignment) : labs;
    return ownLabs.flatMap(lab => {
      const newest = parts.findLast(({handIn}) => handIn.assignment.includes(lab));
      const owners = newest?.sighting.students ?? [];
      if (owners.length === 0 || areSameStudents(owners, named, people)) return [];
      const isOld = people.sightings.listClaims(name).some(claim =>
        (claim.digest !== undefined || claim.isCorrection === true) &&
        claim.labs?.includes(lab) !== false && areSameStudents(claim.students, named, people));
      if (!isOld) return [];
      return `${name} from ${nameStudents(owners, people)} back to ${nameStudents(named, people)}`;
    });
  });
  return [...new Set(texts)];
}

function listOldExcuses(list: PeopleLine, {people, journal}: Known): readonly string[] {
  if (journal === undefined || list.members.every(({excused}) => !excused)) return [];
  const earlier = listRosterExcuses(people, journal);
  const members = list.members.filter(member => !namesOnlyStrangers(member, people));
  const [given = []] = listRosterExcuses(people, {runs: [], lists: [{...list, members}]});
  return [...given].flatMap(([person, labs]) => {
    const history = earlier.filter(excuses => excuses.has(person))
      .map(excuses => describeExcuse(excuses.get(person)!));
    const said = describeExcuse(labs);
    if (history.at(-1) === said || !history.includes(said)) return [];
    const label = studentLabel(person, people.namesOf(person));
    return `${label} from ${history.at(-1)} back to ${said}`;
  });
}

/** The submission's name is left out, because it would lead a new student to its former owner. */
function findPeople(students: readonly Student[], {register}: People): readonly Person[] {
  if (students.length === 0) return [];
  return register.peopleBehind({submission: '', students, isAbsent: true});
}

/** The register loses a student whose only submission a correction has given away. */
function areSameStudents(
  some: readonly Student[], others: readonly Student[], people: People,
): boolean {
  const identify = (students: readonly Student[]): ReadonlySet<Person | string | undefined> =>
    new Set(students.map(student => findPeople([student], people)[0] ??
      (student.id ?? student.email ?? student.name ?? student.canvasId)?.toLowerCase()));
  return identify(some).symmetricDifference(identify(others)).size === 0;
}

function namesOnlyStrangers(member: Member, people: People): boolean {
  const students = studentsOf(member);
  return students.length > 0 && findPeople(students, people).length === 0;
}

function describeExcuse(labs: readonly number[]): string {
  const numbers = [...new Set(labs)].sort((a, b) => a - b);
  if (numbers.length === 0) return 'no excuse';
  return `${numbers.length === 1 ? 'lab' : 'labs'} ${numbers.join(' ')}`;
}

function nameStudents(students: readonly Student[], people: People): string {
  return students
    .map(student => studentLabel(findPeople([student], people)[0] ?? {student}, []))
    .join(' + ');
}
