/** Crashes in longer lives, and on other disks, than students know. */
import {scenario} from '../../../harness/protocols/own-raft';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';
import {directedWorld} from '../../12-own-raft/directed-world';

hiddenLab('12c', 'own-persistence', () => {
  section('Figure 2', 'other disks', () => {
    scenario('many reigns and aimed crashes, on a disk that writes early', {
      points: 10, servers: 3, name: 'crashes-long', seeds: seedsUpTo(3), needsDisk: true,
      unsynced: 'all survive',
    }, scene => directedWorld(scene, {reigns: 30, hasCrashes: true}));
  });
});
