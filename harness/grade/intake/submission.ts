/**
 * A submission: what an instructor's folder holds for one student, and how its files are taken.
 *
 * Promises: only regular `.ts` files are taken, by allow-list and with caps on count and size; the
 * rest of what a student handed in is never used, and nothing of it is run here. What cannot be
 * taken is refused with a reason, and only that submission is marked.
 * Read next: runner/submission/intake/choose.ts.
 */
import fs from 'node:fs';
import type {OpenedTree} from '../../runner/submission/intake/parts';
import {NoCode, Refused} from '../../runner/submission/intake/refused';
import type {Taken} from '../../runner/submission/intake/taken';
import {writeFilesInto} from '../../system/write-files';
import type {Student} from '../model/grade';
import {takeAttempts} from './attempts';
import {describeComputedImports} from './computed-imports';
import {describeMisplacedWork} from './misplaced-work';
import {openFileTree} from './open-file-tree';
import {describeRivalVersions} from './rival-versions';
import {isEmptyFolder, openLooseUploads, takeTree, takeUploads} from './uploads';
import type {Upload} from './uploads';

export {Refused};
export type {Taken} from '../../runner/submission/intake/taken';

/** How a platform's download names the student or the group that handed in. */
export interface PlatformName {
  readonly platform:
    'canvas' | 'moodle' | 'gradescope' | 'blackboard' | 'brightspace' | 'clones' | 'pattern';
  /** As people write it, or the account: 'Ada Lovelace', 's10000'. */
  readonly name?: string;
  /** The platform's number of the student, or of the student in one assignment. */
  readonly number?: string;
  /** Both numbers of a name on Brightspace. `number` is absent until the student's is known. */
  readonly numbers?: readonly [string, string];
  /** True if the number holds for one assignment only, as Moodle's do. */
  readonly isForAssignment?: true;
  /** True if Canvas has written a team's upload once per member, to grade them individually. */
  readonly isCopiedPerMember?: true;
}

/** A hand-in of a student of whom a platform keeps several. */
export interface Attempt {
  readonly path: string;
  readonly uploads: readonly Upload[];
  /** The platform's clock, without an offset: '2026-11-03T21:04:00'; '' if it is unknown. */
  readonly attemptAt: string;
  /** The attempt's number, where a platform counts them. */
  readonly version?: string;
  /** ISO 8601, once the course's clock is known. */
  readonly submittedAt?: string;
}

/** The scores that Gradescope's autograder gave to a student's submissions. */
export interface PlatformScores {
  readonly active?: number;
  /** The oldest is first, and each has more points than the one before it. Times are ISO 8601. */
  readonly earlier: readonly {readonly submittedAt: string; readonly score: number}[];
}

export interface Submission {
  /** From the folder's or the archive's name. */
  readonly name: string;
  readonly platformName?: PlatformName;
  readonly path: string;
  /** Where a platform keeps it as several files: all of them, `path` too. */
  readonly uploads?: readonly Upload[];
  /** Each member's copy of a team's upload, if the download has those. `uploads` has one set. */
  readonly copies?: readonly Submission[];
  /** In the order of time, the last one too, which is `uploads`; absent if there is only one. */
  readonly attempts?: readonly Attempt[];
  /** The platform's due dates for these students. They may be earlier than the course's. */
  readonly platformDates?: readonly string[];
  /** The student's uploads in attempts without code. */
  readonly ignored?: readonly Upload[];
  /** The ignored uploads that came after the last attempt with code. */
  readonly ignoredLast?: readonly Upload[];
  /** The platform's clock at the last attempt, without an offset. */
  readonly attemptAt?: string;
  readonly student?: Student;
  /** All members of a group, if there are several; `student` is the first. */
  readonly students?: readonly Student[];
  /** ISO 8601: what the roster or the platform says; if absent, its newest file says. */
  readonly submittedAt?: string;
  /** True if a roster says so, and not the platform. */
  readonly isTimeByRoster?: true;
  /** True if that time comes from --at, which stands in for a roster. */
  readonly isTimeTyped?: true;
  /** The same for single labs, by number: it counts more there than `submittedAt`. */
  readonly submittedAtByLab?: Readonly<Record<string, string>>;
  /** The platform's own verdict, where it gives one and no time. */
  readonly isMarkedLate?: boolean;
  /** The labs for which that verdict holds. A grading decides them. */
  readonly markedFor?: readonly number[];
  readonly platformScores?: PlatformScores;
  /** Numbers of labs from which the roster excuses the student. */
  readonly excused?: readonly number[];
}

/** The attempts of a repository are pushes. Each has all files, and a time in UTC. */
export function isPushed({platformName, attemptAt}: Submission): boolean {
  // A group loses the platform's name if that tells of a forgotten member.
  if (platformName === undefined) return attemptAt?.endsWith('Z') === true;
  return platformName.platform === 'clones' && attemptAt !== undefined;
}

/** Reads what counts of a submission, with the attempts before `path`. @throws Refused */
export async function take(submission: Submission): Promise<Taken> {
  const opened: OpenedTree[] = [];
  const taken = await takeGradedFiles(submission, opened);
  // The name of a push's archive means nothing to the student.
  const trees = isPushed(submission) ? opened.map(({tree}) => ({tree, archive: ''})) : opened;
  const ignored = openLooseUploads(submission.ignored ?? []);
  const misplaced = await describeMisplacedWork(taken, [...trees, ...ignored]);
  const computed = describeComputedImports(taken.texts);
  const unclear = [...taken.unclear, ...misplaced];
  // Attempts that add up are compared one by one, because a later one is meant to replace files.
  const rivals = listAddingAttempts(submission).length > 1 ? []
    : await describeRivalVersions({...taken, unclear}, trees);
  return {...taken, unclear: [...unclear, ...rivals, ...computed]};
}

/** An attempt in Moodle has all its files, so adding one to it would revive a deleted file. */
function listAddingAttempts(submission: Submission): readonly Attempt[] {
  const {path: place, attempts = [], platformName} = submission;
  if (platformName?.platform === 'moodle' || isPushed(submission)) return [];
  return attempts.slice(0, attempts.findIndex(attempt => attempt.path === place) + 1);
}

function takeGradedFiles(submission: Submission, opened: OpenedTree[]): Promise<Taken> {
  const {path: place, uploads} = submission;
  const adding = listAddingAttempts(submission);
  if (adding.length > 1) return takeAttempts(adding, opened);
  const isOfMoodle = submission.platformName?.platform === 'moodle';
  if (uploads === undefined) return takeTree(openFileTree(place), opened);
  if (isOfMoodle && uploads.every(isEmptyFolder)) throw new NoCode('it has no file');
  // docs/examples/github-pushes.sh leaves an empty file for such a push.
  if (isPushed(submission) && fs.statSync(place, {throwIfNoEntry: false})?.size === 0) {
    throw new Refused('its commit could not be downloaded from GitHub');
  }
  return takeUploads(uploads, undefined, opened);
}

export async function takenOrRefused(submission: Submission): Promise<Taken | Refused> {
  try {
    return await take(submission);
  } catch (error) {
    if (error instanceof Refused) return error;
    throw error;
  }
}

/** Copies what counts of a submission into a fresh folder. @throws Refused */
export async function takeInto(submission: Submission, folder: string): Promise<Taken> {
  const taken = await take(submission);
  writeFilesInto(folder, taken.texts);
  return taken;
}
