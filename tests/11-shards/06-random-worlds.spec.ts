/**
 * Clients, groups and movers together, while anything happens to messages and movers.
 */
import {scenario} from '../../harness/protocols/shards';
import {movesInTrouble, retireGroups} from '../../harness/protocols/shards/trouble';
import {lab, section, seedsUpTo} from '../../harness/scenario';

lab(11, 'shards', () => {
  section('movers', 'random worlds', () => {
    scenario('what was acknowledged stays, and is done once, wherever its shard goes', {
      points: 0.4, name: 'random', shards: 'G1 G2 G3 G1 G2 G3', groups: 3, movers: 2, clients: 3,
      seeds: seedsUpTo(20), faults: ['crash', 'pause'],
      conditions: {
        delayMsMin: 0, delayMsMax: 60, lossProbability: 0.1, duplicationProbability: 0.1,
      },
    }, async scene => {
      await movesInTrouble(scene, {forMs: 10_000});
    });

    scenario('the same holds with awkward keys, late numbers, and groups that leave for good', {
      points: 0.1, name: 'varied', shards: 'G1 G2 G3 '.repeat(4).trim(), groups: 3, movers: 2,
      clients: 3, seeds: seedsUpTo(3), faults: ['crash', 'pause'], isVaried: true,
      conditions: {
        delayMsMin: 0, delayMsMax: 20, lossProbability: 0.05, duplicationProbability: 0.1,
      },
    }, async scene => {
      await movesInTrouble(scene, {forMs: 3_000});
      await retireGroups(scene);
    });
  });
});
