/**
 * The warm-up, step 2: the network loses messages for a while, and the election still ends.
 *
 * Read next: labs/warm-up/README.md.
 */
import {scenario} from '../../harness/protocols/warm-up';
import {lab, section} from '../../harness/scenario';
import {ORDERS, SLOW, orderOf} from './network';

const options = {points: 0, conditions: SLOW, cases: ORDERS.length};

/** Later cases lose messages for longer, so one more try is not enough. */
function outageMs(seed: number): number {
  return 50 + 100 * ORDERS.findIndex(order => order === orderOf(seed));
}

lab('warm-up', 'warm-up', () => {
  section('step 2', 'lost messages', () => {
    scenario('a candidate wins although its first requests are lost', {
      ...options, name: 'lost-request',
    }, async ({election, seed}) => {
      const [candidate] = orderOf(seed);
      election.isolate(candidate);
      await election.campaign(candidate);
      await election.runFor(outageMs(seed));

      election.heal();
      await election.expectOneLeader();
    });

    scenario('a candidate wins although the first votes are lost', {
      ...options, name: 'lost-vote',
    }, async ({election, seed}) => {
      const [candidate, ...voters] = orderOf(seed);
      for (const voter of voters) election.cutOneWay(voter, candidate);
      await election.campaign(candidate);
      await election.runFor(outageMs(seed));

      election.heal();
      await election.expectOneLeader();
    });
  });
});
