/**
 * Many short drawn schedules search for the bugs of part d that no story aims at.
 *
 * The seeds that are listed one by one find rare bugs.
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {drawnSchedule} from './drawn-schedule';

lab('12d', 'own-snapshots', () => {
  section('§7', 'searched snapshots', () => {
    scenario('snapshots at any moment, on three servers', {
      points: 0.2, servers: 3, name: 'search-snapshots-three',
      seeds: [...seedsUpTo(35), 40, 46, 52, 97],
      needsDisk: true, unsynced: 'a prefix may survive',
    }, scene => drawnSchedule(scene, 'd'));

    scenario('snapshots at any moment, on five servers', {
      points: 0.2, servers: 5, name: 'search-snapshots-five', seeds: seedsUpTo(10),
      needsDisk: true,
    }, scene => drawnSchedule(scene, 'd'));
  });
});
