/**
 * A server that cannot win, or is not needed, starts no new term. One that is needed still does.
 *
 * Source: Ongaro's dissertation, §4.2.3 and §9.6.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {
  ANYBODY_ANSWERS, CANNOT_WIN, COMES_BACK, HAS_LEADER, LEARNS_TERM, MISSES_LEADER, NEEDS_A_TRIAL,
  NO_PROMISE, NO_QUORUM, OUTLASTS_A_NO, RAISES_NO_TERM, TERM_ENDS_TRIAL, TRIAL_IS_OVER,
  TRIAL_SUCCEEDS, VOTERS_COMMIT,
} from './a-because';
import {
  PRE_VOTES, PRE_VOTE_RESULTS, Trials, appendAlone, cutOff, raiseTerm,
} from './a-played-messages';
import type {MemberScene} from './a-played-messages';
import {goOnWithBareQuorum, halfBreakSwitch} from './a-stories';
import {
  commit, listSpares, listVoters, timeouts, waitFor, waitForLeader, withoutNewTerm,
} from './a-verbs';

const THREE = {servers: 3, upTo: 'pre-vote'} as const;
const THREE_OF_FIVE = {servers: 5, voters: 3, upTo: 'pre-vote'} as const;

/** S1 has the better log. Its trials are held back at first, so that S2 is sure to try too. */
async function expectOnlyS1Stands({cluster}: MemberScene): Promise<void> {
  for (const server of ['S1', 'S2']) await raiseTerm(cluster, server, 3);
  await withoutNewTerm(cluster, CANNOT_WIN, async pass => {
    cluster.hold({...PRE_VOTES, from: 'S1'});
    cluster.heal();
    await pass(timeouts(cluster, 4));
  });

  cluster.hold();
  await waitForLeader(cluster, TRIAL_SUCCEEDS, ['S1', 'S2']);
}

/** S1 is in term 3 and asks about term 4. The test plays the other voters. */
async function waitForTrialOfS1(scene: MemberScene): Promise<Trials> {
  const {cluster} = scene;
  const trials = new Trials(scene);
  cluster.switchOff(...listVoters(cluster, 'S1'));
  await raiseTerm(cluster, 'S1', 3);
  await trials.waitForNext('S1', TRIAL_SUCCEEDS);
  return trials;
}

