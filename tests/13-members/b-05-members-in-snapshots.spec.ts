/**
 * A snapshot keeps the configuration that was in force at its last index.
 *
 * Source: Ongaro's dissertation, §5.1.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {STILL_STANDS} from './b-because';
import {
  beginChange, beginWithS1, expectLeaderAmong, handOver, makeChanges, MOMENT_MS, settle,
  standInVain, takeSnapshots,
} from './b-expectations';

lab('13b', 'changes', () => {
  section('dissertation §5.1', 'members in snapshots', () => {
    scenario('the members outlast two snapshots and a restart of every server', {
      points: 0.2, name: 'snapshot-keeps-members', servers: 4, voters: 3, needsSnapshots: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'promote S4');
      await takeSnapshots(cluster, 'S2', 'S3', 'S4');
      await settle(cluster, 'S1');
      await takeSnapshots(cluster, ...cluster.servers);

      // Two votes would be enough among the first three voters.
      await standInVain(cluster, 'S2', 'S3');
      cluster.crash(...cluster.servers);
      await cluster.restart(...cluster.servers);
      await standInVain(cluster, 'S3', 'S1');
      await cluster.one('y = 1', {servers: 4});
    });

    scenario('a configuration in the log counts before the one in the snapshot', {
      points: 0.2, name: 'change-after-snapshot', servers: 4, voters: 3, needsSnapshots: true,
    }, async ({cluster}) => {
      // Lost elections make the snapshot's term larger than its index.
      for (let count = 0; count < 8; count++) await standInVain(cluster, 'S1');
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');
      await takeSnapshots(cluster, ...cluster.servers);

      // The promotion is the first entry after the snapshot, and S1 and S2 cannot commit it.
      cluster.partition(['S1', 'S2']);
      await beginChange(cluster, 'S1', 'promote S4');
      await cluster.runFor(MOMENT_MS);
      cluster.heal();
      await settle(cluster, 'S1');
    });

    scenario('a server learns the members from the leader’s snapshot, and leads them', {
      points: 0.2, name: 'members-by-snapshot', servers: 5, voters: 3, needsSnapshots: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.crash('S3');
      await makeChanges(cluster, 'S1', 'add S4', 'promote S4', 'add S5');
      await takeSnapshots(cluster, 'S1');
      await cluster.restart('S3');
      await settle(cluster, 'S1');

      await handOver(cluster, 'S1', 'S3');
      await settle(cluster, 'S3');
      await makeChanges(cluster, 'S3', 'promote S5', 'remove S1');
    });

    scenario('a snapshot leaves out a later configuration, which may yet be overwritten', {
      points: 0.3, name: 'snapshot-before-change', servers: 4, needsSnapshots: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.isolate('S1');
      await beginChange(cluster, 'S1', 'remove S3');
      await takeSnapshots(cluster, 'S1');
      const leader = await expectLeaderAmong(cluster, cluster.others('S1'));
      cluster.heal();
      await settle(cluster, leader);

      cluster.crash('S1');
      await cluster.restart('S1');
      await standInVain(cluster, 'S1', 'S4');
      await cluster.one('y = 1', {servers: 4});
    });

    // S2 and S3 still count four voters, so they need the vote of S4, whose log is longer.
    scenario('a removed server stands for election if only its snapshot says that it voted', {
      points: 0.1, name: 'stands-after-snapshot', servers: 4, voters: 3, needsSnapshots: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'promote S4');
      await handOver(cluster, 'S1', 'S4');
      await settle(cluster, 'S4');
      await takeSnapshots(cluster, 'S4');

      cluster.switchOff('S1');
      cluster.isolate('S4');
      await beginChange(cluster, 'S4', 'remove S4');
      await cluster.runFor(MOMENT_MS);
      cluster.crash('S4');
      await cluster.restart('S4');
      cluster.heal();
      await expectLeaderAmong(cluster, ['S4'], STILL_STANDS);
    });
  });
});
