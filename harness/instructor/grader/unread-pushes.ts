/**
 * Describes the pushes that might have counted, but are unreadable or have an estimated time.
 *
 * Read next: push-history.ts, which leaves unreadable pushes out.
 */
import fs from 'node:fs';
import {NoCode} from '../../submission/intake/refused';
import type {AloneOptions} from '../points/grade-alone';
import {dueDatesIn} from '../points/policy';
import {estimateMarkOf} from './intake/platforms/pushes';
import {isPushed, Refused, takenOrRefused} from './intake/submission';
import type {Submission} from './intake/submission';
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
    if (!(taken instanceof Refused)) {
      if (isBeforeDueDates(push.attemptAt!, dueDates, policy)) break;
      if (!hasEstimatedTime(push)) continue;
      remarks.unshift(`the push of ${push.attemptAt} may have been earlier, because GitHub did ` +
        'not list it (that is the time of the last push to any branch)');
    } else if (!(taken instanceof NoCode) || push === repository) {
      // A repository with no other push is reported as refused.
      if (pushes === undefined) break;
      remarks.unshift(`the push of ${push.attemptAt} cannot be read (${taken.message}), so ` +
        'it was not graded');
    }
  }
  return remarks;
}

/** A roster's time replaces the estimate. */
function hasEstimatedTime(push: Submission): boolean {
  const {path: archive, attemptAt, submittedAt = attemptAt} = push;
  return submittedAt === attemptAt && fs.existsSync(estimateMarkOf(archive));
}
