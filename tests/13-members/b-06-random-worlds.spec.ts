/**
 * Members and leaders change while clients work, and while servers and links fail.
 *
 * Source: Ongaro's dissertation, chapter 4.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {insistOn} from './b-expectations';
import {
  changeAmongClients, changeAmongCommands, replaceVoters, WITH_CLIENTS, WITH_COMMANDS,
} from './b-random-world';

lab('13b', 'changes', () => {
  section('dissertation §4.1', 'changes in trouble', () => {
    // S4 never hears of another leader than S3, and a client may try S4 right after S3.
    scenario('a removed learner does not send clients to a dead leader for ever', {
      points: 0.1, name: 'stale-hint', servers: 4, voters: 3, clients: 1,
    }, async ({cluster, clients}) => {
      await cluster.letLead('S3');
      await insistOn(cluster, 'S3', 'add S4');
      await cluster.runFor(cluster.settings.electionTimeoutMs);
      await clients.set('C1', 'x', 'before');
      await insistOn(cluster, 'S3', 'remove S4');

      cluster.switchOff('S3');
      await clients.get('C1', 'x');
    });

    scenario('clients are served while every voter is replaced', {
      points: 0.2, name: 'all-replaced', servers: 6, voters: 3, clients: 3, snapshotBytes: 1_000,
      seeds: seedsUpTo(3),
    }, replaceVoters);

    scenario('no committed entry is lost while members change and everything fails', {
      ...WITH_COMMANDS, points: 0.4, name: 'random-changes', servers: 5, voters: 3,
      seeds: seedsUpTo(10),
      mustReach: ['promote', 'remove', 'transfer', 'restart', 'snapshot installed'],
    }, scene => changeAmongCommands(scene, 30));

    scenario('clients get linearizable answers while members change and everything fails', {
      ...WITH_CLIENTS, points: 0.3, name: 'random-changes-clients', servers: 5, voters: 3,
      clients: 3, seeds: seedsUpTo(6),
      mustReach: ['promote', 'remove', 'transfer', 'restart', 'snapshot taken'],
    }, scene => changeAmongClients(scene, 40));
  });
});
