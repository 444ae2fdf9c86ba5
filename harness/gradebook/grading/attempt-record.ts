/**
 * Describes all attempts of a submission for the journal, whether they are graded or not.
 *
 * Promises: the record depends on no due date. It is part of the last attempt's line, so it has
 * that line's owners, and is merged, undone and forgotten with it.
 * Read next: lacking-attempts.ts, which compares it with what was graded.
 */
import {definedFields} from '../../host/json';
import {checksumOf} from '../../runner/submission/checksum';
import {Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import type {AttemptRecord, RecordedAttempt, Stated} from '../journal/journal';
import {labInputsKey} from '../journal/lab-inputs';
import {studentsOf} from '../../grade/model/grade';
import {labFilesOf} from '../../grade/model/lab-files';
import {asOfAttempt} from './push-history';
import {doubtAboutPush} from './unread-pushes';

/** Returns undefined if the platform keeps no attempts, or if this is not the last one. */
export async function recordAttempts(
  submission: Submission, labs: readonly number[],
): Promise<AttemptRecord | undefined> {
  if ((submission.attempts ?? submission.attemptAt) === undefined) return undefined;
  if (isEarlierAttempt(submission)) return undefined;
  const states = submission.attempts?.map(attempt => asOfAttempt(submission, attempt));
  const attempts: RecordedAttempt[] = [];
  const inputsByLab = new Map<number, string[]>(labs.map(lab => [lab, []]));
  for (const state of states ?? [submission]) {
    const taken = await takenOrRefused(state);
    const files =
      taken instanceof Refused ? undefined : {digest: taken.digest, labFiles: labFilesOf(taken)};
    const attempt = [state.attemptAt ?? '', files ? checksumOf(files.digest) : ''] as const;
    const doubt = doubtAboutPush(state, taken);
    attempts.push(doubt === undefined ? attempt : [...attempt, doubt]);
    for (const [lab, inputs] of inputsByLab) inputs.push(files ? labInputsKey(files, lab) : '');
  }
  const codeByLab: Record<string, readonly number[]> = {};
  for (const [lab, inputs] of inputsByLab) codeByLab[lab] = inputs.map(key => inputs.indexOf(key));
  return {attempts, codeByLab};
}

export function statedOf(submission: Submission): Stated {
  const {platformName, submittedAt, submittedAtByLab, isTimeByRoster, attemptAt} = submission;
  const {isMarkedLate, markedFor} = submission;
  const students = studentsOf(submission);
  const timeFrom = submission.isTimeTyped === true ? 'typed' : 'roster';
  return {
    ...definedFields({isMarkedLate, markedFor, platformName}),
    ...students.length === 0 ? {} : {students},
    ...definedFields({submittedAt, submittedAtByLab, isTimeByRoster, attemptAt}),
    ...(isTimeByRoster ?? submittedAtByLab) !== undefined && {timeFrom},
    ...definedFields({platformScores: submission.platformScores}),
  };
}

export function isEarlierAttempt({attempts, path}: Submission): boolean {
  return attempts !== undefined && attempts.at(-1)!.path !== path;
}
