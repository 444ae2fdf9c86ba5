/**
 * Stories: a snapshot is large, and is sent about once to a follower that needs it.
 *
 * Paper: §7. How often is not the paper's affair, but that of whoever pays for the network.
 */
import {lab, scenario, section} from '../../harness/scenario';
import type {Because} from '../../harness/scenario';
import {expectQuick} from '../6-timing/commands';
import {DiskMeter} from './a-disk-meter';
import {expectAllApplied, watchSnapshots} from './b-expectations';
import {discardBefore, lead, WHEN_ASKED} from './b-scene';
import {expectForgetfulLog} from './long-life';

const ONCE: Because = {
  source: '§7',
  text: 'The follower answers the first InstallSnapshot in time, so one is enough. Each extra ' +
    'one carries the whole state again, and tells the follower nothing new.',
};
const FOLLOWS: Because = {
  source: '§5.3, §7',
  text: 'A follower that has answered InstallSnapshot has no request in flight, and still lacks ' +
    'the entries after the snapshot. Send them as soon as the answer arrives.',
};
const SILENT: Because = {
  source: '§5.3, §7',
  text: 'If a follower does not answer, the leader resends the request after rpcTimeoutMs. A ' +
    'heartbeat in between resets its election timer, and costs next to nothing.',
};

const SAVED: Because = {
  source: '§7, Figure 12',
  text: 'A snapshot is the whole state, and is written once, when it is taken or installed. Then ' +
    'the disk holds it, and a heartbeat changes nothing that must be saved.',
};

lab('7b', 'snapshots', () => {
  section('§7', 'what a snapshot costs', () => {
    scenario('a follower that needs a snapshot is sent it once, even if it answers slowly', {
      name: 'a-snapshot-crosses-once-to-a-follower',
      ...WHEN_ASKED, points: 0.05, servers: 3, mustReach: ['snapshot installed'],
      conditions: {delayMsMin: 90, delayMsMax: 90},
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      const sent = watchSnapshots(scene);

      const index = await cluster.one('the last', {servers: 3});
      await cluster.runFor(1_000);
      expectAllApplied(scene, index, ONCE);
      sent.expectAtMost('S3', 2, ONCE);
    });

    scenario('the entries after a snapshot are sent as soon as the follower confirms it', {
      ...WHEN_ASKED, points: 0.1, servers: 3, name: 'entries-follow',
      conditions: {delayMsMin: 30, delayMsMax: 30}, mustReach: ['snapshot installed'],
      settings: {heartbeatIntervalMs: 300, electionTimeoutMs: 3_000, rpcTimeoutMs: 1_000},
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      await cluster.runUntil(() => cluster.view('S3').restoredIndex > 0, {
        withinMs: 3_000, what: 'snapshot restored by S3',
      });
      const fromMs = cluster.nowMs;

      await cluster.runUntil(() => cluster.view('S3').log.length === 6, {
        withinMs: 3_000, what: 'entry 6 in the log of S3',
      });
      expectQuick(cluster, 'S1', {
        tookMs: cluster.nowMs - fromMs, mostMs: 60 + 40,
        what: 'the entries that follow an acknowledged snapshot', why: FOLLOWS,
        functions: ['timing.resultsReceived'],
      });
    });

    scenario('a follower that does not answer is not sent the snapshot with every heartbeat', {
      ...WHEN_ASKED, points: 0.1, servers: 3, mustReach: ['snapshot sent'],
    }, async scene => {
      const {cluster} = scene;
      const {rpcTimeoutMs} = cluster.settings;
      cluster.crash('S3');
      await lead(scene, 'S1', '1 1 1 1 1 1');
      await cluster.takeSnapshot('S1', 6);
      const sent = watchSnapshots(scene);

      await cluster.runFor(15 * rpcTimeoutMs);
      sent.expectAtMost('S3', 17, SILENT);
    });

    scenario('a snapshot that is on the disk is not written again', {
      ...WHEN_ASKED, points: 0.05, servers: 3, name: 'snapshot-written-once',
      mustReach: ['snapshot installed'],
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      await cluster.runUntil(() => cluster.view('S3').log.length === 6, {
        withinMs: 2_000, what: 'entry 6 in the log of S3',
      });
      await cluster.runFor(3 * cluster.settings.heartbeatIntervalMs);
      const meter = new DiskMeter(scene);

      await cluster.runFor(20 * cluster.settings.heartbeatIntervalMs);
      for (const server of ['S1', 'S3']) {
        meter.expectAtMost('syncs', server, {
          most: 0, what: '20 heartbeats after a snapshot', why: SAVED,
          hint: 'Does answer() rewrite the disk whenever state.snapshot exists? It must do so ' +
            'only if changes.snapshot is true.',
        });
      }

      await cluster.takeSnapshot('S1', 4);
      await cluster.runFor(cluster.settings.heartbeatIntervalMs);
      meter.expectAtMost('syncs', 'S1', {
        most: 0, what: 'a snapshot up to index 4, which S1 has already', why: SAVED,
        hint: 'What does takeSnapshot change when the service hands over the same state again?',
        cause: 'The disk of S1 was idle until the service handed over that state a second time.',
        functions: ['compaction.takeSnapshot'],
      });
    });

    // It is about the student's own log: nothing can stand in for it.
    scenario('entries that a snapshot covers are freed from memory', {
      points: 0.05, name: 'entries-forgotten', needsNode: true, module: 'log',
    }, expectForgetfulLog);
  });
});
