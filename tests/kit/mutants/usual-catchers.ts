/**
 * Chooses the scenarios that each mutant meets without FULL_SIZE=1.
 *
 * Promises: a mutant meets its first catcher, and every scenario that some mutant names is chosen
 * for one. FULL_SIZE=1 runs the other catchers too.
 * Read next: mutants.long.spec.ts.
 */
import type {Mutant} from './mutant';

/** docs/rules.md quotes the failures of these later catchers. Each is 'lab mutant scenario'. */
const QUOTED_CATCHES: readonly string[] = [
  '0 X-from-the-end way-2',
  '1 L-lends-array array-out',
  '2 draws-duplication-late from-then-on',
  '2 cut-off-toggles random-network',
  '2 one-message-for-all random-network',
  '2 cut-takes-what-has-arrived random-network',
  '2 delays-up-to-max delay-range',
  '5 never-leads winner',
  '5 leader-new-term winner',
  '5 adopts-term-with-vote timer-11',
  '5 E18-votes-for-earlier-terms every-election',
  '5 E25-earlier-leader-accepted returning-leader',
  '6 old-timer-runs-on calm',
  '6 old-timer-runs-on restart',
  '6 E27-fixed-timeout drawn-anew',
  '6 tells-once never-silent',
  '7 b-S8-accepts-older an-older-snapshot-that-arrives-behind-a',
  '7 b-answers-its-own-boundary an-older-snapshot-that-arrives-behind-a',
  '7 b-applied-is-not-enough a-follower-that-was-cut-off-for-long-is',
  '7 c-K24-one-id-for-all own-ids',
  '7 c-K14-forgets-the-leader speed',
  '7 a-syncs-before-appending alone',
  '7 a-syncs-four-times crash-over-vote',
  '7 b-snapshot-not-restored a-server-begins-behind-its-snapshot',
  '9 P-writes-nothing new-number',
];

export function chooseUsualCatchers(
  mutants: readonly Mutant[],
): ReadonlyMap<Mutant, readonly string[]> {
  const covered = new Set(mutants.map(({lab, caughtBy}) => `${lab} ${caughtBy[0]}`));
  return new Map(mutants.map(mutant => {
    const {lab, id, caughtBy} = mutant;
    const chosen = caughtBy.filter((name, n) => n === 0 || !covered.has(`${lab} ${name}`) ||
      QUOTED_CATCHES.includes(`${lab} ${id} ${name}`));
    for (const name of chosen) covered.add(`${lab} ${name}`);
    return [mutant, chosen];
  }));
}
