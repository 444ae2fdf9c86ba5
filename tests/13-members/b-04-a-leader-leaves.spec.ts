/**
 * A server that is no voter leads or stands only while the cluster may still need it.
 *
 * Source: Ongaro's dissertation, §4.2.2 and §6.2.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {copyLog} from './a-played-messages';
import {timeouts, waitForStepDown} from './a-verbs';
import {
  LEADS_UNTIL_COMMITTED, LEAVES, LEAVES_UNCOUNTED, STAYS_OUT, STILL_STANDS,
} from './b-because';
import {
  beginChange, beginWithS1, expectLeaderAmong, expectLeadingFor, expectRemovalCommitted, handOver,
  loseHeld, makeChanges, MOMENT_MS, settle, termOf,
} from './b-expectations';

lab('13b', 'changes', () => {
  section('dissertation §4.2.2', 'a leader leaves', () => {
    scenario('a leader that removes itself leads until that is committed, and no longer', {
      points: 0.4, name: 'leader-leaves', servers: 3, cases: 2,
    }, async ({cluster, seed}) => {
      await beginWithS1(cluster);
      // In the second case, the removal is committed but never applied.
      if (seed === 2) await cluster.limitService('S1', cluster.view('S1').state.lastApplied);
      // S1 no longer counts itself, so it needs both S2 and S3.
      cluster.hold({type: 'AppendEntries', to: 'S3'});
      await beginChange(cluster, 'S1', 'remove S1');
      await cluster.runFor(MOMENT_MS);
      cluster.expectRole('S1', 'leader', LEADS_UNTIL_COMMITTED);

      cluster.hold();
      await cluster.release();
      await expectRemovalCommitted(cluster, 'S1');
      cluster.expectRole('S1', 'follower', LEAVES);

      await expectLeaderAmong(cluster, ['S2', 'S3']);
      await cluster.one('y = 1', {servers: 2});
    });

    scenario('a learner, a spare machine and a leader that has left do not stand', {
      points: 0.3, name: 'stays-out', servers: 5, voters: 3, isPlayed: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');
      for (const server of ['S4', 'S5']) {
        const term = termOf(cluster, server);
        await cluster.startElection(server);
        cluster.expectTerm(server, term, STAYS_OUT);
      }

      const term = termOf(cluster, 'S1');
      await beginChange(cluster, 'S1', 'remove S1');
      await expectRemovalCommitted(cluster, 'S1');
      await cluster.startElection('S1');
      cluster.expectTerm('S1', term, STAYS_OUT);
    });

    // S2 and S3 still count four voters, so they need the vote of S1, whose log is longer.
    scenario('a removed server stands for election if only it has its removal', {
      points: 0.3, name: 'still-stands', servers: 4,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.switchOff('S4');
      cluster.isolate('S1');
      await beginChange(cluster, 'S1', 'remove S1');
      await cluster.runFor(MOMENT_MS);
      cluster.crash('S1');
      await cluster.restart('S1');
      cluster.heal();

      await expectLeaderAmong(cluster, ['S1'], STILL_STANDS);
      // A correct lab 6 may put off its no-op, and the removal is of an earlier term.
      await cluster.offer('S1', 'y = 1');
      await expectRemovalCommitted(cluster, 'S1');
      cluster.expectRole('S1', 'follower', LEAVES);
      await cluster.one('y = 2', {servers: 2});
    });

    // S4 has appended entries since its promotion, so the entry before its removal names nobody.
    scenario('a removed server stands for election although it was not among the first voters', {
      points: 0.1, name: 'newcomer-stands', servers: 4, voters: 3,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'promote S4');
      await handOver(cluster, 'S1', 'S4');
      await settle(cluster, 'S4');

      cluster.switchOff('S1');
      cluster.isolate('S4');
      await beginChange(cluster, 'S4', 'remove S4');
      await cluster.runFor(MOMENT_MS);
      cluster.crash('S4');
      await cluster.restart('S4');
      cluster.heal();
      await expectLeaderAmong(cluster, ['S4'], STILL_STANDS);
    });

    // S3 answers only the test's copies of older entries, so the removal stays uncommitted.
    scenario('a leader that removes itself stays while both voters answer, and not for one', {
      points: 0.1, name: 'leaving-needs-both', servers: 3,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      const lastIndex = cluster.view('S1').log.length;
      cluster.hold({type: 'AppendEntries', to: 'S3'});
      await beginChange(cluster, 'S1', 'remove S1');
      for (let round = 0; round < 9; round++) {
        await expectLeadingFor(cluster, 'S1', timeouts(cluster, 0.25));
        await copyLog(cluster, 'S1', {to: ['S3'], lastIndex});
      }

      cluster.isolate('S3');
      loseHeld(cluster);
      await waitForStepDown(cluster, 'S1', LEAVES_UNCOUNTED);

      cluster.heal();
      await cluster.one('y = 1', {servers: 2});
    });
  });
});
