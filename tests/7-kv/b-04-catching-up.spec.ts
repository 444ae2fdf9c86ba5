/**
 * Stories: who is sent a snapshot, and what a server can do that has nothing else.
 *
 * Paper: §7; Figure 13.
 */
import {lab, scenario, section, table} from '../../harness/scenario';
import type {Row, Scene} from '../../harness/scenario';
import type {ServerId} from '../../harness/raft/messages';
import {expectAllApplied, expectRestored, watchSnapshots} from './b-expectations';
import {discardBefore, giveLog, INSTALLED_BEFORE, lead, snapshotOf, WHEN_ASKED} from './b-scene';

const GONE = {
  source: '§7',
  text: 'The leader has discarded the next entry this follower needs. It still has the snapshot, ' +
    'and the follower can go on from there.',
};
const THERE = {
  source: '§7',
  text: 'A snapshot is large, so a leader sends it only if it must. A follower that has the ' +
    'snapshot\'s last entry needs only the entries after it.',
};
const COVERED = {
  why: {
    source: '§7; Figure 2, "AppendEntries RPC"',
    text: 'S1 did not hear that S3 has the entries, so it sends them again from index 3 on. S3 ' +
      'has discarded the entry at prevLogIndex, but that entry is committed, so it matches. If ' +
      'S3 refuses, S1 sends the same request forever.',
  },
  hint: 'Does handleAppendEntries compare termAt(prevLogIndex) itself? What does that return for ' +
    'an index below lastIncludedIndex?',
  functions: ['replication.handleAppendEntries', 'log.appendEntries'],
};

/** Up to its third entry, of term 1, it is discarded. */
const LEADERS_LOG = '1 1 1 3 3 3';

interface NeedCase extends Row {
  /** S3 holds so many entries of the leader's six, of which the first three are discarded. */
  readonly has: number;
  readonly isSent: 'the snapshot' | 'entries';
}

const needs: NeedCase[] = [
  {has: 0, isSent: 'the snapshot', because: 'the follower\'s log is empty'},
  {has: 2, isSent: 'the snapshot', because: 'the follower lacks one discarded entry'},
  {has: 3, isSent: 'entries',      because: 'the follower\'s log ends where the snapshot does'},
  {has: 4, isSent: 'entries',      because: 'the follower\'s log ends after the snapshot'},
];

