/**
 * Finds the row of Moodle's worksheets that counts for each student in a lab.
 *
 * A newer worksheet replaces the rows of the students whom it lists. The others keep theirs,
 * because Moodle can export the worksheet of a single tutor group.
 * Promises: pure. A row that cannot be read, or that is clearly older, takes no date away. A row
 * from before a submission hides no doubt about it.
 * Read next: personal-acts.ts, which turns the dates into extensions; journal/worksheets.ts.
 */
import {computedOnce} from '../../../system/computed-once';
import type {ActLine} from '../../journal/acts';
import {listWorksheets} from '../../journal/worksheets';
import type {WorksheetEntry} from '../../journal/worksheets';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {withoutOthersWork} from './moved-members';

/** No two time zones are further apart. */
const ZONE_GAP_MAX_MS = 26 * 60 * 60 * 1000;

export function findMoodleEntries(
  acts: readonly ActLine[], people: People, lab: number,
): ReadonlyMap<Person, WorksheetEntry> {
  const standing = new Map<Person, WorksheetEntry>();
  const ownersByName = computedOnce(() => new Map([...people.owners]
    .filter(([{assignment}]) => assignment.includes(lab))
    .map(([{submission}, owners]) => [submission, owners])));
  // A submission's name may have had other owners in another lab.
  const findPeople = ({who}: WorksheetEntry): readonly Person[] =>
    (who.student === undefined ? ownersByName().get(who.submission) ?? [] : people.find(who));
  for (const record of listWorksheets(acts, lab)) {
    const listed = new Map<Person, WorksheetEntry>();
    for (const row of record.entries.filter(({fetched}) => fetched?.status !== 'hidden')) {
      for (const person of findPeople(row)) {
        const entry = withoutOthersWork(row, record, {person, people});
        const earlier = standing.get(person);
        if (isBlank(row) && earlier?.submittedAt !== undefined) continue;
        const keepsDate = entry.fetched === undefined &&
          (entry.isUnread === true || wasExportedBefore(entry, earlier));
        // The rows of an anonymous group all lead to the same people.
        const rival = listed.get(person) ?? (keepsDate ? earlier : undefined);
        listed.set(person, withLaterDate(entry, rival));
      }
    }
    for (const [person, entry] of listed) standing.set(person, entry);
  }
  return standing;
}

/** True for the row of a student who had neither a submission nor a date at the export. */
function isBlank({dueAt, submittedAt, isLate, isUnread}: WorksheetEntry): boolean {
  return [dueAt, submittedAt, isLate, isUnread].every(field => field === undefined);
}

/** Downloads may be graded in any order, so a row may lack a submission that another one had. */
function wasExportedBefore(
  {dueAt, submittedAt}: WorksheetEntry, other: WorksheetEntry | undefined,
): boolean {
  if (other?.submittedAt === undefined) return false;
  if (submittedAt === undefined) return true;
  // A corrected time zone moves a row's date together with its time, and that date must count.
  const toleranceMs = dueAt === undefined ? 0 : ZONE_GAP_MAX_MS;
  return Date.parse(submittedAt) < Date.parse(other.submittedAt) - toleranceMs;
}

function withLaterDate(entry: WorksheetEntry, rival: WorksheetEntry | undefined): WorksheetEntry {
  const dueAt = rival?.dueAt;
  if (dueAt === undefined) return entry;
  if (entry.dueAt !== undefined && Date.parse(entry.dueAt) > Date.parse(dueAt)) return entry;
  // Moodle's verdict on lateness belongs to the row with the date that counts.
  return entry.isUnread ? {...entry, dueAt} : rival!;
}
