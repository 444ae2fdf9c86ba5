/** Elections in other clusters than students know. */
import {scenario} from '../../../harness/protocols/own-raft';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';
import {directedElections} from '../../12-own-raft/directed-world';
import {expectLeaderStays} from '../../12-own-raft/staying';

hiddenLab('12a', 'own-election', () => {
  section('§5.2', 'other clusters', () => {
    scenario('random elections among four servers', {
      points: 3.5, servers: 4, name: 'elections-four', seeds: seedsUpTo(4),
    }, directedElections);

    scenario('a leader of two servers stays, with slow timers', {
      points: 3.5, servers: 2, name: 'slow-two',
      settings: {heartbeatIntervalMs: 700, electionTimeoutMs: 4_000},
    }, scene => expectLeaderStays(scene, 6));
  });
});
