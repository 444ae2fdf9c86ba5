/**
 * Chooses the few suspects that graded feedback names under one failure.
 *
 * Promises: each of them is in that failure's own ranking. The feedback does not show the direct
 * tests, so those can only change the order.
 * Read next: ranking.ts; grade/engine/direct-suspects.ts.
 */
import {GRADED_SUSPECTS_MAX} from '../../../scenario/diagnosis';
import {withHelpers} from './evidence';
import {isTestOf} from './function-under-test';
import type {SourceFunction} from './functions';
import type {Inquiry} from './inquiry';
import type {Ranking} from './ranking';

/**
 * The list is empty if the evidence is weak: no suspect fails its direct test, and the ranking has
 * no leader or too many. A test cannot tell a function from its helpers, so the first suspect's
 * helpers fill the places that are left.
 *
 * @param listed the full list, as a test run at home has it.
 */
export function shortenList(
  listed: readonly SourceFunction[], {suspects, leaders}: Ranking,
  inquiry: Pick<Inquiry, 'otherFailures' | 'isOfLab' | 'isHelper'>,
): readonly SourceFunction[] {
  const own = listed.filter(known => suspects.includes(known));
  const helpersOf = (caller: SourceFunction): readonly SourceFunction[] => {
    const called = withHelpers([caller]);
    return suspects.filter(known => called.has(known) && inquiry.isHelper(known));
  };
  const shorten = (ordered: readonly SourceFunction[]): readonly SourceFunction[] =>
    [...new Set([...ordered, ...ordered.slice(0, 1).flatMap(helpersOf)])]
      .slice(0, GRADED_SUSPECTS_MAX);
  const blamed = own.find(known => inquiry.otherFailures.some(test => isTestOf(known, test)));
  if (blamed !== undefined) {
    // A known mistake in this lab explains why an earlier lab's function seems to misbehave.
    const ofLab = own.filter(known => inquiry.isOfLab(known));
    const helpers = helpersOf(blamed);
    const likelier = own.slice(0, own.indexOf(blamed)).find(known => helpers.includes(known));
    return shorten([likelier ?? blamed, blamed, ...ofLab]);
  }
  const isClear = leaders.length > 0 && leaders.length <= GRADED_SUSPECTS_MAX;
  return isClear ? shorten(own) : [];
}
