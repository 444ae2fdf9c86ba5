/**
 * The service hands over a snapshot; what a server with nothing else is worth, and how it starts.
 *
 * S1 leads, has applied the log 1 1 3 3 3 3 and has a snapshot up to index 2; two more entries are
 * in its log and not committed.
 * Paper: §7, Figure 12; §5.4.1.
 */
import {expectVote} from '../../harness/protocols/raft/checks/answers';
import {drawLog} from '../../harness/protocols/raft/cluster/server-view';
import {lab, noneOneAll, scenario, section, table} from '../../harness/scenario';
import type {Because, Row} from '../../harness/scenario';
import {
  expectSnapshot, expectSnapshotBeforeCrash, whileCatchingUp, whileTaking,
} from './b-expectations';
import {SNAPSHOT_TRIALS, expectSnapshotsAtExtremes} from './b-extremes';
import {expectBehind, leadWithout} from './b-restart';
import {
  giveLog, INSTALLED_BEFORE, lead, placeOf, SENT_BEFORE, snapshotOf, WHEN_ASKED,
} from './b-scene';

const REPLACED: Because = {
  source: '§5.3, §5.4.2, Figure 8',
  text: 'The leader of term 4 has replaced both entries of term 3 by one of term 2, and S3 has ' +
    'confirmed it. If a replaced entry comes back after a restart, the log of S3 differs from ' +
    'the leader\'s.',
};

interface TakeCase extends Row {
  /** What the service hands over. */
  readonly index: number;
  /** How far the latest snapshot goes then. */
  readonly then: number;
}

const taking: TakeCase[] = [
  {index: 3, then: 3, because: 'the index is one above the previous snapshot\'s'},
  {index: 4, then: 4, because: 'the index is below lastApplied'},
  {index: 6, then: 6, because: 'the index equals lastApplied'},
  {index: 2, then: 2, because: 'the index equals the previous snapshot\'s'},
  {index: 1, then: 2, because: 'the index is below the previous snapshot\'s'},
  {index: 7, then: 2, because: 'the entry at the index is not committed'},
  {index: 8, then: 2, because: 'the index is lastIndex, which is not committed'},
  {index: 9, then: 2, because: 'the index is above lastIndex'},
];

interface VoteCase extends Row {
  /** The candidate's last entry. */
  readonly last: string;
  readonly granted: boolean;
}

const votes: VoteCase[] = [
  {last: '4/3', granted: true,  because: 'the candidate\'s log ends where the snapshot does'},
  {last: '5/3', granted: true,  because: 'the candidate\'s log is longer, with the same last term'},
  {last: '2/4', granted: true,  because: 'the candidate\'s last entry has a later term'},
  {last: '3/3', granted: false,
    because: 'the candidate\'s log is shorter, with the same last term'},
  {last: '9/2', granted: false,
    because: 'the candidate\'s log is longer, with an earlier last term'},
  {last: '0/0', granted: false, because: 'the candidate\'s log is empty'},
];

const AROUND_A_SNAPSHOT = noneOneAll({covered: 4, behind: 3}).slice(1);

