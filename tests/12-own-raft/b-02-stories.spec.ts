/**
 * Stories in which a wrong server loses a committed command, or applies one that is not.
 *
 * Paper: §5.3, §5.4.
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {expectNotApplied} from '../6-timing/agreement';
import {deposedByCandidate} from './deposed-leaders';
import {directedWorld} from './directed-world';
import {figure8} from './figure-8';
import {answersForShorterLog, lateRequests} from './late-requests';
import {S1_TO_S2, padded, replicateCommands, sendCommands, storeCommand} from './long-mail';
import {sendAgain} from './snapshot-verbs';
import {tailAndHeartbeats, tailAndShortBatches} from './stale-tails';
import {expectToWin} from './staying';
import {
  beginWithLeader, commit, endInAgreement, endWithoutCommands, give, numbered, takeTheLead,
  tryToCommit, tryToLead,
} from './story-verbs';
import {BAD_NETWORK, timedWorld} from './timed-world';
import {expectHeartbeats} from './timers';

lab('12b', 'own-replication', () => {
  section('§5.4', 'committed commands stay', () => {
    scenario('Figure 8: an entry of an earlier term is on a majority, and not yet committed', {
      points: 0.75, servers: 5, name: 'figure-8', cases: 3,
    }, scene => figure8(scene, {count: scene.seed === 2 ? 12 : 1, hasNewEntry: scene.seed === 3}));

    scenario('a server with a shorter log asks for votes', {
      points: 0.2, servers: 3, name: 'shorter-log', cases: 2,
    }, async scene => {
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S2', 'S3'], numbered('a', scene.seed === 1 ? 1 : 7));
      await commit(scene, 'S1', ['S2'], numbered('b', 3));
      scene.director.lose('S1');
      await tryToLead(scene, 'S3', ['S2']);
      await endInAgreement(scene);
    });

    scenario('a server with a longer but older log asks for votes', {
      points: 0.2, servers: 3, name: 'older-log', cases: 2,
    }, async scene => {
      const {director, seed} = scene;
      director.takeOver();
      // The second case crosses from term 9 to term 10, with a much longer log.
      for (let term = 1; seed === 2 && term < 9; term++) await director.stand('S1', ['S2']);
      await director.elect('S1', ['S2', 'S3']);
      await commit(scene, 'S1', ['S2', 'S3'], ['first']);
      await give(scene, 'S1', numbered('lost', seed === 1 ? 4 : 120));
      director.lose('S1');
      await takeTheLead(scene, 'S2', ['S3']);
      director.lose('S2');
      await tryToLead(scene, 'S1', ['S3']);
      await endInAgreement(scene);
    });

    scenario('a server refuses a short log, and then votes for a full one in the same term', {
      points: 0.2, servers: 5, name: 'second-candidate', about: ['deserved-votes-elect'],
    }, async scene => {
      const {cluster, director} = scene;
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S2', 'S3', 'S4'], ['not on S5']);
      director.lose('S1');
      const term = cluster.termOf('S1');
      await director.stand('S5', []);
      for (const voter of ['S3', 'S4']) await director.deliver('S5', voter);
      await director.stand('S2', []);
      // A server that has just heard its leader may ignore candidates.
      const isOneTerm = ['S2', 'S3', 'S4'].every(server => cluster.termOf(server) === term + 1);
      director.needs(isOneTerm, 'bring the voters into the candidates\' term');
      await expectToWin(scene, 'S2', ['S3', 'S4']);
    });

    scenario('a candidate that has fallen behind asks the server that voted for it before', {
      points: 0.2, servers: 5, name: 'voted-before',
    }, async scene => {
      const {director} = scene;
      director.takeOver();
      await director.stand('S1', ['S3', 'S5']);
      await director.stand('S2', ['S4', 'S5']);
      await director.exchange('S1', ['S3']);
      director.lose('S1');
      await director.exchange('S2', ['S4', 'S5']);
      await commit(scene, 'S2', ['S3', 'S4'], ['not on S1 and S5']);
      director.lose('S2');
      await tryToLead(scene, 'S1', ['S3', 'S5']);
      await endInAgreement(scene);
    });

    scenario('two of four servers commit nothing', {
      points: 0.2, servers: 4, name: 'half-commits',
    }, async scene => {
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S3', 'S4'], ['not on S2']);
      scene.director.lose('S1');
      await tryToCommit(scene, 'S1', ['S2'], ['on two']);
      await scene.director.repeat('S2', 'S1');
      expectNotApplied(scene.cluster, 'on two');
      await endInAgreement(scene);
    });
  });

  section('§5.3', 'late and doubled messages', () => {
    scenario('old requests arrive again after newer ones', {
      points: 0.125, servers: 5, name: 'late-requests', cases: 2,
    }, lateRequests);

    scenario('answers arrive when the leader\'s log has grown', {
      points: 0.125, servers: 5, name: 'grown-log',
    }, answersForShorterLog);

    scenario('a request for a vote arrives a term late, and takes nobody\'s vote away', {
      points: 0.125, servers: 5, name: 'late-candidacy', about: ['deserved-votes-elect'],
    }, async scene => {
      const {cluster, director} = scene;
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S2', 'S3', 'S4'], ['not on S5']);
      director.lose('S1');
      const term = cluster.termOf('S1');
      await director.stand('S2', []);
      for (const candidate of ['S5', 'S5', 'S4', 'S4']) await director.stand(candidate, []);
      // S3 enters the later term, but refuses the short log of S5. So its vote is still free.
      await director.deliver('S5', 'S3');
      await director.deliver('S2', 'S3');
      await director.deliver('S5', 'S2');
      const isOneTerm = ['S2', 'S3', 'S4'].every(server => cluster.termOf(server) === term + 2);
      director.needs(isOneTerm, 'bring the voters into the candidates\' term');
      await expectToWin(scene, 'S4', ['S2', 'S3']);
    });

    scenario('all answers for a command are lost, and no further command comes', {
      points: 0.125, servers: 3, name: 'asks-again',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      const {index} = await storeCommand(scene, S1_TO_S2, padded('a'));
      await director.runClocks(['S1'], scene.cluster.settings.heartbeatIntervalMs);
      await director.deliver('S1', 'S3');
      for (const follower of ['S2', 'S3']) director.lose(follower);
      await endWithoutCommands(scene, 'S1', index);
    });

    scenario('answers to a leader arrive when it leads a later term', {
      points: 0.125, servers: 5, name: 'late-answers', cases: 2,
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      await sendCommands(scene, S1_TO_S2, {name: 'lost', count: 6});
      // A remote call takes only its first answer, so in the second case that one is late.
      if (scene.seed === 1) await director.replicate('S1', ['S2']);
      else await sendAgain(scene, 'S1', 'S2');
      director.setAside('S2', 'S1');
      director.lose('S1');
      await takeTheLead(scene, 'S3', ['S4', 'S5']);
      await commit(scene, 'S3', ['S1', 'S4'], ['kept']);
      director.lose('S3');

      await director.elect('S1', ['S4', 'S5']);
      await director.repeat('S2', 'S1');
      await tryToCommit(scene, 'S1', ['S4'], ['on two']);
      await director.repeat('S2', 'S1');
      await director.replicate('S1', ['S4']);
      expectNotApplied(scene.cluster, 'on two');
      await endInAgreement(scene);
    });

    scenario('a follower with entries of an old leader hears only heartbeats of the new one', {
      points: 0.125, servers: 5, name: 'stale-tail', cases: 2,
    }, scene => (scene.seed === 1 ? tailAndHeartbeats(scene) : tailAndShortBatches(scene)));
  });

  section('§5.3', 'commands and followers of all kinds', () => {
    scenario('a follower whose answers are lost stays a follower', {
      points: 0.2, servers: 5, name: 'lost-answers',
      about: ['leader-sends-to-everybody', 'waits-a-whole-timeout'],
    }, async scene => {
      const {cluster, director} = scene;
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S2', 'S3'], numbered('a', 3));
      director.lose('S1');
      await director.elect('S2', ['S3', 'S4']);
      // S5 lacks entries and must refuse every request, but the leader never learns why.
      cluster.cutOneWay('S5', 'S2');
      await director.handBack();
      await give(scene, 'S2', ['b']);
      const durationMs = Math.ceil(1.2 * cluster.timing.electionTimeoutMaxMs);
      await expectHeartbeats(scene, 'S2', () => cluster.runFor(durationMs));
      cluster.heal();
      await cluster.one('last', {servers: 5});
    });

    scenario('a leader that refuses a later candidate waits before it stands again', {
      points: 0.15, servers: 3, name: 'deposed-by-candidate',
      about: ['former-leader-waits', 'former-leader-times-out'],
    }, deposedByCandidate);

    scenario('a new leader commits the many entries that it inherits', {
      points: 0.15, servers: 3, name: 'inherits',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      await give(scene, 'S1', numbered('a', 60));
      director.lose('S1');
      await director.stand('S2', ['S3']);
      await director.deliver('S2', 'S3');
      director.lose('S2');
      await director.elect('S1', ['S3']);
      scene.cluster.isolate('S2');
      await director.handBack();
      await scene.cluster.one('last', {servers: 2});
    });

    scenario('followers learn from a new leader what the old one has committed', {
      points: 0.15, servers: 5, name: 'learns-later',
    }, async scene => {
      const {cluster, director} = scene;
      await beginWithLeader(scene);
      // S3 gets one entry more than S2, and does not hear that any of them is committed.
      const index = await replicateCommands(scene, S1_TO_S2, {name: 'a', count: 1});
      await give(scene, 'S1', ['lost']);
      await sendAgain(scene, 'S1', 'S3');
      await director.deliver('S3', 'S1');
      await director.heartbeat('S1', ['S2']);
      director.lose('S1');
      await director.elect('S2', ['S4', 'S5']);
      await director.replicate('S2', ['S1']);
      await endWithoutCommands(scene, 'S2', cluster.lastApplied('S2') >= index ? index : 0);
    });

    scenario('a follower catches up on 600 commands', {
      points: 0.15, servers: 3, name: 'long-log',
    }, async scene => {
      await beginWithLeader(scene);
      const index = await give(scene, 'S1', numbered('a', 600));
      scene.director.lose('S1');
      await endWithoutCommands(scene, 'S1', index);
    });

    scenario('small and large commands keep their order', {
      points: 0.15, servers: 3, name: 'large',
    }, async scene => {
      const {cluster} = scene;
      await cluster.one('first', {servers: 3});
      const commands = [1, 3_000, 3_000, 1, 40_000, 40_000, 1].map((length, n) =>
        `${n}`.padEnd(length, '.'));
      await give(scene, await cluster.checkOneLeader(), commands);
      await cluster.one('last', {servers: 3});
    });

    scenario('a command is any string, and equal commands are two commands', {
      points: 0.15, servers: 3, name: 'any-string',
    }, async ({cluster}) => {
      const odd = ['', 'same', 'same', 'null', '0', 'a "b" \\ /\n\t<&>', 'Grüße, 世界 🙂'];
      for (const command of odd) await cluster.one(command, {servers: 3, retry: false});
    });

    scenario('a server alone commits by itself', {
      points: 0.15, servers: 1, name: 'commits-alone',
    }, async ({cluster}) => {
      for (const command of ['a', 'b']) await cluster.one(command, {servers: 1, retry: false});
    });
  });

  section('§5.4', 'random worlds', () => {
    scenario('short reigns and late mail, on three servers', {
      points: 0.25, servers: 3, name: 'reigns-three', seeds: seedsUpTo(8),
    }, scene => directedWorld(scene, {reigns: 12}));

    scenario('short reigns and late mail, on five servers', {
      points: 0.25, servers: 5, name: 'reigns-five', seeds: seedsUpTo(4),
    }, scene => directedWorld(scene, {reigns: 12}));

    scenario('cuts, and a network that loses, doubles and reorders', {
      ...BAD_NETWORK, points: 0.25, servers: 3, name: 'bad-network', seeds: seedsUpTo(3),
    }, scene => timedWorld(scene, {rounds: 30}));
  });
});
