/**
 * Finds the labs that are dated by their own files, but ran on code that came later.
 *
 * A clone has only the newest files, so nobody knows what such a lab earned at its own time.
 * Promises: pure. The lab still counts at that time.
 * Read next: journal/arrivals.ts; commands/items/guess-items.ts, which lists them.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import {cameIn, inputsCameAt} from '../../journal/arrivals';
import {withMoment} from '../../journal/hand-in-times';
import type {HandIn} from '../../journal/hand-ins';
import {labInputsKey} from '../../journal/lab-inputs';
import {daysLate, hoursLate} from '../../model/calendar';
import {deadlineFor} from '../../model/due-day';
import type {Grade, LabGrade} from '../../../grade/model/grade';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import type {Policy} from '../../../grade/model/policy';
import type {ClassGrades} from '../class-grades';

export interface LateInput {
  readonly submission: string;
  readonly lab: number;
}

export function findLateInputs(
  {grades, standingOf, run: {policy}}: ClassGrades,
): readonly LateInput[] {
  if (lateRuleInWords(policy.late).length === 0) return [];
  return grades.flatMap(grade => grade.labs
    .filter(lab => {
      if (grade.awaitingTime?.includes(lab.lab)) return false;
      const changedAt = findLaterChange(lab, standingOf(grade).handIns, policy);
      return changedAt !== undefined && isLaterThanCharged(changedAt, lab.lab, grade, policy);
    })
    .map(({lab}) => ({submission: grade.submission, lab})));
}

/** Returns when the code around a lab last changed, if that was after the lab's own time. */
function findLaterChange(
  {lab, checksum}: LabGrade, handIns: readonly HandIn[], policy: Policy,
): string | undefined {
  const counted = handIns.find(({digest, schema = 0}) =>
    schema >= 8 && checksumOf(digest) === checksum);
  if (counted === undefined) return undefined;
  const inputs = labInputsKey(counted, lab);
  const ofSameCode = handIns.filter(handIn => labInputsKey(handIn, lab) === inputs);
  const arrival = cameIn(lab, ofSameCode);
  const submittedAt = inputsCameAt(lab, ofSameCode);
  if (submittedAt === undefined || submittedAt === arrival.submittedAt) return undefined;
  return withMoment({...arrival, submittedAt}, lab, {policy, own: []}).submittedAt;
}

function isLaterThanCharged(moment: string, lab: number, grade: Grade, policy: Policy): boolean {
  const dueAt = grade.ownDueDates?.find(date => date.lab === lab)?.dueAt ?? policy.labs[lab]?.due;
  if (dueAt === undefined) return false;
  const deadline = deadlineFor(dueAt, policy);
  const charged = grade.late.find(late => late.lab === lab);
  if (charged?.hours !== undefined) return hoursLate(moment, deadline) > charged.hours.late;
  return daysLate(moment, deadline) > (charged?.daysLate ?? 0);
}
