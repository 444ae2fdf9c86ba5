/**
 * Chooses the few suspects that graded feedback names under one failure.
 *
 * Promises: each of them is in that failure's own ranking. The feedback does not show the direct
 * tests, so those can only change the order.
 * Read next: ranking.ts; instructor/grader/engine/direct-suspects.ts.
 */
import {GRADED_SUSPECTS_MAX} from '../../scenario/diagnosis';
import {isTestOf} from './function-under-test';
import type {SourceFunction} from './functions';
import type {Inquiry} from './inquiry';
import type {Ranking} from './ranking';

/**
 * The list is empty if the evidence is weak: no suspect fails its direct test, and the ranking has
 * no leader or too many.
 *
 * @param listed the full list, as a test run at home has it.
 */
export function shortenList(
  listed: readonly SourceFunction[], {suspects, leaders}: Ranking,
  inquiry: Pick<Inquiry, 'otherFailures' | 'isOfLab'>,
): readonly SourceFunction[] {
  const own = listed.filter(known => suspects.includes(known));
  const blamed = own.find(known => inquiry.otherFailures.some(test => isTestOf(known, test)));
  if (blamed !== undefined) {
    // A known mistake in this lab explains why an earlier lab's function seems to misbehave.
    const ofLab = own.filter(({file}) => inquiry.isOfLab(file));
    return [...new Set([blamed, ...ofLab])].slice(0, GRADED_SUSPECTS_MAX);
  }
  const isClear = leaders.length > 0 && leaders.length <= GRADED_SUSPECTS_MAX;
  return isClear ? own.slice(0, GRADED_SUSPECTS_MAX) : [];
}
