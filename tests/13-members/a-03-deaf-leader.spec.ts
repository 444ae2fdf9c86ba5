/**
 * A leader that no quorum answers steps down. A leader that a quorum answers stays.
 *
 * Source: Ongaro's dissertation, §6.2.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import type {Because} from '../../harness/scenario';
import {FRESH_START, KEEPS_LEADING, STEPS_DOWN, TRIAL_SUCCEEDS, VOTERS_COMMIT} from './a-because';
import {copyLog, cutOff, raiseTerm} from './a-played-messages';
import {replaceDeafLeader} from './a-stories';
import {
  commit, expectLeadsFor, listSpares, listVoters, timeouts, waitFor, waitForLeader, waitForStepDown,
} from './a-verbs';

const THREE_OF_FIVE = {servers: 5, voters: 3, upTo: 'check-quorum'} as const;

lab('13a', 'available', () => {
  section('dissertation §6.2', 'a deaf leader', () => {
    scenario('a leader that can send but not hear is replaced', {
      servers: 3, upTo: 'check-quorum', points: 0.3, name: 'deaf-leader', isPlayed: true,
    }, replaceDeafLeader);

    // The leader reaches one follower, which then refuses the trials of the other two:
    //   leader — bridge — second, bridge — third, second — third
    scenario('a leader that only one of four followers can reach is replaced', {
      servers: 5, upTo: 'check-quorum', points: 0.15, name: 'one-bridge',
    }, async ({cluster}) => {
      const old = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const [bridge = '', ...rest] = cluster.others(old);
      const quorum = [bridge, ...rest.slice(0, 2)];
      await cluster.one('before', {servers: 5});

      cluster.partition([old, bridge], quorum);
      await waitForStepDown(cluster, old, STEPS_DOWN);

      await commit(cluster, await waitForLeader(cluster, TRIAL_SUCCEEDS, quorum), VOTERS_COMMIT);
    });

    scenario('the answers of spare machines keep no leader in office', {
      ...THREE_OF_FIVE, points: 0.1, name: 'spare-answers',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const isLeading = (): boolean => cluster.view(leader).state.role === 'leader';

      cutOff(cluster, leader);
      for (let round = 0; round < 8 && isLeading(); round++) {
        await copyLog(cluster, leader, {to: listSpares(cluster)});
        await cluster.runFor(timeouts(cluster, 0.25));
      }

      await waitFor(cluster, () => !isLeading(), {
        what: `step-down of ${leader}, which no voter has answered for two timeouts,`,
        withinMs: timeouts(cluster, 0.25), because: STEPS_DOWN,
      });
    });

    scenario('a leader stays while one of two other voters answers, even with pauses', {
      ...THREE_OF_FIVE, points: 0.25, name: 'bare-quorum',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const [follower = '', gone = ''] = listVoters(cluster, leader);
      const expectLeading = (count: number): Promise<void> => expectLeadsFor(cluster, leader, {
        durationMs: timeouts(cluster, count), because: KEEPS_LEADING,
      });
      cluster.switchOff(gone);
      await expectLeading(3);

      for (let pause = 0; pause < 6; pause++) {
        cluster.cutOneWay(follower, leader);
        await expectLeading(0.75);
        cluster.heal();
        await expectLeading(0.4);
      }
    });

    scenario('a server that leads again gets a whole timeout to hear from a quorum', {
      ...THREE_OF_FIVE, points: 0.2, name: 'leads-again',
    }, async ({cluster}) => {
      cluster.switchOff(...listVoters(cluster, 'S1'));
      const lead = async (count: number, because: Because): Promise<void> => {
        await cluster.appoint('S1', {term: cluster.view('S1').state.currentTerm + 1});
        await expectLeadsFor(cluster, 'S1', {durationMs: timeouts(cluster, count), because});
      };

      for (const pause of [0.1, 0.5, 2.5]) {
        await lead(0.3, KEEPS_LEADING);
        await raiseTerm(cluster, 'S1', cluster.view('S1').state.currentTerm + 1);
        await cluster.runFor(timeouts(cluster, pause));

        await lead(0.95, FRESH_START);
        await waitForStepDown(cluster, 'S1', STEPS_DOWN);
      }
    });
  });
});
