/** Snapshots at other moments than students know. */
import {scenario} from '../../../harness/protocols/own-raft';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';
import {directedWorld} from '../../12-own-raft/directed-world';
import {BAD_NETWORK, timedWorld} from '../../12-own-raft/timed-world';

hiddenLab('12d', 'own-snapshots', () => {
  section('§7', 'other snapshots', () => {
    scenario('a snapshot after every entry', {
      points: 4, servers: 3, name: 'snapshots-always', seeds: seedsUpTo(3), needsDisk: true,
      snapshotEvery: 1,
    }, scene => directedWorld(scene, {reigns: 16, hasCrashes: true}));

    scenario('snapshots of an earlier state, on five servers and a bad network', {
      ...BAD_NETWORK, points: 4, servers: 5, name: 'snapshots-lagging', seeds: seedsUpTo(2),
      needsDisk: true, snapshotEvery: 5, snapshotLag: 2,
    }, scene => timedWorld(scene, {rounds: 30, hasCrashes: true}));
  });
});
