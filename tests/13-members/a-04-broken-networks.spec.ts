/**
 * Random worlds: the cluster is safe whatever fails, and available while a quorum is connected.
 *
 * Source: Ongaro's dissertation, §6.2 and §9.6.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {CRUEL, breakLinks, surviveFaults} from './a-random-world';

lab('13a', 'available', () => {
  section('dissertation §9.6', 'broken networks', () => {
    scenario('three voters find a lasting leader, whichever links of one of them break', {
      servers: 4, voters: 3, upTo: 'check-quorum', points: 0.3, name: 'links-three',
      seeds: seedsUpTo(4), mustReach: ['leader replaced', 'leader kept'],
    }, scene => breakLinks(scene, {rounds: 4}));

    scenario('five voters find a lasting leader while any three reach each other', {
      servers: 5, upTo: 'check-quorum', points: 0.3, name: 'links-five',
      seeds: seedsUpTo(4), mustReach: ['leader replaced', 'leader kept'],
    }, scene => breakLinks(scene, {rounds: 4}));

    scenario('four voters among five machines agree again after random faults of every kind', {
      ...CRUEL, servers: 5, voters: 4, upTo: 'check-quorum', points: 0.4, name: 'random-faults',
      seeds: seedsUpTo(6), mustReach: ['re-election', 'restart'],
    }, scene => surviveFaults(scene, {rounds: 14}));
  });
});
