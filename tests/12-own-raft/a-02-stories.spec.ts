/**
 * Stories that make two leaders in one term, if a server miscounts or gives two votes.
 *
 * The director runs one clock at a time, and delivers each message by hand.
 * Paper: §5.2.
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {answersAfterVictory} from './deposed-leaders';
import {directedElections} from './directed-world';
import {expectToFollow, expectToWin} from './staying';
import {expectVoterWaits, giveTimeToEnter} from './timers';

lab('12a', 'own-election', () => {
  section('§5.2', 'one leader in a term', () => {
    scenario('two candidates of one term ask the same server', {
      points: 0.25, servers: 3, name: 'one-vote',
    }, async ({director}) => {
      director.takeOver();
      await director.stand('S1', ['S3']);
      await director.stand('S2', ['S3']);
      await director.deliver('S1', 'S3');
      await director.deliver('S2', 'S3');
      await director.exchange('S3', ['S1', 'S2']);
    });

    scenario('two of four servers are no majority', {
      points: 0.25, servers: 4, name: 'half',
    }, async ({director}) => {
      director.takeOver();
      await director.stand('S1', ['S2']);
      await director.stand('S3', ['S4']);
      await director.exchange('S1', ['S2']);
      await director.exchange('S3', ['S4']);
    });

    scenario('a vote that arrives twice counts once', {
      points: 0.25, servers: 5, name: 'vote-twice', cases: 2,
    }, async ({director, seed}) => {
      director.takeOver();
      await director.stand('S1', ['S2', 'S4']);
      await director.stand('S3', ['S4', 'S5']);
      // In the second case S2 votes, and then answers a request of the term before.
      const oldRequests = seed === 2 ? director.heldMail('S1', 'S2') : [];
      if (seed === 2) {
        director.lose('S1');
        await director.stand('S1', ['S2', 'S4']);
        await director.stand('S3', ['S4', 'S5']);
      }
      await director.exchange('S3', ['S4', 'S5']);
      await director.exchange('S1', ['S2']);
      await director.deliverThese(oldRequests);
      await director.exchange('S1', ['S2']);
      await director.repeat('S2', 'S1');
    });

    scenario('a vote of an earlier term arrives late', {
      points: 0.25, servers: 3, name: 'late-vote', cases: 2,
    }, async ({cluster, director, seed}) => {
      director.takeOver();
      await director.stand('S1', ['S3']);
      const oldRequests = director.heldMail('S1', 'S2');
      if (seed === 1) await director.deliver('S1', 'S2');
      else await director.stand('S3', ['S2']);
      await director.stand('S1', ['S3']);
      await director.elect('S3', ['S2']);
      // In the second case the request is late too, so S2 refuses it.
      if (seed === 2) await director.deliverThese(oldRequests);
      director.needs(cluster.termOf('S3') === cluster.termOf('S1'), 'elect S3 in the term of S1');
      await director.deliver('S2', 'S1');
    });

    scenario('answers arrive late for an election that the server has won', {
      points: 0.25, servers: 5, name: 'won-before', cases: 4,
    }, answersAfterVictory);

    scenario('votes of an earlier election count no longer', {
      points: 0.25, servers: 5, name: 'old-votes',
    }, async ({director}) => {
      director.takeOver();
      await director.stand('S1', ['S2', 'S3']);
      await director.exchange('S1', ['S2']);
      await director.stand('S1', ['S2', 'S3']);
      await director.exchange('S1', ['S3']);
      await director.stand('S5', ['S2', 'S4']);
      await director.stand('S5', ['S2', 'S4']);
      await director.exchange('S5', ['S2', 'S4']);
    });
  });

  section('§5.1', 'terms', () => {
    scenario('a server that voted in one term votes again in the next', {
      points: 0.2, servers: 3, name: 'next-term', about: ['deserved-votes-elect'],
    }, async scene => {
      const {cluster, director} = scene;
      director.takeOver();
      await director.stand('S1', ['S3']);
      await director.stand('S2', ['S3']);
      await director.deliver('S1', 'S3');
      await director.stand('S2', ['S3']);
      director.lose('S3');
      director.needs(cluster.termOf('S2') > cluster.termOf('S1'), 'bring S2 into a later term');
      await expectToWin(scene, 'S2', ['S3']);
    });

    scenario('a winner stays the leader when its rival refuses it, and asks for its vote', {
      points: 0.2, servers: 3, name: 'rival', about: ['deserved-votes-elect'],
    }, async scene => {
      const {director} = scene;
      director.takeOver();
      await director.stand('S1', ['S3']);
      await director.stand('S2', ['S3']);
      await director.exchange('S1', ['S3'], {until: () => scene.cluster.leads('S1')});
      await expectToWin(scene, 'S1', ['S2', 'S3']);
    });

    scenario('a candidate hears the winner of its term, and follows', {
      points: 0.2, servers: 3, name: 'loser-follows', about: ['beaten-candidate-follows'],
    }, async scene => {
      const {cluster, director} = scene;
      director.takeOver();
      await director.stand('S1', ['S3']);
      await director.stand('S2', ['S3']);
      await director.exchange('S1', ['S3'], {until: () => cluster.leads('S1')});
      director.lose('S1');
      await director.runClocks(['S1'], 2 * cluster.settings.heartbeatIntervalMs);
      await expectToFollow(scene, 'S2', 'S1', () => director.deliver('S1', 'S2'));
    });

    scenario('a server that gives its vote starts its timeout anew', {
      points: 0.2, servers: 3, name: 'vote-resets', cases: 5, about: ['waits-a-whole-timeout'],
    }, expectVoterWaits);

    scenario('leaders of twelve terms follow each other, and their old mail arrives', {
      points: 0.2, servers: 3, name: 'twelve-terms', cases: 2,
      about: ['takes-up-a-later-term', 'old-leaders-unseat-nobody'],
    }, async scene => {
      const {cluster, director} = scene;
      director.takeOver();
      for (let term = 0; term < 12; term++) {
        const [next, voter, old] = [0, 1, 2].map(n => cluster.servers[(term + n) % 3]!);
        await director.elect(next!, [voter!]);
        // The old leader learns of the new term from an answer, or from a request.
        if (scene.seed === 1) await director.heartbeat(old!, [next!]);
        else await director.heartbeat(next!, [old!]);
        await giveTimeToEnter(scene, old!);
        await director.replicate(next!, [voter!, old!]);
      }
    });
  });

  section('§5.2', 'random elections', () => {
    scenario('candidates, votes and late mail in any order', {
      points: 0.05, servers: 3, name: 'random-elections', seeds: seedsUpTo(10),
    }, directedElections);
  });
});