lab('7b', 'snapshots', () => {
  section('§7', 'a follower that is behind', () => {
    table('a leader sends a snapshot only for entries that it has discarded', {
      ...WHEN_ASKED, name: 'needs', points: 0.2, servers: 3,
      about: ['next-index-beyond-match-index'],
    }, needs, async (scene, {has, isSent}) => {
      const {cluster} = scene;
      await discardBefore(scene, 3, LEADERS_LOG);
      const sent = watchSnapshots(scene);
      await giveLog(scene, 'S3', {
        like: 'S1', log: LEADERS_LOG.split(' ').slice(0, has).join(' '), commitIndex: 0, term: 3,
      });

      await cluster.runUntil(() => cluster.view('S3').state.lastApplied === 6, {
        withinMs: 2_000, what: 'entry 6 applied by S3',
      });
      if (isSent === 'entries') sent.expectAtMost('S3', 0, THERE);
      // A log may keep an entry or two that the snapshot covers, and send them.
      else if (cluster.view('S1').state.lastIncludedIndex > has) expectRestored(scene, 'S3', GONE);
    });

    scenario('a follower that was cut off for a long time catches up from a snapshot', {
      name: 'a-follower-that-was-cut-off-for-long-is',
      points: 0.15, servers: 3, snapshotEvery: 5, mustReach: ['snapshot sent'],
    }, async scene => {
      const {cluster} = scene;
      const leader = await cluster.checkOneLeader();
      const behind = cluster.others(leader)[0] as ServerId;

      cluster.isolate(behind);
      await submitAll(scene, 'abcdefghijkl', 2);

      cluster.heal();
      await cluster.one('m', {servers: 3});
      expectRestored(scene, behind, GONE);
    });

    scenario('a follower accepts a request with entries that its own snapshot covers', {
      ...WHEN_ASKED, points: 0.05, servers: 3, name: 'sent-what-it-discarded', cases: 2,
    }, async scene => {
      const {cluster, seed} = scene;
      const isKnownUpTo = (index: number): boolean =>
        cluster.view('S1').state.matchIndex['S3'] === index;
      await lead(scene, 'S1', '1 1');
      await cluster.runUntil(() => isKnownUpTo(2), {withinMs: 500, what: 'answer from S3'});
      cluster.hold({to: 'S3'});
      for (const command of 'cdef') await cluster.one(command, {servers: 2});

      // S3 stores and applies the entries, but its answer is lost.
      cluster.hold({});
      await giveLog(scene, 'S3', {like: 'S1', log: '1 1 1 1 1 1', commitIndex: 6});
      await cluster.takeSnapshot('S3', seed === 1 ? 4 : 6);
      cluster.dropHeld();
      cluster.hold();

      await cluster.runUntil(() => isKnownUpTo(6), {
        withinMs: 2_000, what: 'acknowledgement from S3 up to entry 6', explain: () => COVERED,
      });
    });

    scenario('a snapshot replaces entries that were never committed', {
      name: 'a-snapshot-takes-the-place-of-entries',
      points: 0.1, servers: 3, snapshotEvery: 5, mustReach: ['snapshot sent'],
    }, async scene => {
      const {cluster} = scene;
      await cluster.one('a', {servers: 3});
      const old = await cluster.checkOneLeader();

      cluster.isolate(old);
      for (const command of 'xyz') await cluster.submit(old, command);
      await submitAll(scene, 'bcdefghijklm', 2);

      cluster.heal();
      await cluster.one('n', {servers: 3});
      expectRestored(scene, old, GONE);
    });
  });

  section('§7', 'a cluster with nothing but a snapshot', () => {
    scenario('a server with only a snapshot becomes leader, and sends that snapshot', {
      name: 'it-wins-an-election-leads-and-passes',
      ...WHEN_ASKED, points: 0.2, servers: 5,
    }, async scene => {
      const {cluster} = scene;
      cluster.isolate('S4', 'S5');
      await lead(scene, 'S1', '1 1 3 3');
      cluster.hold({to: 'S4'});
      cluster.heal();
      await cluster.receive('S4', 'S1', snapshotOf(scene, 'S1', 4));
      cluster.expectLog('S4', '1 1 3 3', INSTALLED_BEFORE);
      cluster.crash('S1');
      cluster.dropHeld();
      cluster.hold();

      await cluster.letLead('S4', {
        source: '§5.4.1, §7',
        text: 'S4 has a snapshot up to entry 4/3 and no entry after it: lastLogIndex is 4 and ' +
          'lastLogTerm 3, and no other log is more up to date.',
      });
      const index = await cluster.one('x', {servers: 4});
      expectRestored(scene, 'S5', GONE);
      await cluster.restart('S1');
      await cluster.runFor(500);
      expectAllApplied(scene, index, GONE);
    });

    scenario('servers that have only a snapshot elect a leader and commit new entries', {
      name: 'a-cluster-of-such-servers-elects-a',
      ...WHEN_ASKED, points: 0.15, servers: 3, mustReach: ['restart'],
    }, async scene => {
      const {cluster} = scene;
      await submitAll(scene, 'abcd', 3);
      await cluster.runFor(100);
      for (const server of cluster.servers) {
        await cluster.takeSnapshot(server, cluster.view(server).state.lastApplied);
      }

      cluster.crash(...cluster.servers);
      await cluster.restart(...cluster.servers);
      await submitAll(scene, 'efg', 3);
    });
  });
});

async function submitAll({cluster}: Scene, commands: string, servers: number): Promise<void> {
  for (const command of commands) await cluster.one(command, {servers});
}
