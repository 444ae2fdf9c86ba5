/**
 * Members and leaders change while clients work, and while servers and links fail.
 *
 * Source: Ongaro's dissertation, chapter 4.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {
  changeAmongClients, changeAmongCommands, replaceVoters, WITH_CLIENTS, WITH_COMMANDS,
} from './b-random-world';

lab('13b', 'changes', () => {
  section('dissertation', 'changes in trouble', () => {
    scenario('clients are served while every voter is replaced', {
      points: 0.3, name: 'all-replaced', servers: 6, voters: 3, clients: 3, snapshotBytes: 1_000,
      seeds: seedsUpTo(3),
    }, replaceVoters);

    scenario('no committed entry is lost while members change and everything fails', {
      ...WITH_COMMANDS, points: 0.4, name: 'random-changes', servers: 5, voters: 3,
      seeds: seedsUpTo(6),
      mustReach: [
        'promote', 'remove', 'leader removes itself', 'transfer', 'restart', 'snapshot taken',
      ],
    }, scene => changeAmongCommands(scene, 30));

    scenario('clients get linearizable answers while members change and everything fails', {
      ...WITH_CLIENTS, points: 0.3, name: 'random-changes-clients', servers: 5, voters: 3,
      clients: 3, seeds: seedsUpTo(4),
      mustReach: ['promote', 'remove', 'transfer', 'restart', 'snapshot taken'],
    }, scene => changeAmongClients(scene, 20));
  });
});
