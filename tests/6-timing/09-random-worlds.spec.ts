/**
 * Random worlds: whatever fails, nothing safe is lost and no read is stale; calm brings progress.
 *
 * Paper: §5.4.3, §5.6, §8, Figure 3.
 */
import {lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import type {ScenarioOptions} from '../../harness/scenario';
import {seedsOf} from '../../harness/search/crash-points';
import {DRAWN_FAULTS, playDrawnRun} from '../../harness/protocols/raft/stories/drawn-run';
import {cutOffForLong, goOnWithoutMinority} from './absences';
import {cruelPhase, drift, FAULTS, livelyPhase} from './random-world';

const CRUEL = {
  conditions: chance => ({
    lossProbability: chance.fraction() * 0.15,
    duplicationProbability: chance.fraction() * 0.15,
    reorderingProbability: chance.fraction() * 0.2,
    delayMsMin: 0, delayMsMax: chance.between(1, 40), heldMsMin: 10,
    heldMsMax: chance.between(50, 2_200),
  }),
  faults: ['loss', 'duplication', 'reordering', 'delay', 'drift', ...FAULTS],
  seeds: seedsUpTo(10),
} satisfies Partial<ScenarioOptions>;

lab(6, 'timing', () => {
  section('Figure 3', 'random worlds', () => {
    scenario('three servers agree again after random faults of every kind', {
      ...CRUEL, points: 0.25, servers: 3, name: 'random-three',
      mustReach: [
        'leader elected', 're-election', 'restart', 'refused AppendEntries',
        'earlier-term entry committed',
      ],
    }, async scene => {
      drift(scene);
      await cruelPhase(scene, {rounds: 12});
      await livelyPhase(scene);
    });

    scenario('five servers agree again after random faults of every kind', {
      ...CRUEL, points: 0.25, servers: 5, name: 'random-five',
      mustReach: [
        'leader elected', 're-election', 'restart', 'refused AppendEntries',
        'earlier-term entry committed',
      ],
    }, async scene => {
      drift(scene);
      await cruelPhase(scene, {rounds: 14});
      await livelyPhase(scene);
    });

    scenario('servers agree even with unusual commands, long logs and long outages', {
      ...CRUEL, points: 0.1, servers: 3, name: 'varied', seeds: seedsUpTo(3), isVaried: true,
      mustReach: ['re-election', 'restart'],
    }, async scene => {
      await cruelPhase(scene, {rounds: 6});
      await cutOffForLong(scene);
      await cruelPhase(scene, {rounds: 4});
      await livelyPhase(scene);
      await goOnWithoutMinority(scene);
    });

    scenario('three servers agree in the end, despite any delayed message or crash', {
      points: 0.2, servers: 3, name: 'explored-timing', isRepeated: true,
      seeds: seedsOf([1, 0], [2, 50], [3, 90], [4, 0], [5, 150], [6, 20], [7, 0], [8, 200]),
      faults: DRAWN_FAULTS,
      settings: {heartbeatIntervalMs: 30, electionTimeoutMs: 150, rpcTimeoutMs: 60},
      mustReach: ['restart', 're-election'],
    }, scene => playDrawnRun(scene, {turns: 150, changes: 10, commands: 15, restarts: 1}));
  });
});
