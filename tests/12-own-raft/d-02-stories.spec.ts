/**
 * Stories in which snapshots come late, or a server crashes over one.
 *
 * A story knows the message with a snapshot by its length.
 * Paper: §7, Figure 13.
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {MOMENT_COUNT} from './crash-moments';
import {directedWorld} from './directed-world';
import {
  ownSnapshotBeforeEntries, snapshotAfterEntries, snapshotCopyAfterEntries,
} from './late-snapshots';
import {LONG, S1_TO_S3} from './long-mail';
import {overwrittenTail} from './overwritten-tail';
import {
  awaitSnapshot, expectLogGone, leaveBehindSnapshot, sendAgain, sendOnlySnapshot, snapshotNow,
} from './snapshot-verbs';
import {expectToFollow} from './staying';
import {
  beginWithLeader, commit, endInAgreement, give, numbered, takeTheLead, tryToLead,
} from './story-verbs';
import {BAD_NETWORK, timedWorld} from './timed-world';
import {giveTimeToEnter} from './timers';

const THREE = {needsDisk: true, servers: 3, points: 0.2} as const;
const TAKING = {...THREE, points: 0.175} as const;
const INSTALLING = {...THREE, snapshotLength: LONG} as const;
const S2_TO_S3 = {leader: 'S2', follower: 'S3'};

lab('12d', 'own-snapshots', () => {
  section('§7', 'taking snapshots', () => {
    scenario('the entries of a snapshot leave the disk', {
      ...TAKING, name: 'log-goes', limitsCosts: true,
    }, async scene => {
      const {cluster} = scene;
      await leaveBehindSnapshot(scene, numbered('a', 60).map(name => name.padEnd(200, '.')));
      await snapshotNow(scene, 'S2');
      await endInAgreement(scene);
      // A leader that keeps some entries in memory may have sent those, and not its snapshot.
      if (cluster.view('S3').restoredIndex === 0) await snapshotNow(scene, 'S3');
      await cluster.runFor(cluster.timing.heartbeatIntervalMs);
      for (const server of cluster.servers) expectLogGone(scene, server, 60 * 200);
    });

    scenario('the service hands over an old state, and then an even older one', {
      ...TAKING, name: 'old-state',
    }, async ({cluster, director}) => {
      const indexes = [];
      for (const command of numbered('a', 4)) {
        indexes.push(await cluster.one(command, {servers: 3}));
      }
      for (const server of cluster.servers) {
        for (const index of [indexes[2]!, indexes[0]!]) await cluster.takeSnapshot(server, index);
      }
      await cluster.one('before the crash', {servers: 3});
      for (const server of cluster.servers) await director.reboot(server);
      await cluster.one('last', {servers: 3});
    });

    scenario('a snapshot ends in an earlier term than the log', {
      ...TAKING, name: 'earlier-term', snapshotLength: LONG,
    }, async scene => {
      const {cluster, director} = scene;
      await beginWithLeader(scene);
      const index = await commit(scene, 'S1', ['S2'], numbered('a', 3));
      director.lose('S1');
      await takeTheLead(scene, 'S2', ['S1']);
      if (director.missedStep !== undefined) return endInAgreement(scene);
      for (const server of ['S1', 'S2']) await cluster.takeSnapshot(server, index);
      await director.deliverThese(await awaitSnapshot(scene, S2_TO_S3));
      await endInAgreement(scene);
    });

    scenario('a voter takes a snapshot and crashes, and a second candidate asks it', {
      ...TAKING, name: 'vote-and-snapshot',
    }, async scene => {
      const {cluster, director} = scene;
      await beginWithLeader(scene);
      await director.reboot('S1');
      for (const candidate of ['S1', 'S2']) await director.stand(candidate, ['S3']);
      await director.exchange('S1', ['S3'], {until: () => cluster.leads('S1')});
      await snapshotNow(scene, 'S3');
      await director.reboot('S3');
      await director.exchange('S2', ['S3']);
    });

    scenario('a follower with entries after a snapshot crashes at any step of saving it', {
      ...TAKING, name: 'snapshot-crashes', cases: 2 * MOMENT_COUNT, snapshotLength: LONG,
      unsynced: 'all survive',
    }, async scene => {
      if (scene.seed <= MOMENT_COUNT) await ownSnapshotBeforeEntries(scene);
      else await snapshotAfterEntries(scene);
    });

    scenario('a voter has only a snapshot, and a server that lacks it asks for votes', {
      ...TAKING, name: 'only-a-snapshot',
    }, async scene => {
      await leaveBehindSnapshot(scene);
      await tryToLead(scene, 'S3', ['S1']);
      await endInAgreement(scene);
    });

    scenario('entries after a snapshot that were overwritten stay gone after a crash', {
      ...TAKING, servers: 5, name: 'overwritten-after-snapshot',
    }, scene => overwrittenTail(scene, {hasSnapshot: true}));

    scenario('a request begins before the follower\'s snapshot', {
      ...TAKING, name: 'before-the-snapshot', cases: 3,
    }, async scene => {
      const {cluster, director, seed} = scene;
      await beginWithLeader(scene);
      const index = await commit(scene, 'S1', ['S2'], numbered('a', 3));
      await sendAgain(scene, 'S1', 'S3');
      director.lose('S3');
      await snapshotNow(scene, 'S3');
      director.needs(cluster.lastApplied('S3') >= index, 'make S3 apply what S1 sends it again');
      await give(scene, 'S1', numbered('b', 3));
      await sendAgain(scene, 'S1', 'S3');
      await director.deliver('S3', 'S1');
      director.lose('S1');
      // The first request arrives again, now that S3 has answered for later entries.
      if (seed === 2) await director.repeat('S1', 'S3', {butLast: true});
      if (seed < 3) await takeTheLead(scene, 'S3', ['S2']);
      await endInAgreement(scene);
    });
  });

  section('Figure 13', 'installing snapshots', () => {
    scenario('a snapshot arrives again, after the follower has gone on', {
      ...INSTALLING, name: 'snapshot-again', cases: 4,
    }, async scene => {
      if (scene.seed === 4) return snapshotCopyAfterEntries(scene);
      const {director} = scene;
      await leaveBehindSnapshot(scene);
      await commit(scene, 'S1', ['S3'], numbered('b', 2));
      director.needs(scene.cluster.view('S3').restoredIndex > 0, 'make S3 install a snapshot');
      director.lose('S1');
      if (scene.seed >= 2) {
        await snapshotNow(scene, 'S3');
        await director.reboot('S3');
      }
      if (scene.seed === 3) await director.repeatLongest('S1', 'S3');
      else await director.repeat('S1', 'S3');
      await takeTheLead(scene, 'S3', ['S2']);
      await endInAgreement(scene);
    });

    scenario('a snapshot reaches a follower that has answered for entries after it', {
      ...INSTALLING, name: 'snapshot-late', cases: 2,
    }, snapshotAfterEntries);

    scenario('a snapshot reaches a replaced leader, whose log is longer and wrong', {
      ...INSTALLING, name: 'snapshot-over-tail',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      await give(scene, 'S1', numbered('lost', 8));
      director.lose('S1');
      await takeTheLead(scene, 'S2', ['S3']);
      await snapshotNow(scene, 'S2');
      director.lose('S2');
      await endInAgreement(scene);
    });

    scenario('a snapshot reaches a candidate of its sender\'s term', {
      ...INSTALLING, name: 'snapshot-to-candidate', about: ['beaten-candidate-follows'],
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      await director.stand('S3', []);
      await director.elect('S2', ['S1']);
      await commit(scene, 'S2', ['S1'], numbered('a', 5));
      await snapshotNow(scene, 'S2');
      await expectToFollow(scene, 'S3', 'S2', () => sendOnlySnapshot(scene, S2_TO_S3));
      await endInAgreement(scene);
    });

    scenario('the answer to a snapshot is lost, or finds the leader with a later one', {
      ...INSTALLING, name: 'snapshot-answer', cases: 2,
    }, async scene => {
      const {director, seed} = scene;
      await leaveBehindSnapshot(scene);
      await director.deliverThese(await awaitSnapshot(scene, S1_TO_S3));
      if (seed === 1) director.lose('S3');
      else {
        await commit(scene, 'S1', ['S2'], numbered('b', 3));
        await snapshotNow(scene, 'S1');
        await director.deliver('S3', 'S1');
      }
      director.lose('S1');
      await endInAgreement(scene);
    });

    scenario('a snapshot arrives when its sender leads a later term', {
      ...INSTALLING, name: 'snapshot-of-old', cases: 2,
    }, async scene => {
      const {director} = scene;
      await leaveBehindSnapshot(scene);
      await awaitSnapshot(scene, S1_TO_S3);
      await director.stand('S3', ['S2']);
      await director.deliver('S3', 'S2');
      await director.elect('S1', ['S2', 'S3']);
      if (scene.seed === 1) await director.deliver('S1', 'S3');
      else await director.deliverOne('S1', 'S3', 'longest');
      await director.deliver('S3', 'S1');
      await endInAgreement(scene);
    });

    scenario('a follower hears nothing but snapshots from its leader', {
      ...INSTALLING, name: 'snapshot-first', cases: 2, about: ['waits-a-whole-timeout'],
    }, async scene => {
      const {director, seed} = scene;
      await leaveBehindSnapshot(scene);
      await snapshotNow(scene, 'S2');
      await director.elect('S2', ['S1']);
      // S2 learns that S3 is behind. From then on S3 gets only snapshots, and must stay calm.
      await director.deliverOne('S2', 'S3', 'longest');
      await director.deliver('S3', 'S2');
      if (seed === 2) await director.reboot('S3');
      for (let count = 0; count < 4; count++) {
        await director.runClocks(['S3'], 0.6 * scene.cluster.timing.electionTimeoutMs);
        await sendOnlySnapshot(scene, S2_TO_S3);
        director.lose('S3');
        await director.replicate('S2', ['S1']);
      }
      await endInAgreement(scene);
    });

    scenario('a snapshot is the first message between two terms', {
      ...INSTALLING, name: 'snapshot-and-terms', cases: 3,
      about: ['takes-up-a-later-term', 'old-leaders-unseat-nobody'],
    }, async scene => {
      const {cluster, director, seed} = scene;
      await beginWithLeader(scene);
      if (seed === 3) {
        // S3 has all entries and will lead. S1 never learns that, and sends it a snapshot.
        await commit(scene, 'S1', ['S2'], numbered('a', 3));
        await sendAgain(scene, 'S1', 'S3');
        director.lose('S3');
        await snapshotNow(scene, 'S1');
        await director.elect('S3', ['S2']);
        director.lose('S3');
        await sendOnlySnapshot(scene, S1_TO_S3);
        await director.deliver('S3', 'S1');
        return endInAgreement(scene);
      }
      for (let count = 0; count < 6; count++) await director.stand('S2', ['S1']);
      await takeTheLead(scene, 'S2', ['S1']);
      await snapshotNow(scene, 'S2');
      // In the second case S3 is a candidate of the leader's term.
      for (let count = 0; seed === 2 && count < 12; count++) {
        if (cluster.termOf('S3') < cluster.termOf('S2')) await director.stand('S3', []);
      }
      await sendOnlySnapshot(scene, S2_TO_S3);
      await giveTimeToEnter(scene, 'S3');
      await endInAgreement(scene);
    });

    scenario('a follower crashes at any step of installing a snapshot', {
      ...INSTALLING, name: 'install-crashes', cases: 5, unsynced: 'a prefix may survive',
    }, async scene => {
      const {director, seed} = scene;
      await leaveBehindSnapshot(scene);
      const snapshot = await awaitSnapshot(scene, S1_TO_S3);
      if (seed < 5) director.crashAtStep('S3', seed);
      await director.deliverThese(snapshot);
      await director.deliver('S3', 'S1');
      await director.reboot('S3');
      director.lose('S1');
      await endInAgreement(scene);
    });
  });

  section('§7', 'random snapshots', () => {
    scenario('short reigns and aimed crashes, with a snapshot every three entries', {
      ...THREE, points: 0.3, name: 'snapshots-three', seeds: seedsUpTo(8), snapshotEvery: 3,
      unsynced: 'a prefix may survive',
    }, scene => directedWorld(scene, {reigns: 12, hasCrashes: true}));

    scenario('the same on five servers, whose services hand over an earlier state', {
      ...THREE, points: 0.3, servers: 5, name: 'snapshots-five', seeds: seedsUpTo(3),
      snapshotEvery: 3, snapshotLag: 1,
    }, scene => directedWorld(scene, {reigns: 12, hasCrashes: true}));

    scenario('snapshots, crashes, cuts and a bad network', {
      ...THREE, ...BAD_NETWORK, points: 0.3, name: 'bad-network-snapshots', seeds: seedsUpTo(3),
      snapshotEvery: 4,
    }, scene => timedWorld(scene, {rounds: 30, hasCrashes: true}));
  });
});
