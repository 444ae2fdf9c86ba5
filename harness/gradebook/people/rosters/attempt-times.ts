/**
 * When attempts were handed in, by the times in the names that Blackboard and Brightspace write.
 *
 * Those names have no offset, so the course's clock says which moment is meant. The times of pushes
 * are in UTC, and need no clock.
 * Promises: without a course's clock no moment is guessed.
 * Read next: model/course-clock.ts; grade/intake/downloads.ts, which finds the attempts.
 */
import {isPushed} from '../../../grade/intake/submission';
import type {Submission} from '../../../grade/intake/submission';
import type {CourseClock} from '../../model/course-clock';

export function withAttemptTimes(
  submissions: readonly Submission[], clock: CourseClock | undefined,
): Timed {
  const dated = submissions.map(submission => {
    if (isPushed(submission)) return withMoments(submission, pushedAt => pushedAt);
    if (clock === undefined) return submission;
    return withMoments(submission, attemptAt => clock.momentAt(Date.parse(`${attemptAt}Z`)));
  });
  const hasLocalTimes =
    submissions.some(submission => submission.attemptAt !== undefined && !isPushed(submission));
  if (clock === undefined || !hasLocalTimes) return {submissions: dated, notes: []};
  const note = `Times in the names of this download are those of ${clock.name}`;
  return {submissions: dated, notes: [note]};
}

function withMoments(submission: Submission, momentOf: (attemptAt: string) => string): Submission {
  const {attemptAt, attempts} = submission;
  if (attemptAt === undefined) return submission;
  const dated = {...submission, submittedAt: momentOf(attemptAt)};
  if (attempts === undefined) return dated;
  return {
    ...dated,
    attempts: attempts.map(attempt => ({...attempt, submittedAt: momentOf(attempt.attemptAt)})),
  };
}

export interface Timed {
  readonly submissions: readonly Submission[];
  /** Each note is a line about the times, for the instructor. */
  readonly notes: readonly string[];
}
