/**
 * Turns Moodle's answers into the facts that the journal keeps of a fetch.
 *
 * Promises: pure. Every participant has an entry, and every time is exact.
 * Read next: journal/worksheets.ts, which has the types; fetched-work.ts;
 * points/time/fetched-dates.ts.
 */
import {definedFields} from '../../host/json';
import type {
  FetchedAssignment, FetchedEntry, WorksheetEntry, WorksheetRecord,
} from '../journal/worksheets';
import {momentIn} from '../model/calendar';
import type {Student} from '../../grade/model/grade';
import {listFiles} from './answers';
import type {AssignmentAnswer, SubmissionAnswer} from './answers';
import {hasWork} from './participants';
import type {Participant} from './participants';

export interface FetchedParticipant extends Participant {
  /** It is 0 if she has no due date, and undefined if a filter hides her or a partner. */
  readonly dueSeconds: number | undefined;
  /** The attempts that have work in them, the oldest first. */
  readonly attempts: readonly SubmissionAnswer[];
  /** When her own row beside her group's was saved. It is 0 for never, and absent if unknown. */
  readonly ownSeconds?: number | undefined;
}

export type FetchRecord = Omit<WorksheetRecord, 'labs'>;

export function recordFetch(
  assignment: AssignmentAnswer, participants: readonly FetchedParticipant[],
  timeZone: string | undefined,
): FetchRecord {
  const {id, duedate} = assignment;
  const toMoment = (seconds: number): string => momentIn(seconds * 1000, timeZone);
  const students = listStudents(participants);
  const entries = participants.map((participant, position) => ({
    who: {student: students[position]!, submission: ''},
    ...summarize(participant, duedate, toMoment), fetched: quote(participant, toMoment),
  }));
  const dueAt = duedate === 0 ? null : toMoment(duedate);
  const stamps = findStamps(assignment);
  return {commonestDates: [], entries, fetched: {assignment: id, dueAt, ...stamps && {stamps}}};
}

/** If all members must submit, Moodle saves only the row of the one who acts. */
export function findStamps(
  {teamsubmission, submissiondrafts, requireallteammemberssubmit}: AssignmentAnswer,
): FetchedAssignment['stamps'] {
  if (teamsubmission === 0 || requireallteammemberssubmit !== 0) return undefined;
  return submissiondrafts === 0 ? 'each save' : 'first save';
}

/** Moodle lets two accounts have one ID number, which then names neither. */
export function listStudents(participants: readonly Participant[]): readonly Student[] {
  const participantsById = Map.groupBy(participants, ({id}) => id.trim());
  return participants.map(({userId, name, email, id}) => definedFields({
    id: participantsById.get(id.trim())!.length === 1 && id.trim() || undefined,
    name: name.trim(), email: email.trim() || undefined, moodleId: String(userId),
  }));
}

function quote(
  {submission, dueSeconds, extensionSeconds, group, attempts, ownSeconds}: FetchedParticipant,
  toMoment: (seconds: number) => string,
): FetchedEntry {
  const ofGroup = group && {group: group.id};
  if (dueSeconds === undefined) return {status: 'hidden', ...ofGroup, attempts: []};
  return {
    status: submission?.status ?? 'new', dueAt: dueSeconds === 0 ? null : toMoment(dueSeconds),
    ...extensionSeconds !== 0 && {extendedTo: toMoment(extensionSeconds)}, ...ofGroup,
    ...ownSeconds !== undefined && {ownSavedAt: ownSeconds === 0 ? null : toMoment(ownSeconds)},
    attempts: attempts.map(({attemptnumber, timemodified, plugins}) =>
      ({number: attemptnumber, at: toMoment(timemodified), fileCount: listFiles(plugins).length})),
  };
}

/** Fills the fields that a row of a worksheet has too, so that one reader serves both. */
function summarize(
  {number, group, submission, dueSeconds, extensionSeconds, attempts}: FetchedParticipant,
  classSeconds: number, toMoment: (seconds: number) => string,
): Omit<WorksheetEntry, 'who'> {
  if (dueSeconds === undefined) return {};
  const laterSeconds = Math.max(extensionSeconds, dueSeconds > classSeconds ? dueSeconds : 0);
  const endSeconds = extensionSeconds || dueSeconds || Infinity;
  const work = attempts.at(-1);
  return {
    ...group === undefined && {participant: String(number)},
    ...laterSeconds !== 0 && {dueAt: toMoment(laterSeconds)},
    ...work && {submittedAt: toMoment(work.timemodified)},
    ...hasWork(submission) && {isLate: submission.timemodified > endSeconds},
    ...submission?.status === 'draft' && {isDraft: true},
  };
}
