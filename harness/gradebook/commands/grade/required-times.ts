/**
 * Stops `grade-one` if the dates of files could cost points, unless it has `--file-times`.
 *
 * A student can set those dates, and a checkout or a copy changes them. A platform shows the score
 * at once, so `grade-one` has no cell that could wait for a time.
 * Read next: people/who-is-who.ts; docs/policy.md, "Hand-in times".
 */
import type {Lab} from '../../../scenario/labs';
import {WrongUse} from '../../../system/wrong-use';
import type {Submission} from '../../../grade/intake/submission';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {submissionsWithoutTime} from '../../points/policy-notes';

export interface TimeFlags {
  readonly fileTimes?: boolean;
}

/** @throws WrongUse */
export function refuseFileTimes(
  submission: Submission, labs: readonly Lab[], policy: Policy,
): void {
  // Canvas gives no time, but its own mark decides who is late.
  if (lateRuleInWords(policy.late).length === 0 || submission.isMarkedLate !== undefined) return;
  const graded = labs.filter(lab => worthOf(policy, lab) > 0);
  if (submissionsWithoutTime([submission], graded, policy).length === 0) return;
  throw new WrongUse('nothing was graded, because only the dates of their files say when these ' +
    `were handed in: ${submission.name}. Give the times with --roster (submitted_at) or ` +
    '--metadata. To go by those dates, which copying changes and students can set, add ' +
    '--file-times');
}
