/**
 * Finds the lines of a roster that would bring back an earlier owner or an earlier excuse.
 *
 * Such a line is not skipped like an old time, because the old value may be the right one.
 * Promises: pure. Students are compared as people, so a new id or spelling makes no line new.
 * Read next: people/sightings.ts and people/roster-excuses.ts, which say what counts.
 */
import {definedFields} from '../../../host/json';
import {studentsOf} from '../../../grade/model/grade';
import type {Student} from '../../../grade/model/grade';
import type {HandIns} from '../../journal/hand-ins';
import type {Member, PeopleLine} from '../../journal/journal';
import {areSamePeople} from '../declared-teams';
import {isForOneAssignment, platformNameIn} from '../identity-keys';
import {naming} from '../name-list';
import type {People} from '../people';
import type {Person} from '../register';
import {listRosterExcuses} from '../roster-excuses';
import {studentLabel} from '../student-label';

interface Known {
  readonly people: People;
  readonly journal?: Pick<HandIns, 'runs' | 'lists'> | undefined;
}

interface GradedRoster {
  readonly submissions: readonly Member[];
  /** The lines for which the download has nothing. */
  readonly missing: readonly Member[];
  readonly labs: readonly number[];
  /** If this is set, the other submissions keep their owners. */
  readonly only?: ReadonlySet<string> | undefined;
}

/** Returns sentences for a refusal. The roster comes with a grading. */
export function doubtsAboutRoster(
  {submissions, missing, labs, only}: GradedRoster, known: Known,
): readonly string[] {
  const members = [
    ...submissions.map(({name, platformName, student, students, excused}) =>
      ({name, labs, ...definedFields({platformName, student, students, excused})})),
    ...missing.map(line => ({...line, labs, handedInNothing: true})),
  ];
  const list: PeopleLine = {kind: 'people', schema: 4, at: new Date().toISOString(), members};
  return doubtsAboutList(list, known, only);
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

function listOldOwners(members: readonly Member[], people: People): readonly string[] {
  const partsByName = Map.groupBy(people.sightings.parts, ({handIn}) => handIn.submission);
  const texts = members.flatMap(member => {
    const {name, labs = []} = member;
    const findPeople = (students: readonly Student[]): readonly Person[] =>
      people.register.peopleBehind({submission: name, students, isAbsent: true});
    const named = findPeople(studentsOf(member));
    // A student whom the journal does not know was no earlier owner.
    if (named.length === 0 || named.length < studentsOf(member).length) return [];
    // A name that a platform uses only once leads to its submission in any lab.
    const platformName = member.platformName ?? platformNameIn(name);
    const isForAnyLab = platformName !== undefined && isForOneAssignment(platformName);
    if (member.handedInNothing === true && !isForAnyLab) return [];
    const parts = partsByName.get(name) ?? [];
    const ownLabs = isForAnyLab ? parts.flatMap(({handIn}) => handIn.assignment) : labs;
    return ownLabs.flatMap(lab => {
      const newest = parts.findLast(({handIn}) => handIn.assignment.includes(lab));
      const owners = findPeople(newest?.sighting.students ?? []);
      if (owners.length === 0 || areSamePeople(owners, named)) return [];
      const isOld = people.sightings.listClaims(name).some(claim =>
        (claim.digest !== undefined || claim.isCorrection === true) &&
        claim.labs?.includes(lab) !== false && areSamePeople(findPeople(claim.students), named));
      if (!isOld) return [];
      return `${name} from ${namePeople(owners, people)} back to ${namePeople(named, people)}`;
    });
  });
  return [...new Set(texts)];
}

function listOldExcuses(list: PeopleLine, {people, journal}: Known): readonly string[] {
  if (journal === undefined || list.members.every(({excused}) => !excused)) return [];
  const earlier = listRosterExcuses(people, journal);
  const [given = []] = listRosterExcuses(people, {runs: [], lists: [list]});
  return [...given].flatMap(([person, labs]) => {
    const history = earlier.filter(excuses => excuses.has(person))
      .map(excuses => describeExcuse(excuses.get(person)!));
    const said = describeExcuse(labs);
    if (history.at(-1) === said || !history.includes(said)) return [];
    return `${namePeople([person], people)} from ${history.at(-1)} back to ${said}`;
  });
}

function describeExcuse(labs: readonly number[]): string {
  const numbers = [...new Set(labs)].sort((a, b) => a - b);
  if (numbers.length === 0) return 'no excuse';
  return `${numbers.length === 1 ? 'lab' : 'labs'} ${numbers.join(' ')}`;
}

function namePeople(named: readonly Person[], people: People): string {
  return named.map(person => studentLabel(person, people.namesOf(person))).join(' + ');
}