lab('13a', 'available', () => {
  section('dissertation §9.6', 'a trial first', () => {
    scenario('a crashed leader is replaced after a trial', {
      ...THREE_OF_FIVE, points: 0.15, name: 'trial-succeeds',
    }, scene => goOnWithBareQuorum(scene, TRIAL_SUCCEEDS));

    scenario('Cloudflare\'s half-broken switch causes no election', {
      ...THREE, points: 0.2, name: 'half-broken-switch',
    }, halfBreakSwitch);

    scenario('a server that returns from a partition does not depose the leader', {
      ...THREE, points: 0.1, name: 'returning-server',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const [away = ''] = cluster.others(leader);
      await cluster.one('before', {servers: 3});

      await withoutNewTerm(cluster, NO_QUORUM, async pass => {
        cluster.isolate(away);
        await pass(timeouts(cluster, 5));
      });

      // Its trials reach everybody before the first heartbeat reaches it.
      await withoutNewTerm(cluster, HAS_LEADER, async pass => {
        cluster.hold({to: away, type: 'AppendEntries'});
        cluster.heal();
        await pass(timeouts(cluster, 3));
        cluster.hold();
        await pass(timeouts(cluster, 1));
      });
      await cluster.one('after', {servers: 3});
    });

    scenario('a voter says no for one election timeout after a heartbeat, and then yes', {
      ...THREE, points: 0.1, name: 'misses-leader',
    }, async scene => {
      const {cluster} = scene;
      const trials = new Trials(scene);
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const [voter = '', sender = ''] = cluster.others(leader);
      await cluster.runFor(timeouts(cluster, 2));
      cluster.switchOff(leader, sender);
      await cluster.runFor(5);

      await cluster.runFor(cluster.heardLeaderAtMs(voter) + timeouts(cluster, 0.9) - cluster.nowMs);
      await trials.expectAnswer({voter, sender}, 'no', HAS_LEADER);

      await cluster.runFor(timeouts(cluster, 0.2));
      await trials.expectAnswer({voter, sender}, 'yes', MISSES_LEADER);
    });

    scenario('an answer to a trial changes nothing, and even a spare machine gives one', {
      ...THREE_OF_FIVE, points: 0.1, name: 'no-promise',
    }, async scene => {
      const {cluster} = scene;
      const trials = new Trials(scene);
      cluster.switchOff(...listVoters(cluster, 'S1'));
      await raiseTerm(cluster, 'S1', 3);
      await trials.waitForNext('S1', TRIAL_SUCCEEDS);
      await trials.expectAnswer({voter: 'S4', sender: 'S2'}, 'yes', ANYBODY_ANSWERS);
      await trials.expectAnswer({voter: 'S1', sender: 'S2', nextTerm: 3}, 'no', CANNOT_WIN);

      const requestsBefore = trials.countRequests('S1');
      for (const sender of ['S2', 'S3', 'S2', 'S3', 'S2', 'S3']) {
        await trials.expectAnswer({voter: 'S1', sender}, 'yes', NO_PROMISE);
        cluster.expectTerm('S1', 3, NO_PROMISE);
        await cluster.runFor(timeouts(cluster, 0.4));
      }
      await waitFor(cluster, () => trials.countRequests('S1') > requestsBefore, {
        what: 'trial of S1, which has answered others for two timeouts,',
        withinMs: timeouts(cluster, 0.4), because: NO_PROMISE,
      });
    });

    scenario('a server with a shorter log starts no term, and helps the other one win', {
      ...THREE_OF_FIVE, points: 0.075, name: 'shorter-log',
    }, async scene => {
      const {cluster} = scene;
      cluster.switchOff('S3');
      await cluster.appoint('S1', {term: 2});
      await cluster.one('on both', {servers: 2});
      cutOff(cluster, 'S1');
      await cluster.submit('S1', 'only on S1');

      await expectOnlyS1Stands(scene);
    });

    scenario('a server with a longer but older log starts no term, and helps the other one win', {
      ...THREE_OF_FIVE, points: 0.075, name: 'older-log',
    }, async scene => {
      const {cluster} = scene;
      cluster.switchOff('S3');
      cutOff(cluster, 'S1');
      await appendAlone(cluster, 'S2', {term: 1, count: 5});
      await appendAlone(cluster, 'S1', {term: 2, count: 1});

      await expectOnlyS1Stands(scene);
    });

    scenario('a yes that arrives after the leader is back starts no election', {
      ...THREE, points: 0.1, name: 'late-yes',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      await cluster.one('before', {servers: 3});

      await withoutNewTerm(cluster, NO_QUORUM, async pass => {
        cluster.hold(PRE_VOTE_RESULTS);
        cluster.isolate(leader);
        await pass(timeouts(cluster, 2.5));
        cluster.heal();
        await pass(2 * cluster.settings.heartbeatIntervalMs);
      });

      await withoutNewTerm(cluster, TRIAL_IS_OVER, () => cluster.release());
    });

    scenario('a trial counts no old yes, no yes twice and no yes of a spare machine', {
      servers: 7, voters: 5, upTo: 'pre-vote', points: 0.15, name: 'false-yes',
    }, async scene => {
      const {cluster} = scene;
      const trials = new Trials(scene);
      cluster.switchOff(...listVoters(cluster, 'S1'));
      await raiseTerm(cluster, 'S1', 3);

      await withoutNewTerm(cluster, NO_QUORUM, async pass => {
        await trials.waitForNext('S1', TRIAL_SUCCEEDS);
        await trials.sayYes('S1', ['S2', 'S2', ...listSpares(cluster)], 4);
        await trials.sayYes('S1', ['S3'], 3);
        await pass(timeouts(cluster, 2.1));
        await trials.waitForNext('S1', TRIAL_SUCCEEDS);
        await trials.sayYes('S1', ['S4'], 4);
      });

      await trials.sayYes('S1', ['S5'], 4);
      cluster.expectTerm('S1', 4, TRIAL_SUCCEEDS);
    });

    scenario('the server with the best log wins, although it is in an old term', {
      ...THREE_OF_FIVE, points: 0.1, name: 'old-term',
    }, async ({cluster}) => {
      cluster.switchOff('S3');
      cutOff(cluster, 'S1');
      await appendAlone(cluster, 'S1', {term: 1, count: 1});
      await raiseTerm(cluster, 'S1', 2);
      await raiseTerm(cluster, 'S2', 40);

      cluster.heal();
      const leader = await waitForLeader(cluster, LEARNS_TERM, ['S1', 'S2']);

      await commit(cluster, leader, VOTERS_COMMIT);
    });

    scenario('the server with the best log wins, although the other voter is in an old term', {
      ...THREE_OF_FIVE, points: 0.05, name: 'newer-term',
    }, async ({cluster}) => {
      cluster.switchOff('S3');
      cutOff(cluster, 'S1');
      await appendAlone(cluster, 'S1', {term: 1, count: 1});
      await raiseTerm(cluster, 'S1', 40);

      // S2 would learn the term from the answers to its own trials.
      cluster.hold({...PRE_VOTES, from: 'S2'});
      cluster.heal();

      await waitForLeader(cluster, TRIAL_SUCCEEDS, ['S1', 'S2']);
    });

    scenario('a server with a later term and an old log gets back in', {
      ...THREE_OF_FIVE, points: 0.1, name: 'later-term',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const [away = ''] = listVoters(cluster, leader);
      cutOff(cluster, away);
      await commit(cluster, leader, VOTERS_COMMIT);
      await raiseTerm(cluster, away, 40);

      cluster.heal();
      await waitForLeader(cluster, COMES_BACK);

      await cluster.one('all are back', {servers: 3});
    });

    scenario('a trial of a server in a much later term raises nobody\'s term', {
      ...THREE, points: 0.05, name: 'trial-from-later-term',
    }, async scene => {
      const {cluster} = scene;
      const trials = new Trials(scene);
      const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
      const [follower = '', sender = ''] = cluster.others(leader);
      await cluster.one('before', {servers: 3});
      cluster.switchOff(sender);

      for (const voter of [follower, leader]) {
        await withoutNewTerm(cluster, RAISES_NO_TERM,
          () => trials.ask({voter, sender, nextTerm: 40}));
      }
    });

    scenario('a trial goes on after a refusal that brings no later term', {
      ...THREE_OF_FIVE, points: 0.05, name: 'yes-after-no',
    }, async scene => {
      const trials = await waitForTrialOfS1(scene);

      await trials.sayNo('S1', 'S2', {term: 3, nextTerm: 4});
      await trials.sayYes('S1', ['S3'], 4);

      scene.cluster.expectTerm('S1', 4, OUTLASTS_A_NO);
    });

    scenario('a yes starts no election after a refusal has brought a later term', {
      ...THREE_OF_FIVE, points: 0.05, name: 'yes-after-later-term',
    }, async scene => {
      const {cluster} = scene;
      const trials = await waitForTrialOfS1(scene);

      await trials.sayNo('S1', 'S2', {term: 9, nextTerm: 4});
      cluster.expectTerm('S1', 9, LEARNS_TERM);

      await withoutNewTerm(cluster, TERM_ENDS_TRIAL, () => trials.sayYes('S1', ['S3'], 4));
    });

    scenario('a yes to a trial from before a restart starts no election', {
      ...THREE_OF_FIVE, points: 0.05, name: 'yes-after-restart',
    }, async scene => {
      const {cluster} = scene;
      const trials = await waitForTrialOfS1(scene);

      cluster.crash('S1');
      await cluster.restart('S1');

      const nextTerm = cluster.view('S1').state.currentTerm + 1;
      await withoutNewTerm(cluster, NEEDS_A_TRIAL,
        () => trials.sayYes('S1', ['S2', 'S3'], nextTerm));
    });
  });
});
