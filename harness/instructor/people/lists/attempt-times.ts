/**
 * When attempts were handed in, by the times in the names that Blackboard and Brightspace write.
 *
 * Those names have no offset, so the course's clock says which moment is meant.
 * Promises: without a course's clock no moment is guessed.
 * Read next: points/course-clock.ts; ../../grader/intake/downloads.ts, which finds the attempts.
 */
import type {Submission} from '../../grader/intake/submission';
import type {CourseClock} from '../../points/course-clock';

export interface AttemptTimes {
  readonly submissions: readonly Submission[];
  /** Facts about the times that an instructor should know, a line each. */
  readonly notes: readonly string[];
}

export function withAttemptTimes(
  submissions: readonly Submission[], clock: CourseClock | undefined,
): AttemptTimes {
  if (clock === undefined || submissions.every(({attemptAt}) => attemptAt === undefined)) {
    return {submissions, notes: []};
  }
  const momentOf = (attemptAt: string): {readonly submittedAt: string} =>
    ({submittedAt: clock.momentAt(Date.parse(`${attemptAt}Z`))});
  return {
    submissions: submissions.map(submission => {
      const {attemptAt, attempts} = submission;
      return attemptAt === undefined ? submission : {
        ...submission, ...momentOf(attemptAt), ...attempts === undefined ? {} : {
          attempts: attempts.map(one => ({...one, ...momentOf(one.attemptAt)})),
        },
      };
    }),
    notes: [`Times in the names of this download are those of ${clock.name}`],
  };
}
