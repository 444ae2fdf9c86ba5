/**
 * Lets `forget` find a student whom only the memory of gradebooks still has.
 *
 * An undo can take a sender out of the class, but it cancels no line about a gradebook.
 * Read next: forget.ts; journal/given.ts.
 */
import path from 'node:path';
import {HandIns} from '../journal/hand-ins';
import type {Member, RunLine} from '../journal/journal';
import type {People} from '../people/people';
import {classResolver} from '../people/resolver';
import {wholeClassGrades} from '../points/class-grades';
import {listGivenUpgrades} from '../reports/former-memory';

/** Returns the people of the class if the word names one of them, and else the former ones too. */
export function widenPeople(people: People, word: string, file: string): People {
  if (classResolver(people).resolve({word}, {acceptsShortForms: true}).kind !== 'nobody') {
    return people;
  }
  const handIns = new HandIns();
  handIns.read(file);
  if (handIns.runs.length === 0) return people;
  const grades = wholeClassGrades(handIns);
  const {everybody} = grades.people;
  const lines = [...handIns.given, ...listGivenUpgrades(path.dirname(file), handIns.given, grades)];
  const members = lines.flatMap(({students = []}) => students).flatMap(({who}) => who)
    .filter(who => !grades.people.find(who).some(person => everybody.has(person)))
    .map(({student, submission}): Member => ({
      name: submission || (student?.id ?? student?.email ?? student?.canvasId ?? ''),
      ...student && {student}, handedInNothing: true,
    }));
  const {kit, kitDigest, policy, policyDigest, runDigest} = grades.run;
  const run: RunLine =
    {kind: 'run', schema: 4, kit, kitDigest, policy, policyDigest, runDigest, labs: [], members};
  handIns.runs.unshift(run);
  return wholeClassGrades(handIns).people;
}
