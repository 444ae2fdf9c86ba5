/**
 * Random worlds: a snapshot every few entries, and whatever else may happen.
 *
 * Paper: §7; §5.4.3, Figure 3.
 */
import {lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import type {Scene, ScenarioOptions} from '../../harness/scenario';
import {seedsOf} from '../../harness/search/crash-points';
import {DRAWN_FAULTS, playDrawnRun} from '../../harness/protocols/raft/stories/drawn-run';
import {calmPhase, cruelPhase, drawnConditions, FAULTS} from './b-random-world';
import {cutOffForLong, goOnWithoutMinority} from '../6-timing/absences';

const CRUEL = {
  settings: {electionTimeoutMs: 200, heartbeatIntervalMs: 30, rpcTimeoutMs: 80},
  conditions: drawnConditions, unsynced: 'a prefix may survive',
  faults: ['loss', 'duplication', 'reordering', 'delay', ...FAULTS],
} satisfies Partial<ScenarioOptions>;

/** Random faults need not leave anybody behind a snapshot, so one follower misses two of them. */
async function missSnapshots({cluster}: Scene): Promise<void> {
  const [away = ''] = cluster.others(await cluster.checkOneLeader());
  cluster.crash(away);
  for (const command of 'ghijklmnop') await cluster.one(command, {servers: 2});
  await cluster.restart(away);
  await cluster.one('all three', {servers: 3});
}

lab('7b', 'snapshots', () => {
  section('Figure 3', 'random worlds', () => {
    scenario('three servers survive everything with a snapshot after every second entry', {
      ...CRUEL, points: 0.15, servers: 3, snapshotEvery: 2, name: 'random-snapshots-three',
      // In these, wrong boundaries and a wrong nextIndex do harm; in most others they do none.
      seeds: seedsUpTo(8, {first: [1, 4, 5]}),
      mustReach: [
        'snapshot installed', 're-election', 'restart', 'crash in the middle',
        'crash over a snapshot',
      ],
    }, async scene => {
      await cruelPhase(scene, {rounds: 25});
      await calmPhase(scene);
    });

    scenario('five servers survive everything with a snapshot after every five entries', {
      ...CRUEL, points: 0.1, servers: 5, snapshotEvery: 5, name: 'random-snapshots-five',
      // In the 4th, a leader that never steps down does harm.
      seeds: seedsUpTo(5, {first: [4]}),
      mustReach: [
        'snapshot installed', 're-election', 'restart', 'split vote',
        'earlier-term entry committed', 'crash over a snapshot',
      ],
    }, async scene => {
      await cruelPhase(scene, {rounds: 25});
      await calmPhase(scene);
    });

    scenario('snapshots work with unusual commands, long logs and long outages', {
      ...CRUEL, points: 0.1, servers: 3, snapshotEvery: 5, name: 'varied-snapshots',
      seeds: seedsUpTo(3), isVaried: true, mustReach: ['snapshot installed', 'restart'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 8});
      await cutOffForLong(scene);
      for (const command of 'abcdef') await scene.cluster.offerToAnybody(command);
      await calmPhase(scene);
      await missSnapshots(scene);
      await goOnWithoutMinority(scene);
    });

    scenario('snapshots work despite delayed messages and crashes', {
      points: 0.15, servers: 3, snapshotEvery: 2, name: 'explored-snapshots', isRepeated: true,
      seeds: seedsOf([1, 0], [2, 50], [3, 90], [4, 0], [5, 150], [6, 20], [7, 0], [8, 200]),
      unsynced: 'all survive', faults: DRAWN_FAULTS,
      settings: {heartbeatIntervalMs: 30, electionTimeoutMs: 150, rpcTimeoutMs: 60},
      mustReach: ['restart', 're-election', 'snapshot installed'],
    }, scene => playDrawnRun(scene, {turns: 150, changes: 10, commands: 15, restarts: 1}));
  });
});
