/**
 * Warns of two ways in which a date on Gradescope can cost points unnoticed.
 *
 * A late submission replaces a punctual one there, and Gradescope may show another due date than
 * the policy's.
 * Promises: pure. A notice follows from dates alone, so it gives away no hidden score.
 * Read next: metadata.ts; ../../../commands/grade/grade-one-setup.ts.
 */
import {hoursLate} from '../../../model/calendar';
import {deadlineFor, lastMomentMs} from '../../../model/due-day';
import {courseMoment} from '../../../model/lateness';
import type {Policy} from '../../../../grade/model/policy';
import {labsInWords} from '../../remarks';
import type {SubmissionFacts} from './metadata';

const MINUTE_MS = 60_000;

export interface LabDate {
  readonly lab: number;
  /** The date that counts for this student, with any extension. */
  readonly dueAt: string;
}

export interface DateNotices {
  readonly forLog: readonly string[];
  readonly forStudent: readonly string[];
}

interface DateConflict {
  readonly labs: string;
  readonly onGradescope: string;
  readonly inPolicy: string;
}

export function listDateNotices(
  facts: SubmissionFacts, dates: readonly LabDate[], policy: Policy,
): DateNotices {
  const lateLabs = dates.filter(date => isLate(facts.submittedAt, date, policy));
  return {
    forLog: findConflicts(facts, dates, policy).map(conflictForLog),
    forStudent: [
      ...describeLateTry(facts, lateLabs, policy),
      ...findConflicts(facts, lateLabs, policy).map(conflictForStudent),
    ],
  };
}

function isLate(submittedAt: string | undefined, {dueAt}: LabDate, policy: Policy): boolean {
  return submittedAt !== undefined && hoursLate(submittedAt, deadlineFor(dueAt, policy)) > 0;
}

function describeLateTry(
  {earlierTimes = []}: SubmissionFacts, lateLabs: readonly LabDate[], policy: Policy,
): readonly string[] {
  const punctual = earlierTimes.findLast(time =>
    lateLabs.some(date => !isLate(time, date, policy)));
  if (punctual === undefined) return [];
  const dates = lateLabs.filter(date => !isLate(punctual, date, policy));
  const labs = labsInWords(dates.map(({lab}) => lab));
  const time = courseMoment(punctual, {timeZone: policy.timeZone, dueAt: dates[0]!.dueAt});
  return [[
    `This submission is late for ${labs}. Your submission of ${time} was on time.`,
    'Gradescope counts only your active submission, even if another one has more points.',
    'To go back, open "Submission History" and click "Activate" beside the earlier one.',
    'If Gradescope no longer lets you, ask your instructor.',
  ].join('\n')];
}

function findConflicts(
  {dueAt, ownDate}: SubmissionFacts, dates: readonly LabDate[], policy: Policy,
): readonly DateConflict[] {
  const classDueAt = ownDate === undefined ? dueAt : ownDate.assignmentDueAt;
  if (dueAt === undefined || classDueAt === undefined) return [];
  const lastMinute = (date: string): number => Math.floor(lastMomentMs(date, policy) / MINUTE_MS);
  // A lab without a date in the policy has got the student's date from Gradescope by now.
  const agreeing = [classDueAt, dueAt].map(lastMinute);
  const labsByDate = Map.groupBy(dates.map(({lab}) => lab), lab => policy.labs[lab]?.due ?? dueAt);
  return [...labsByDate].filter(([due]) => !agreeing.includes(lastMinute(due)))
    .map(([due, labs]) => {
      const clock = {timeZone: policy.timeZone, dueAt: due};
      return {
        labs: labsInWords(labs),
        onGradescope: courseMoment(classDueAt, clock),
        inPolicy: courseMoment(due, clock),
      };
    });
}

function conflictForLog({labs, onGradescope, inPolicy}: DateConflict): string {
  return `Gradescope's due date is ${onGradescope}, but the policy's for ${labs} is ` +
    `${inPolicy}. The policy's date counts. To move it, change the policy and upload a new zip.`;
}

function conflictForStudent({labs, onGradescope, inPolicy}: DateConflict): string {
  return [
    `Gradescope's due date for the class is ${onGradescope}.`,
    `The course's own due date for ${labs} is ${inPolicy}.`,
    'The course\'s date counts, or your extension if you have one.',
    'If you were told otherwise, ask your instructor.',
  ].join('\n');
}
