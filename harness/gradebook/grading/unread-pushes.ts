/**
 * Describes the pushes that might have counted, but are unreadable or have an estimated time.
 *
 * Read next: push-history.ts, which leaves unreadable pushes out.
 */
import fs from 'node:fs';
import path from 'node:path';
import {NoCode} from '../../runner/submission/intake/refused';
import {estimateMarkOf} from '../../grade/intake/platforms/pushes';
import {isPushed, Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Submission, Taken} from '../../grade/intake/submission';
import {dueDatesIn} from '../../grade/model/policy';
import type {AloneOptions} from '../points/grade-alone';
import {asOfAttempt, isBeforeDueDates} from './push-history';

/** A push does not matter if a readable one has replaced it before all due dates. */
export async function describeUnreadPushes(
  repository: Submission, {labs, policy}: Pick<AloneOptions, 'labs' | 'policy'>,
): Promise<readonly string[]> {
  if (!isPushed(repository)) return [];
  const dueDates = labs.flatMap(({number}) => dueDatesIn(policy, number));
  const remarks: string[] = [];
  const pushes = repository.attempts?.map(attempt => asOfAttempt(repository, attempt));
  for (const push of pushes?.toReversed() ?? [repository]) {
    const taken = await takenOrRefused(push);
    if (!(taken instanceof Refused) && isBeforeDueDates(push.attemptAt!, dueDates, policy)) break;
    const doubt = doubtAboutPush(push, taken);
    if (doubt !== undefined) remarks.unshift(doubt);
  }
  return remarks;
}

/** The text never names the repository, because it outlives a forgotten member of the group. */
export function doubtAboutPush(push: Submission, taken: Taken | Refused): string | undefined {
  if (!isPushed(push)) return undefined;
  if (!(taken instanceof Refused)) {
    if (!hasEstimatedTime(push)) return undefined;
    return `the push of ${push.attemptAt} may have been earlier, because GitHub did not list it ` +
      '(that is the time of the last push to any branch)';
  }
  // A repository with no other push is reported as refused.
  if (push.attempts === undefined) return undefined;
  if (taken instanceof NoCode && push.path !== push.attempts.at(-1)!.path) return undefined;
  const reason = taken.message.replaceAll(path.basename(push.path), 'its archive');
  return `the push of ${push.attemptAt} cannot be read (${reason}), so it was not graded`;
}

/** A roster's time replaces the estimate. */
function hasEstimatedTime(push: Submission): boolean {
  const {path: archive, attemptAt, submittedAt = attemptAt} = push;
  return submittedAt === attemptAt && fs.existsSync(estimateMarkOf(archive));
}
