/**
 * Describes the pushes that might have counted, but whose files are lost or rejected.
 *
 * Read next: push-history.ts, which leaves such pushes out.
 */
import {NoCode} from '../../submission/intake/refused';
import type {AloneOptions} from '../points/grade-alone';
import {dueDatesIn} from '../points/policy';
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
  for (const attempt of repository.attempts?.toReversed() ?? []) {
    const taken = await takenOrRefused(asOfAttempt(repository, attempt));
    if (!(taken instanceof Refused)) {
      if (isBeforeDueDates(attempt.attemptAt, dueDates, policy)) break;
    } else if (!(taken instanceof NoCode) || attempt.path === repository.path) {
      remarks.unshift(`the push of ${attempt.attemptAt} cannot be read (${taken.message}), so ` +
        'it was not graded');
    }
  }
  return remarks;
}
