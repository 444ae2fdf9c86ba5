/**
 * A server that is no voter leads or stands only while the cluster may still need it.
 *
 * Source: Ongaro's dissertation, §4.2.2.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {LEADS_UNTIL_COMMITTED, LEAVES, STAYS_OUT, STILL_STANDS} from './b-because';
import {
  beginChange, beginWithS1, expectLeaderAmong, expectRemovalCommitted, makeChanges, MOMENT_MS,
  termOf,
} from './b-expectations';

lab('13b', 'changes', () => {
  section('dissertation §4.2.2', 'a leader leaves', () => {
    scenario('a leader that removes itself leads until that is committed, and no longer', {
      points: 0.5, name: 'leader-leaves', servers: 3, cases: 2,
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
      points: 0.4, name: 'still-stands', servers: 4,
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
  });
});
