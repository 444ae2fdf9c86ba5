/**
 * Random worlds: whatever crashes, and wherever, what was told stays true, and calm brings
 * progress.
 *
 * Paper: §5.4.3, Figure 3; Figure 2, "State".
 */
import {lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import type {ScenarioOptions} from '../../harness/scenario';
import {seedsOf} from '../../harness/search/crash-points';
import {DRAWN_FAULTS, playDrawnRun} from '../../harness/protocols/raft/stories/drawn-run';
import {calmPhase, cruelPhase, drawnConditions, FAULTS} from './a-random-world';
import {cutOffForLong, goOnWithoutMinority} from '../6-timing/absences';

const CRUEL = {
  conditions: drawnConditions,
  faults: ['loss', 'duplication', 'reordering', 'delay', ...FAULTS],
} satisfies Partial<ScenarioOptions>;

lab('7a', 'persistence', () => {
  section('Figure 3', 'random worlds', () => {
    scenario('three servers keep their promises when unsynced records are lost', {
      ...CRUEL, points: 0.15, servers: 3, seeds: seedsUpTo(10), name: 'random-lost',
      mustReach: ['restart', 're-election', 'crash in the middle'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 30});
      await calmPhase(scene);
    });

    scenario('three servers keep their promises when some unsynced records survive', {
      ...CRUEL, points: 0.15, servers: 3, seeds: seedsUpTo(10), name: 'random-survives',
      unsynced: 'a prefix may survive',
      mustReach: ['restart', 're-election', 'crash in the middle'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 30});
      await calmPhase(scene);
    });

    scenario('five servers keep their promises, and end with one log', {
      ...CRUEL, points: 0.1, servers: 5, seeds: seedsUpTo(5), name: 'random-five-restarts',
      unsynced: 'a prefix may survive',
      mustReach: ['restart', 're-election', 'crash in the middle'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 40});
      await calmPhase(scene);
    });

    scenario('servers keep their promises with unusual commands, long logs and long outages', {
      ...CRUEL, points: 0.1, servers: 3, seeds: seedsUpTo(3), name: 'varied-restarts',
      unsynced: 'a prefix may survive', isVaried: true, mustReach: ['restart', 're-election'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 12});
      await cutOffForLong(scene);
      await cruelPhase(scene, {rounds: 8});
      await calmPhase(scene);
      await goOnWithoutMinority(scene);
    });

    scenario('three servers agree in the end, despite delayed messages and crashes', {
      points: 0.15, servers: 3, name: 'explored-restarts', isRepeated: true,
      // In the first, S3 crashes between two records that replace other entries.
      seeds: seedsOf([9, 230], [1, 0], [2, 50], [3, 90], [4, 0], [5, 150], [6, 20], [7, 0]),
      unsynced: 'all survive', faults: DRAWN_FAULTS,
      settings: {heartbeatIntervalMs: 30, electionTimeoutMs: 150, rpcTimeoutMs: 60},
      mustReach: ['restart', 're-election'],
    }, scene => playDrawnRun(scene, {turns: 150, changes: 10, commands: 15, restarts: 1}));
  });
});
