/** Replication in other clusters than students know. */
import {scenario} from '../../../harness/protocols/own-raft';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';
import {directedWorld} from '../../12-own-raft/directed-world';
import {figure8} from '../../12-own-raft/figure-8';

hiddenLab('12b', 'own-replication', () => {
  section('§5.4', 'other clusters', () => {
    scenario('short reigns and late mail, on four servers', {
      points: 7, servers: 4, name: 'reigns-four', seeds: seedsUpTo(3),
    }, scene => directedWorld(scene, {reigns: 16}));

    scenario('Figure 8 with many old entries', {
      points: 4, servers: 5, name: 'figure-8-long',
    }, scene => figure8(scene, {count: 70}));
  });
});
