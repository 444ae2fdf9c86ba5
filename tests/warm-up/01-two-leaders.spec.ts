/**
 * The warm-up, step 1: two servers want to lead, and exactly one of them may.
 *
 * Read next: 02-lost-message.spec.ts.
 */
import {scenario} from '../../harness/protocols/warm-up';
import {lab, section} from '../../harness/scenario';
import {ORDERS, SLOW, orderOf} from './network';

const options = {points: 0, conditions: SLOW, cases: ORDERS.length};

lab('warm-up', 'warm-up', () => {
  section('step 1', 'two candidates', () => {
    scenario('exactly one candidate wins', {
      ...options, name: 'two-leaders', isPlayed: true,
    }, async ({election, seed}) => {
      const [first, , second] = orderOf(seed);
      await election.campaign(first);
      await election.runFor(10);
      await election.campaign(second);

      await election.expectOneLeader();
    });

    scenario('exactly one wins if the candidates cannot reach each other', {
      ...options, name: 'cut-link',
    }, async ({election, seed}) => {
      const [first, voter, second] = orderOf(seed);
      election.partition([first, voter], [voter, second]);
      await election.campaign(first);
      await election.runFor(10);
      await election.campaign(second);

      await election.expectOneLeader();
    });

    scenario('a late candidate does not become a second leader', {
      ...options, name: 'late-candidate',
    }, async ({election, seed}) => {
      const [first, , late] = orderOf(seed);
      election.isolate(late);
      await election.campaign(first);
      await election.expectOneLeader();

      election.partition(election.others(first));
      await election.campaign(late);
      await election.runFor(2_000);

      election.heal();
      await election.expectOneLeader();
    });
  });
});
