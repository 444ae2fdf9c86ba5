/**
 * Finds the owners of a list's lines as earlier kits did, so that stored totals stand.
 *
 * Up to 0.7.0, a student's id meant her whole group. Only a line such as 'team1 / s17' was one
 * member's. Up to 0.8.0, a name without a space was nobody's.
 * Read next: line-owners.ts, which has today's rule.
 */
import {groupedBy} from '../../system/grouped-by';
import {isFullName, platformNameIn} from '../people/identity-keys';
import type {Person} from '../people/register';
import type {TeamName} from '../people/resolver';
import {CERTAIN, StudentIndex} from '../people/student-index';
import type {Ranks} from '../people/student-index';
import type {Student} from './grade';
import {chooseReading, studentsIn} from './line-owners';
import type {OwnedLine, Owner, StudentSearch, Team} from './line-owners';
import type {ExtraPolicy} from './policy';
import type {Named} from './student-rules';

/** Returns the search for a student of a policy whose `rulesVersion` is below 3. */
export function formerStudentSearch(all: readonly Named[]): StudentSearch {
  const index = indexStudents(all);
  return (word, among) =>
    (among === undefined ? index.findOne(word, ranksFor(word)) : findAmong(among, word));
}

/** Finds the owners for a policy without `rulesVersion`. */
export function findFormerOwners(
  all: readonly Team[], teams: readonly TeamName<Person>[],
  {lines = [], followsOwners}: ExtraPolicy,
): readonly OwnedLine[] {
  const index = indexRows(all, followsOwners === true ? teams : []);
  const found = lines.map(line => ({line, owners: findOwners(index, line.names)}));
  return followsOwners === true ? keepOwnResultsApart(index, found) : found;
}

function findOwners(index: StudentIndex<Named>, names: readonly string[]): readonly Owner[] {
  const member = findMember(index, names);
  if (member !== undefined) return [member];
  const readings = names.map(name => ({name, owners: findRows(index, name)}))
    .filter(({owners}) => owners.length > 0);
  return chooseReading(readings)?.owners ?? [];
}

/** A line with one student's id does not reach former partners who have a result of their own. */
function keepOwnResultsApart(
  index: StudentIndex<Named>, owned: readonly OwnedLine[],
): readonly OwnedLine[] {
  const named = owned.map(({line, owners}): Owner | undefined => {
    if (owners.length === 1) return owners[0];
    return line.names.flatMap(name => index.findOne(name, CERTAIN) ?? [])
      .find(row => owners.includes(row));
  });
  return owned.map(({line, owners}, position) => {
    const own = named[position];
    if (own === undefined) return {line, owners};
    return {line, owners: owners.filter(owner => owner === own || !named.includes(owner))};
  });
}

function indexRows(all: readonly Team[], teams: readonly TeamName<Person>[]): StudentIndex<Named> {
  const uses = teams.flatMap(({name, members}) => members.map(person => ({name, person})));
  const usesByPerson = groupedBy(uses, ({person}) => person);
  return new StudentIndex(all.flatMap(row => {
    const used = (row.people ?? []).flatMap(person => usesByPerson.get(person) ?? []);
    const names = [...new Set([...row.names, ...used.map(({name}) => name)])];
    return [{}, ...row.students].map(student => [row, student, names] as const);
  }));
}

function findAmong(rows: readonly Owner[], word: string): Student | undefined {
  return indexStudents(rows).findOne(word, [...CERTAIN, ['name']]);
}

function indexStudents(rows: readonly Owner[]): StudentIndex<Student> {
  return new StudentIndex(studentsIn(rows).map(student => [student, student]));
}

/** Finds the student of the first name that looks like 'team1 / s17'. */
function findMember(
  index: StudentIndex<Named>, names: readonly string[],
): Student | undefined {
  return names.flatMap(name => {
    const [, word] = / \/ (.+)$/.exec(name) ?? [];
    if (word === undefined) return [];
    return findAmong(findRows(index, word), word) ?? [];
  })[0];
}

function findRows(index: StudentIndex<Named>, name: string): readonly Named[] {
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
