/**
 * Stops a run in which the dates of files could cost points, unless it has `--file-times`.
 *
 * A student can set those dates, and a checkout or a copy changes them.
 * Read next: people/who-is-who.ts; docs/policy.md, "Hand-in times".
 */
import type {Lab} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import type {Submission} from '../grader/intake/submission';
import {hasMoodleName} from '../people/moodle-download';
import {nameList} from '../people/name-list';
import {submissionsWithoutTime} from '../people/who-is-who';
import {lateRuleInWords} from '../points/late-rule';
import {worthOf} from '../points/policy';
import type {Policy} from '../points/policy';

export interface TimeFlags {
  readonly fileTimes?: boolean;
}

/** @param isAlone is true for `grade-one`, which takes no worksheet. @throws WrongUse */
export function refuseFileTimes(
  submissions: readonly Submission[], labs: readonly Lab[], policy: Policy, {isAlone = false} = {},
): void {
  if (lateRuleInWords(policy.late).length === 0) return;
  const graded = labs.filter(lab => worthOf(policy, lab) > 0);
  // Canvas gives no time, but its own mark decides who is late.
  const undated = submissionsWithoutTime(submissions, graded, policy)
    .filter(({isMarkedLate}) => isMarkedLate === undefined);
  if (undated.length === 0) return;
  const names = undated.map(({name}) => name);
  const sources = isAlone ? '--roster (submitted_at) or --metadata' : nameSources(names);
  throw new WrongUse('nothing was graded, because only the dates of their files say when these ' +
    `were handed in: ${nameList(names)}. Give the times with ${sources}. To go by those dates, ` +
    'which copying changes and students can set, add --file-times');
}

function nameSources(names: readonly string[]): string {
  return hasMoodleName(names)
    ? '--moodle, which takes Moodle\'s grading worksheet, or with --roster (submitted_at)'
    : '--roster (submitted_at) or --moodle';
}
