/**
 * A leader adds, promotes and removes servers. No change here has to wait for another.
 *
 * Source: Ongaro's dissertation, §4.1, §4.2.1, §4.2.3 and §6.2.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {copyLog} from './a-played-messages';
import {timeouts, waitForStepDown} from './a-verbs';
import {
  CHECKS_LATEST_VOTERS, DISTURBS_NOBODY, FITS_THE_SERVER, ONLY_TO_VOTERS, PAUSES, VOTES_UNAWARE,
} from './b-because';
import {
  ask, beginChange, beginTransfer, beginWithS1, expectAnswer, expectLeaderAmong, expectLeadingFor,
  expectRefusal, expectTransferAnswer, makeChanges, MOMENT_MS, settle, standInVain, TIMEOUT_NOW,
} from './b-expectations';

const upTo = 'changes';

lab('13b', 'changes', () => {
  section('dissertation §4.1', 'adding and removing', () => {
    scenario('a learner gets the log, but cannot help to commit', {
      points: 0.2, name: 'learner', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');

      cluster.partition(['S1', 'S4']);
      await cluster.submit('S1', 'y = 1');
      await cluster.runFor(MOMENT_MS);

      cluster.heal();
      await settle(cluster, 'S1');
    });

    scenario('a cluster grows to five voters, outlives two of them, and shrinks again', {
      points: 0.25, name: 'grows-and-shrinks', servers: 6, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'add S5', 'add S6', 'promote S5', 'promote S4');

      cluster.switchOff('S2', 'S3');
      await makeChanges(cluster, 'S1', 'remove S2', 'remove S6', 'remove S3');

      cluster.switchOff('S1');
      await expectLeaderAmong(cluster, ['S4', 'S5']);
      await cluster.one('y = 1', {servers: 2});
    });

    scenario('a change that does not fit its server is refused', {
      points: 0.15, name: 'invalid-changes', servers: 5, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');
      for (const change of ['add S2', 'add S4', 'promote S2', 'remove S5'] as const) {
        await expectRefusal(cluster, change, 'invalid', FITS_THE_SERVER);
      }

      // S5 is no learner, and lacks the log too. Either reason is right.
      const answer = await ask(cluster, 'S1', 'promote S5');
      if (answer === 'behind') return;
      const asked = 'promote S5';
      expectAnswer(cluster, {leader: 'S1', asked, answer}, 'invalid', FITS_THE_SERVER);
    });

    scenario('a spare machine is not promoted, even if it has the whole log', {
      points: 0.05, name: 'promote-spare', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await copyLog(cluster, 'S1', {to: ['S4']});

      // A leader need not note the answer of a spare, which it may then take to be behind.
      const asked = 'promote S4';
      const answer = await ask(cluster, 'S1', asked);
      if (answer === 'behind') return;
      expectAnswer(cluster, {leader: 'S1', asked, answer}, 'invalid', FITS_THE_SERVER);
    });

    scenario('a configuration counts before it is committed, for commits and for votes', {
      points: 0.25, name: 'counts-at-once', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');

      // S1 and S2 are a quorum of the three old voters, but not of the four new ones.
      cluster.partition(['S1', 'S2']);
      await beginChange(cluster, 'S1', 'promote S4');
      await cluster.runFor(MOMENT_MS);
      await standInVain(cluster, 'S2', 'S1');

      await cluster.one('y = 1', {servers: 4});
    });

    scenario('a configuration that is overwritten counts no more', {
      points: 0.25, name: 'overwritten', servers: 4, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.isolate('S1');
      await beginChange(cluster, 'S1', 'remove S3');
      await cluster.letLead('S2');
      cluster.heal();
      await settle(cluster, 'S2');

      // Two votes would be enough if S3 were still removed.
      await standInVain(cluster, 'S1', 'S4');
      await cluster.one('y = 1', {servers: 4});
    });

    // After its restart, S1 does not know which of its configurations are committed.
    scenario('a restarted server loses two entries, and returns to the configuration before', {
      points: 0.2, name: 'overwritten-after-restart', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'promote S4');
      cluster.isolate('S1');
      await cluster.submit('S1', 'y = 1');
      await beginChange(cluster, 'S1', 'remove S4');
      await cluster.runFor(MOMENT_MS);
      cluster.crash('S1');
      await cluster.letLead('S2');

      await cluster.restart('S1');
      cluster.heal();
      await settle(cluster, 'S2');

      // Two votes are enough in every configuration that S1 has had, except in the right one.
      await standInVain(cluster, 'S1', 'S3');
      await cluster.one('y = 2', {servers: 4});
    });

    scenario('a promoted learner votes before it has heard of its promotion', {
      points: 0.2, name: 'votes-unaware', servers: 3, voters: 2, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S3');
      cluster.isolate('S3');
      await makeChanges(cluster, 'S1', 'promote S3');

      cluster.switchOff('S1');
      cluster.heal();
      await expectLeaderAmong(cluster, ['S2'], VOTES_UNAWARE);
      await cluster.one('y = 1', {servers: 2});
    });

    scenario('a removed server disturbs nobody, and can be added again', {
      points: 0.25, name: 'removed-is-quiet', servers: 4, upTo,
    }, async ({cluster}) => {
      const term = await beginWithS1(cluster);
      cluster.hold({type: 'AppendEntriesResults', from: 'S4'});
      await settle(cluster, 'S1', cluster.others('S4'));
      await makeChanges(cluster, 'S1', 'remove S4');
      await cluster.runFor(6 * cluster.settings.electionTimeoutMs);
      cluster.expectTerm('S1', term, DISTURBS_NOBODY);

      // The answers that arrive now are from S4's time as a voter.
      await beginChange(cluster, 'S1', 'add S4');
      cluster.hold();
      await cluster.release();
      await settle(cluster, 'S1');
      await makeChanges(cluster, 'S1', 'promote S4');
    });

    scenario('the target of a transfer is a voter, and stays one while the transfer runs', {
      points: 0.2, name: 'target-votes', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');
      await expectTransferAnswer(cluster, {leader: 'S1', target: 'S4'}, 'invalid', ONLY_TO_VOTERS);

      await makeChanges(cluster, 'S1', 'promote S4');
      cluster.hold(TIMEOUT_NOW);
      await beginTransfer(cluster, 'S1', 'S4');
      await expectRefusal(cluster, 'remove S4', 'busy', PAUSES);
    });

    scenario('a leader stays while its new voters answer, and not while only old ones do', {
      points: 0.1, name: 'new-voters-answer', servers: 5, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'add S5', 'promote S4', 'promote S5');

      cluster.partition(['S1', 'S4', 'S5'], ['S2', 'S3']);
      await expectLeadingFor(cluster, 'S1', timeouts(cluster, 3));
      cluster.heal();
      await settle(cluster, 'S1');

      cluster.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
      await waitForStepDown(cluster, 'S1', CHECKS_LATEST_VOTERS);
    });

    // The three pauses cover every phase of a timeout, so a periodic check falls into one of them.
    scenario('a leader stays if a learner that has just answered is promoted, and pauses', {
      points: 0.1, name: 'promoted-pauses', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.switchOff('S3');
      for (const phase of [0, 1 / 3, 2 / 3]) {
        await makeChanges(cluster, 'S1', 'add S4');
        const elapsedMs = cluster.nowMs % cluster.settings.electionTimeoutMs;
        await expectLeadingFor(cluster, 'S1', timeouts(cluster, 2 + phase) - elapsedMs);

        cluster.cutOneWay('S4', 'S1');
        await beginChange(cluster, 'S1', 'promote S4');
        await expectLeadingFor(cluster, 'S1', timeouts(cluster, 0.5));
        cluster.heal();
        await expectLeadingFor(cluster, 'S1', timeouts(cluster, 1));
        await makeChanges(cluster, 'S1', 'remove S4');
      }
    });
  });
});
