/** The public stories of lab 13b, with other clusters, other timeouts and other seeds. */
import {scenario} from '../../../harness/protocols/members';
import {hiddenLab, section} from '../../../harness/scenario';
import {
  GIVES_UP, LEAVES, ONE_AT_A_TIME, OWN_COMMIT_FIRST, PAUSES,
} from '../../13-members/b-because';
import {
  ask, beginChange, beginTransfer, beginWithS1, expectAnswer, expectCommand, expectLeaderAmong,
  expectRemovalCommitted, handOver, loseHeld, makeChanges, MOMENT_MS, settle,
} from '../../13-members/b-expectations';
import {
  changeAmongClients, changeAmongCommands, WITH_CLIENTS, WITH_COMMANDS,
} from '../../13-members/b-random-world';

hiddenLab('13b', 'changes', () => {
  section('dissertation', 'other transfers', () => {
    scenario('the leadership goes round seven servers, and past a dead one', {
      points: 2, name: 'transfer-round', servers: 7, upTo: 'transfer',
      settings: {electionTimeoutMs: 900},
    }, async ({cluster}) => {
      const {electionTimeoutMs} = cluster.settings;
      await beginWithS1(cluster);
      let leader = 'S1';
      for (const target of ['S7', 'S3', 'S1', 'S6']) {
        await handOver(cluster, leader, target);
        leader = target;
        await settle(cluster, leader);
      }

      cluster.switchOff('S2');
      await beginTransfer(cluster, leader, 'S2');
      await cluster.runFor(0.8 * electionTimeoutMs);
      await expectCommand(cluster, leader, 'no', PAUSES);
      await cluster.runFor(0.4 * electionTimeoutMs);
      await expectCommand(cluster, leader, 'yes', GIVES_UP);
    });
  });

  section('dissertation', 'other changes', () => {
    scenario('two promotions at once would outvote the old majority', {
      points: 1, name: 'two-promotions', servers: 5, voters: 3, upTo: 'changes', waitsForHarm: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'add S5');
      cluster.partition(['S1', 'S4', 'S5'], ['S2', 'S3']);
      await beginChange(cluster, 'S1', 'promote S4');
      const answer = await ask(cluster, 'S1', 'promote S5');
      await cluster.runFor(2 * MOMENT_MS);

      await cluster.letLead('S3');
      expectAnswer(cluster, {leader: 'S1', asked: 'promote S5', answer}, 'busy', ONE_AT_A_TIME);
    });

    scenario('the bug of 2015, when both leaders promote a learner', {
      points: 1, name: 'rival-promotions', servers: 6, voters: 4, upTo: 'changes',
      waitsForHarm: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S5', 'add S6');
      cluster.partition(['S1', 'S5'], ['S2', 'S3', 'S4', 'S6']);
      await beginChange(cluster, 'S1', 'promote S5');

      cluster.hold({type: 'AppendEntries', to: 'S3'});
      await cluster.letLead('S4');
      await cluster.submit('S4', 'y = 1');
      await cluster.runFor(MOMENT_MS);
      const answer = await ask(cluster, 'S4', 'promote S6');
      await cluster.runFor(2 * MOMENT_MS);

      cluster.crash('S1');
      cluster.partition(['S1', 'S3', 'S5'], ['S2', 'S4', 'S6']);
      loseHeld(cluster);
      await cluster.restart('S1');
      await cluster.letLead('S1');
      expectAnswer(cluster, {leader: 'S4', asked: 'promote S6', answer}, 'busy', OWN_COMMIT_FIRST);
    });

    scenario('five leaders in a row remove themselves', {
      points: 2, name: 'leaders-leave', servers: 7, snapshotEvery: 3,
    }, async ({cluster}) => {
      let voters = cluster.servers;
      while (voters.length > 2) {
        const leader = await expectLeaderAmong(cluster, voters);
        await settle(cluster, leader);
        await beginChange(cluster, leader, `remove ${leader}`);
        await expectRemovalCommitted(cluster, leader);
        cluster.expectRole(leader, 'follower', LEAVES);
        voters = voters.filter(voter => voter !== leader);
      }
      await cluster.one('y = 1', {servers: 2});
    });
  });

  section('dissertation', 'other worlds', () => {
    scenario('no committed entry is lost among seven machines', {
      ...WITH_COMMANDS, points: 2, name: 'random-changes-seven', servers: 7, voters: 4,
      seeds: [101, 102], mustReach: ['add'],
    }, scene => changeAmongCommands(scene, 40));

    scenario('clients get linearizable answers from a cluster that began with two voters', {
      ...WITH_CLIENTS, points: 1, name: 'random-changes-from-two', servers: 4, voters: 2,
      clients: 4, seeds: [101, 102], mustReach: ['add'],
    }, scene => changeAmongClients(scene, 40));
  });
});
