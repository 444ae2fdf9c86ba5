/**
 * The same rules with other clusters, and beside servers that somebody else wrote.
 */
import {scenario, table} from '../../../harness/protocols/paxos';
import {hiddenLab, section, seedsUpTo} from '../../../harness/scenario';
import {accept, accepted, expectAnswer, prepare, promised, refused} from '../../9-paxos/messages';
import type {Conversation} from '../../9-paxos/messages';
import {playRandomWorld} from '../../9-paxos/random-world';

const conditions = {
  delayMsMin: 0, delayMsMax: 40, lossProbability: 0.15, duplicationProbability: 0.15,
} as const;

hiddenLab(9, 'paxos', () => {
  section('the acceptor', 'long conversations', () => {
    const rows: readonly Conversation[] = [
      {
        because: 'the later of two promises counts', heard: [prepare(12), prepare(3)],
        asked: accept(9, 'milk'), answers: [refused(9, 12)],
      },
      {
        because: 'the last of three proposals is the latest',
        heard: [accept(2, 'milk'), accept(9, 'water'), accept(12, 'juice')],
        asked: prepare(15), answers: [promised(15, '12:juice')],
      },
      {
        because: 'a refusal changes nothing',
        heard: [prepare(12), accept(9, 'milk')], asked: accept(12, 'water'),
        answers: [accepted(12)],
      },
    ];

    table('an acceptor answers the last of several messages', {
      servers: 3, played: ['S2', 'S3'], points: 1, name: 'long-conversation',
    }, rows, ({paxos}, row) => expectAnswer(paxos, row));
  });

  section('agreement', 'other clusters', () => {
    scenario('half of four servers is no majority', {
      points: 1, name: 'half-of-four', servers: 4,
    }, async ({paxos}) => {
      paxos.partition(['S1', 'S2'], ['S3', 'S4']);
      await paxos.propose('S1', 'tea');
      await paxos.propose('S3', 'milk');
      await paxos.deliver();
      paxos.expectNothingLearned('two of four servers are not a majority');

      paxos.heal();
      await paxos.insist('S4', 'water');
      await paxos.expectAgreement();
    });

    scenario('seven servers agree, whatever has failed before', {
      points: 1, name: 'random-seven', servers: 7, retries: true, conditions,
      seeds: seedsUpTo(10),
    }, async scene => {
      await playRandomWorld(scene, 40);
      await scene.paxos.expectAgreement({withinMs: 60_000});
    });

    scenario('servers agree with others that somebody else wrote', {
      points: 1, name: 'mixed', servers: 3, retries: true, conditions, reference: ['S2', 'S3'],
      seeds: seedsUpTo(10),
    }, async scene => {
      await playRandomWorld(scene, 20);
      await scene.paxos.expectAgreement({withinMs: 60_000});
    });
  });

  section('progress', 'three at once', () => {
    scenario('a fight of three ends, however slow the network is today', {
      points: 1, name: 'three-proposers', servers: 5, retries: true, seeds: seedsUpTo(20),
    }, async ({paxos, chance}) => {
      paxos.slowAccepts(chance.between(20, 2_000));
      for (const server of ['S1', 'S3', 'S5']) {
        await paxos.propose(server, server);
        await paxos.runFor(chance.between(0, 50));
      }
      await paxos.expectAgreement({withinMs: 60_000});
    });
  });
});
