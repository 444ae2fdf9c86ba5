/**
 * Chooses the pushes to a repository that need grading, both for a class and for one student.
 *
 * Promises: grading any further push would not change the total, whatever the student's deadline.
 * Read next: grade/intake/platforms/pushes.ts; grade/model/lab-files.ts, which says what a lab's
 * files are.
 */
import {allLabs} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {isPushed, Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Attempt, Submission} from '../../grade/intake/submission';
import {labInputsKey} from '../journal/lab-inputs';
import {daysLate} from '../model/calendar';
import {deadlineFor} from '../model/due-day';
import type {SubmissionFound} from '../../grade/model/found';
import {labFilesOf} from '../../grade/model/lab-files';
import {isOfOtherLabs} from '../model/other-labs';
import {dueDatesIn} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import type {LabHandIn} from '../points/settle';
import {chargesTypeErrors} from '../points/type-penalty';

export interface Push {
  /** The repository as this push left it. */
  readonly submission: Submission;
  /** ISO 8601. */
  readonly pushedAt: string;
  /** The digest of all its files. */
  readonly digest: string;
  readonly labFiles: SubmissionFound['labFiles'];
  readonly isOfOtherLabs?: boolean;
}

/** Returns the pushes that can be read, the oldest first. Other submissions have none. */
export async function readPushes(
  repository: Submission, labs: readonly Lab[] = allLabs(),
): Promise<readonly Push[]> {
  if (!isPushed(repository)) return [];
  const pushes: Push[] = [];
  const states = repository.attempts?.map(attempt => asOfAttempt(repository, attempt));
  for (const submission of states ?? [repository]) {
    const taken = await takenOrRefused(submission);
    if (taken instanceof Refused) continue;
    pushes.push({
      submission, pushedAt: submission.attemptAt!, digest: taken.digest,
      labFiles: labFilesOf(taken),
      isOfOtherLabs: isOfOtherLabs([...taken.texts.keys()], labs.map(({number}) => number)),
    });
  }
  return pushes;
}

/** Returns a submission as one attempt left it. A roster's times are those of the last attempt. */
export function asOfAttempt(submission: Submission, attempt: Attempt): Submission {
  if (attempt.path === submission.path) return submission;
  if (attempt.submittedAt === undefined) return {...submission, ...attempt};
  const {submittedAtByLab: _ofLastAttempt, ...undated} = submission;
  return {...undated, ...attempt};
}

/**
 * Lists the last push before all due dates of a lab, and each later one that may earn other points
 * than the push before it. The oldest is first. A withdrawn push replaces no earlier one.
 */
export function pushesToGrade(
  pushes: readonly Push[], lab: number, policy: Policy, isWithdrawn?: (push: Push) => boolean,
): readonly Push[] {
  const dueDates = dueDatesIn(policy, lab);
  const inOrder = pushes.toSorted((a, b) =>
    Date.parse(pushTime(a, lab)) - Date.parse(pushTime(b, lab)));
  const inTime = inOrder.filter(push =>
    isBeforeDueDates(pushTime(push, lab), dueDates, policy) && isWithdrawn?.(push) !== true);
  const counting = findCounting(inTime);
  const candidates = counting === undefined ? inOrder : inOrder.slice(inOrder.indexOf(counting));
  // A type error may be in any file.
  if (chargesTypeErrors(policy)) return candidates;
  const keys = candidates.map(push => labInputsKey(push, lab));
  return candidates.filter((_, n) => keys[n] !== keys[n - 1]);
}

/** @param punctual the oldest first. A push without the labs' files replaces none that has some. */
export function findCounting(punctual: readonly Push[]): Push | undefined {
  return punctual.findLast(push => !push.isOfOtherLabs) ?? punctual.at(-1);
}

/** Returns undefined if the grader has no result for this lab. */
export function pushedHandIn(
  push: Push, {labs, typeErrors, files}: SubmissionFound, lab: number,
): LabHandIn | undefined {
  const found = labs.find(graded => graded.lab === lab);
  const dated = {files: push.labFiles[lab]!.digest, writtenAt: undefined};
  return found && {
    found, grading: {files}, submittedAt: pushTime(push, lab), dated, typeErrors,
    ...push.isOfOtherLabs && {isOfOtherLabs: true},
  };
}

export function pushTime({submission, pushedAt}: Push, lab: number): string {
  return submission.submittedAtByLab?.[lab] ?? submission.submittedAt ?? pushedAt;
}

/** The grace period counts as before. */
export function isBeforeDueDates(
  submittedAt: string, dueDates: readonly string[], policy: Policy,
): boolean {
  return dueDates.every(dueAt => daysLate(submittedAt, deadlineFor(dueAt, policy)) === 0);
}
