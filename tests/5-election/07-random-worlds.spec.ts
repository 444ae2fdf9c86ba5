/**
 * Random worlds: whatever fails, nothing that was safe is lost, and calm brings one leader.
 *
 * Paper: §5.4.3, Figure 3.
 */
import {lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import type {ScenarioOptions} from '../../harness/scenario';
import {calmPhase, cruelPhase, FAULTS} from './random-world';

const CRUEL = {
  conditions: {
    lossProbability: 0.1, duplicationProbability: 0.1, reorderingProbability: 0.15,
    delayMsMin: 0, delayMsMax: 8, heldMsMin: 10, heldMsMax: 120,
  },
  faults: ['loss', 'duplication', 'reordering', 'delay', ...FAULTS],
  seeds: seedsUpTo(20),
} satisfies Partial<ScenarioOptions>;

lab(5, 'election', () => {
  section('Figure 3', 'random worlds', () => {
    scenario('after random faults, three servers end with one leader and equal logs', {
      ...CRUEL, points: 0.75, servers: 3, name: 'random-three',
      mustReach: [
        'leader elected', 're-election', 'split vote', 'old leader deposed', 'restart',
        'crash in the middle',
      ],
    }, async scene => {
      await cruelPhase(scene, {rounds: 16});
      await calmPhase(scene);
    });

    scenario('after random faults, five servers end with one leader and equal logs', {
      ...CRUEL, points: 0.6, servers: 5, name: 'random-five',
      mustReach: [
        're-election', 'split vote', 'old leader deposed', 'entry overwritten', 'entry committed',
        'earlier-term entry committed', 'refused AppendEntries', 'crash in the middle',
      ],
    }, async scene => {
      await cruelPhase(scene, {rounds: 20});
      await calmPhase(scene);
    });

    scenario('one leader is elected even with unusual commands, long logs and high terms', {
      ...CRUEL, points: 0.15, servers: 3, name: 'varied', isVaried: true,
      // Seed 1 has the longest log and is slow. The table of votes has long logs too.
      seeds: [2, 3],
      mustReach: ['re-election'],
    }, async scene => {
      // The first leader was appointed, and from here on leaders need votes.
      scene.cluster.crash('S1');
      await cruelPhase(scene, {rounds: 16});
      await calmPhase(scene);
    });
  });
});
