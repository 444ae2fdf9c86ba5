/**
 * Gives the submissions of a fetch their students, their times and their earlier attempts.
 *
 * Promises: pure. Nothing is matched by a student's name. A roster's time stays.
 * Read next: download.ts, which fetches; commands/grade/grade-setup.ts, which asks.
 */
import path from 'node:path';
import type {Attempt, Submission} from '../../grade/intake/submission';
import type {Member} from '../journal/journal';
import type {WorksheetEntry} from '../journal/worksheets';
import type {FetchRecord} from './record';

/** The work of one student or group. */
export interface FetchedWork {
  /** The name of its folder in the download. */
  readonly name: string;
  readonly members: readonly WorksheetEntry[];
  /** The oldest is first. Only the last one lies in the download's folder. */
  readonly attempts: readonly {readonly folder: string; readonly at: string}[];
}

export interface Fetched {
  /** The moment before the first request. A student may hand in while the fetch goes on. */
  readonly startedAt: string;
  readonly record: FetchRecord;
  readonly works: readonly FetchedWork[];
  /** Each says what the download lacks. */
  readonly warnings: readonly string[];
}

export function withFetchedTimes(
  submissions: readonly Submission[], {works}: Fetched,
): readonly Submission[] {
  const workByName = new Map(works.map(work => [work.name, work]));
  return submissions.map(submission => {
    const work = workByName.get(submission.name);
    if (work === undefined) return submission;
    const dated = {submittedAt: work.attempts.at(-1)!.at, ...submission};
    if (work.attempts.length === 1) return dated;
    const attempts = work.attempts.map(({folder, at}): Attempt => ({
      path: folder, uploads: [{path: folder, name: path.basename(folder)}],
      attemptAt: new Date(at).toISOString(), submittedAt: at,
    }));
    const {path: place, uploads, attemptAt} = attempts.at(-1)!;
    const platformDates = work.members.flatMap(({fetched}) => fetched?.dueAt ?? []);
    return {...dated, path: place, uploads, attemptAt, attempts, platformDates};
  });
}

/** Lists the students of each submission, and then everybody whom Moodle shows. */
export function listFetchedStudents({works, record}: Fetched): readonly Member[] {
  const senders = works.map(({name, members}) => {
    const students = members.map(({who}) => who.student!);
    return {name, student: students[0]!, ...students.length > 1 && {students}};
  });
  const shown = record.entries.filter(({fetched}) => fetched?.status !== 'hidden');
  return [
    ...senders,
    ...shown.map(({who}) => ({name: '', student: who.student!, handedInNothing: true as const})),
  ];
}