lab('7b', 'snapshots', () => {
  section('§7', 'the service hands over a snapshot', () => {
    table('takeSnapshot accepts only a new index that is applied', {
      ...WHEN_ASKED, name: 'take', points: 0.25, servers: 3,
    }, taking, async (scene, {index, then, because}) => {
      const {cluster} = scene;
      await lead(scene, 'S1', '1 1 3 3 3 3');
      await cluster.takeSnapshot('S1', 2);
      cluster.hold({});
      await cluster.submit('S1', 'seventh');
      await cluster.submit('S1', 'eighth');

      await cluster.takeSnapshot('S1', index);
      await expectSnapshot(scene, 'S1', {index: then, because});

      cluster.hold();
      await cluster.release();
      await cluster.runUntil(() => cluster.view('S1').state.commitIndex === 8, {
        withinMs: 400, what: 'entry 8 committed by S1',
      });
    });

    // Entry 3 alone is as much as a server applies in one input.
    scenario('entries that are committed, but not applied yet, stay in the log', {
      ...WHEN_ASKED, points: 0.05, servers: 3, name: 'take-not-applied',
    }, async scene => {
      const {cluster, world} = scene;
      cluster.hold({to: 'S3'});
      await lead(scene, 'S1', '1 1');
      for (const command of ['x'.repeat(1_000_000), 'fourth', 'fifth']) {
        await cluster.submit('S1', command);
      }
      await cluster.runUntil(() => cluster.view('S1').state.lastApplied === 5, {
        withinMs: 400, what: 'entry 5 applied by S1',
      });

      world.deliver('S1', 'S3', JSON.stringify({
        type: 'AppendEntries', term: 1, leaderId: 'S1', prevLogIndex: 0, prevLogTerm: 0,
        entries: cluster.view('S1').log, leaderCommit: 5,
      }));
      await whileTaking(() => cluster.takeSnapshot('S3', 4));
      await expectSnapshot(scene, 'S3', {
        index: 0, because: 'the service hands over index 4, which is committed but not applied yet',
      });
    });

    scenario('a snapshot may be taken while its last entry is being applied', {
      points: 0.1, servers: 3, snapshotEvery: 3, mustReach: ['snapshot taken'],
    }, async scene => {
      const {cluster} = scene;
      for (const command of 'abcdefgh') await cluster.one(command, {servers: 3});
      for (const server of cluster.servers) {
        const {lastApplied} = cluster.view(server).state;
        await expectSnapshot(scene, server, {
          index: lastApplied - lastApplied % 3, because: 'the service hands over its state after ' +
            'every third entry',
        });
      }
    });
  });

  section('§5.4.1', 'a server that has nothing but a snapshot', () => {
    table('a server with only a snapshot votes as if it had the log', {
      ...WHEN_ASKED, name: 'votes', points: 0.25, servers: 3,
    }, votes, async (scene, {last, granted, because}) => {
      const {cluster} = scene;
      cluster.hold({to: 'S3'});
      await lead(scene, 'S1', '1 1 3 3');
      await cluster.receive('S3', 'S1', snapshotOf(scene, 'S1', 4));
      cluster.expectLog('S3', '1 1 3 3', INSTALLED_BEFORE);

      const {index, term} = placeOf(last);
      const request = {term: 9, candidateId: 'S2', lastLogIndex: index, lastLogTerm: term};
      await cluster.askForVote('S3', request, {isOwed: granted});
      const voter = cluster.view('S3');
      if (voter.state.votedFor === 'S2') {
        const asked = {...request, term: voter.state.currentTerm, isRepeated: false};
        expectVote(voter, 'S2', asked, cluster.nowMs);
      }
      cluster.expectVotedFor('S3', granted ? 'S2' : null, {
        source: '§5.4.1', functions: ['election.handleRequestVote'],
        text: 'S3 has a snapshot that ends with entry 4/3, and no entry after it. ' +
          `${granted
          ? 'The candidate is at least as up to date' : 'The candidate is less up to date'}: ` +
          `${because}. In such a log, lastIncludedIndex and lastIncludedTerm stand for the last ` +
          'entry.',
      });
    });
  });

  section('Figure 2', 'a restart from a snapshot', () => {
    scenario('a restarted server has its snapshot and the entries after it', {
      name: 'a-server-begins-behind-its-snapshot',
      ...WHEN_ASKED, points: 0.07, servers: 3, mustReach: ['restart'],
    }, async scene => {
      const {cluster} = scene;
      for (const command of 'abcdef') await cluster.one(command, {servers: 3});
      await cluster.runFor(100);
      const {lastApplied} = cluster.view('S1').state;
      // No entry follows the snapshot of S1 when it is saved, one that of S2, and two that of S3.
      const ends = cluster.servers.map((server, n) => [server, lastApplied - n] as const);
      for (const [server, index] of ends) await cluster.takeSnapshot(server, index);
      await cluster.one('one more', {servers: 3});
      const {length} = cluster.view('S1').log;
      for (const [server, index] of ends) await expectSnapshotBeforeCrash(scene, server, index);

      cluster.crash(...cluster.servers);
      await cluster.restart(...cluster.servers);
      for (const [server, index] of ends) expectBehind(scene, server, {index, length});
      await cluster.one('the last', {servers: 3});
    });

    // Figure 8, (c) and (d): the leader of term 4 holds an entry of term 2.
    scenario('overwritten entries after a snapshot do not come back in a restart', {
      ...WHEN_ASKED, points: 0.05, servers: 5, name: 'replaced-behind', mustReach: ['restart'],
    }, async scene => {
      const {cluster} = scene;
      cluster.hold({to: 'S3'});
      await lead(scene, 'S1', '1 1');
      await giveLog(scene, 'S3', {like: 'S1', log: '1 1 3 3', commitIndex: 2});
      await cluster.takeSnapshot('S3', 2);
      await cluster.receive('S3', 'S5', {
        type: 'AppendEntries', term: 4, leaderId: 'S5', prevLogIndex: 2, prevLogTerm: 1,
        entries: [{term: 2, command: 'of term 2'}], leaderCommit: 2,
      });
      cluster.expectLog('S3', '1 1 2', SENT_BEFORE);

      cluster.crash('S3');
      await cluster.restart('S3');
      cluster.expectSame('S3', 'log', drawLog(cluster.view('S3').log), '1 1 2', REPLACED);
    });

    scenario('a server restarts with none, one or all of its entries in its snapshot', {
      ...WHEN_ASKED, points: 0.05, servers: 3, name: 'none-one-all-behind',
      cases: AROUND_A_SNAPSHOT.length,
    }, async scene => {
      const {cluster, seed} = scene;
      const {covered, behind} = AROUND_A_SNAPSHOT[seed - 1]!;
      // A leader may begin its term with two entries that do nothing.
      const length = Math.max(2, covered + behind);
      cluster.isolate('S3');
      await lead(scene, 'S1', '1 '.repeat(length));
      await cluster.takeSnapshot('S1', covered);
      await expectSnapshotBeforeCrash(scene, 'S1', covered);

      cluster.crash('S1');
      await cluster.restart('S1');

      if (covered > 0) expectBehind(scene, 'S1', {index: covered, length});
      cluster.crash('S2');
      cluster.heal();
      await whileCatchingUp(() => cluster.one('S3 catches up', {servers: 2}));
    });

    scenario('a snapshot may hold any JSON value, and end at any index', {
      points: 0.03, name: 'extreme-snapshots', cases: SNAPSHOT_TRIALS.length,
    }, expectSnapshotsAtExtremes);

    scenario('a snapshot from the leader survives a restart too', {
      name: 'a-server-that-was-sent-its-snapshot',
      ...WHEN_ASKED, points: 0.07, servers: 3, mustReach: ['restart', 'snapshot installed'],
    }, async scene => {
      const {cluster} = scene;
      await leadWithout(scene, {has: ''});
      await expectSnapshotBeforeCrash(scene, 'S1', 4);
      await cluster.runUntil(() => cluster.view('S3').state.lastApplied === 6, {
        withinMs: 1_000, what: 'entry 6 applied by S3',
      });
      await expectSnapshotBeforeCrash(scene, 'S3', 4);

      cluster.crash('S3');
      await cluster.restart('S3');
      expectBehind(scene, 'S3', {index: 4, length: 6});
      await cluster.one('the last', {servers: 3});
    });
  });
});
