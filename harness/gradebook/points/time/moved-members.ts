/**
 * Tells when a fetch's row is about a group that a student has joined since she handed in.
 *
 * Such a row has the work and the due date of her new group, which say nothing about her own work.
 * Promises: pure.
 * Read next: people/fetched-owners.ts; moodle-dates.ts and fetched-dates.ts, which ask.
 */
import type {WorksheetEntry, WorksheetRecord} from '../../journal/worksheets';
import type {GroupVersion} from '../../people/fetched-owners';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';

/** Leaves out what the row says of a graded submission that belongs to other students. */
export function withoutOthersWork(
  entry: WorksheetEntry, {fetched}: WorksheetRecord,
  {person, people}: {readonly person: Person; readonly people: People},
): WorksheetEntry {
  const {submittedAt = '', isLate: _isLate, isDraft: _isDraft, ...rest} = entry;
  const group = entry.fetched?.group;
  if (group === undefined) return entry;
  const version =
    people.sightings.fetched.findVersion(fetched!.assignment, group, Date.parse(submittedAt));
  return version === undefined || listVersions(person, people).includes(version) ? entry : rest;
}

/** Lists the groups whose work in this assignment she owns. */
export function listOwnGroups(
  person: Person, assignment: number, people: People,
): readonly (number | undefined)[] {
  return listVersions(person, people)
    .filter(({fetches}) => fetches[0]!.assignment === assignment).map(({group}) => group);
}

function listVersions(person: Person, people: People): readonly GroupVersion[] {
  return (people.standingOf(person)?.handIns ?? [])
    .flatMap(handIn => people.sightings.fetched.versionOf(handIn) ?? []);
}
