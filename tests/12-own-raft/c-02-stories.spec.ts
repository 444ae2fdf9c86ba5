/**
 * Stories in which a server crashes at a chosen step, and must keep what it has promised.
 *
 * Each case crashes after another step. The last case crashes when the work is done.
 * Paper: §5.2, §5.3; Figure 2, "State".
 */
import {scenario} from '../../harness/protocols/own-raft';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {directedWorld} from './directed-world';
import {REPEAT_CASES, crashOverRepeat} from './late-requests';
import {S1_TO_S2, awaitLongMessage, padded, sendCommand, sendCommands} from './long-mail';
import {overwrittenTail} from './overwritten-tail';
import {
  beginWithLeader, commit, endInAgreement, give, numbered, takeTheLead, tryToCommit, tryToLead,
} from './story-verbs';
import {BAD_NETWORK, timedWorld} from './timed-world';

const DISK = {needsDisk: true} as const;

lab('12c', 'own-persistence', () => {
  section('§5.2', 'votes and terms survive', () => {
    scenario('a voter crashes, and a second candidate of the term asks it', {
      ...DISK, points: 0.5, servers: 3, name: 'forgotten-vote', cases: 5,
    }, async ({cluster, director, seed}) => {
      director.takeOver();
      await director.stand('S1', ['S3']);
      await director.stand('S2', ['S3']);
      if (seed <= 2) director.crashAtStep('S3', 1, 'send');
      await director.deliver('S1', 'S3');
      // In the last case much happens between the vote and the crash.
      for (let count = seed === 5 ? 210 : 0; count > 0; count--) await director.repeat('S1', 'S3');
      for (let boots = seed % 2 === 0 ? 2 : 1; boots > 0; boots--) await director.reboot('S3');
      await director.exchange('S2', ['S3'], {until: () => cluster.leads('S2')});
      await director.deliver('S3', 'S1');
    });

    scenario('a candidate wins and crashes, and a second candidate of the term asks it', {
      ...DISK, points: 0.25, servers: 3, name: 'forgotten-own-vote',
    }, async ({cluster, director}) => {
      director.takeOver();
      await director.stand('S1', ['S3']);
      await director.stand('S2', ['S3']);
      await director.exchange('S1', ['S3'], {until: () => cluster.leads('S1')});
      director.lose('S1');
      await director.reboot('S1');
      await director.exchange('S2', ['S1']);
    });

    scenario('a voter refuses one candidate, votes for the next, and crashes', {
      ...DISK, points: 0.25, servers: 5, name: 'later-vote',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S2', 'S3', 'S4'], ['not on S5']);
      director.lose('S1');
      for (const server of ['S1', 'S2', 'S3', 'S4']) await director.reboot(server);
      for (const candidate of ['S5', 'S1', 'S2']) await director.stand(candidate, ['S3', 'S4']);
      for (const voter of ['S3', 'S4']) await director.deliver('S5', voter);
      await director.exchange('S1', ['S3', 'S4'], {until: () => scene.cluster.leads('S1')});
      for (const voter of ['S3', 'S4']) await director.reboot(voter);
      await director.exchange('S2', ['S3', 'S4']);
    });

    scenario('a voter crashes at any step of entering a term, and the term before asks again', {
      ...DISK, points: 0.25, servers: 5, name: 'half-a-term', cases: 3, unsynced: 'all survive',
    }, async ({cluster, director, seed}) => {
      director.takeOver();
      await director.stand('S1', ['S3', 'S4']);
      await director.stand('S2', ['S3', 'S5']);
      await director.exchange('S1', ['S3', 'S4'], {until: () => cluster.leads('S1')});
      director.lose('S1');
      await director.exchange('S2', ['S5']);
      await director.reboot('S1');
      await director.elect('S1', ['S4', 'S5']);
      director.lose('S1');
      // A heartbeat brings S3 the later term, in which it has no vote.
      director.crashAtStep('S3', seed);
      await director.heartbeat('S1', ['S3']);
      await director.reboot('S3');
      await director.exchange('S2', ['S3']);
    });

    scenario('a leader crashes, and the votes that elected it arrive again', {
      ...DISK, points: 0.25, servers: 3, name: 'votes-again',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      // A leader may send an entry before it has saved it.
      director.crashAtStep('S1', 1, 'send');
      await sendCommand(scene, S1_TO_S2, padded('a'));
      for (const follower of ['S2', 'S3']) await director.deliver('S1', follower);
      await director.reboot('S1');
      for (const voter of ['S2', 'S3']) await director.repeat(voter, 'S1');
      await tryToCommit(scene, 'S1', ['S2', 'S3'], ['b']);
      await endInAgreement(scene);
    });

    scenario('a follower crashes, and the leader of an earlier term reaches it', {
      ...DISK, points: 0.5, servers: 3, name: 'forgotten-term', cases: 2,
    }, async scene => {
      const {director, seed} = scene;
      await beginWithLeader(scene);
      await director.elect('S2', ['S3']);
      if (seed === 2) await commit(scene, 'S2', ['S3'], ['of the new leader']);
      await director.reboot('S3');
      await tryToCommit(scene, 'S1', ['S3'], ['of the old leader']);
      await commit(scene, 'S2', ['S3'], ['later']);
      await endInAgreement(scene);
    });
  });

  section('§5.3', 'entries survive', () => {
    scenario('a follower crashes at any step of storing entries', {
      ...DISK, points: 0.25, servers: 3, name: 'follower-crashes', cases: 6,
    }, async scene => {
      const {director, seed} = scene;
      await beginWithLeader(scene);
      await sendCommands(scene, S1_TO_S2, {name: 'a', count: 3});
      director.crashAtStep('S2', Math.ceil(seed / 2), seed % 2 === 1 ? 'send' : 'append');
      await director.replicate('S1', ['S2']);
      director.lose('S1');
      await director.reboot('S2');
      await takeTheLead(scene, 'S2', ['S3']);
      await endInAgreement(scene);
    });

    scenario('a follower crashes at any step of a request that repeats its entries', {
      ...DISK, points: 0.25, servers: 5, name: 'repeat-crashes', cases: REPEAT_CASES,
      unsynced: 'all survive',
    }, crashOverRepeat);

    scenario('a leader crashes at any step of taking a command', {
      ...DISK, points: 0.25, servers: 3, name: 'leader-crashes', cases: 6,
    }, async scene => {
      const {director, seed} = scene;
      await beginWithLeader(scene);
      if (seed < 6) director.crashAtStep('S1', seed);
      await sendCommand(scene, S1_TO_S2, padded('a'));
      await director.exchange('S1', ['S2']);
      director.lose('S1');
      await director.reboot('S1');
      await tryToLead(scene, seed % 2 === 1 ? 'S3' : 'S1', [seed % 2 === 1 ? 'S1' : 'S3']);
      await endInAgreement(scene);
    });

    scenario('a server crashes at any step of replacing entries, on a disk that writes early', {
      ...DISK, points: 0.25, servers: 3, name: 'conflict-crashes', cases: 6,
      unsynced: 'all survive',
    }, async scene => {
      const {director, seed} = scene;
      await beginWithLeader(scene);
      await commit(scene, 'S1', ['S2'], ['not on S3']);
      await give(scene, 'S1', numbered('lost', 5));
      director.lose('S1');
      await director.elect('S2', ['S3']);
      director.lose('S2');
      if (seed < 6) director.crashAtStep('S1', seed);
      await tryToCommit(scene, 'S2', ['S1'], ['kept']);
      director.lose('S2');
      await director.reboot('S1');
      await tryToLead(scene, 'S1', ['S3']);
      await endInAgreement(scene);
    });

    scenario('a server with old entries enters a later term, crashes, and asks for votes', {
      ...DISK, points: 0.25, servers: 3, name: 'old-entries',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      await give(scene, 'S1', numbered('lost', 4));
      director.lose('S1');
      await takeTheLead(scene, 'S2', ['S3']);
      director.lose('S2');
      await director.reboot('S1');
      for (let count = 0; count < 2; count++) await director.stand('S1', ['S3']);
      await director.reboot('S1');
      await tryToLead(scene, 'S1', ['S3']);
      await endInAgreement(scene);
    });

    scenario('entries that were overwritten stay gone after a crash', {
      ...DISK, points: 0.25, servers: 5, name: 'overwritten-tail',
    }, scene => overwrittenTail(scene));

    scenario('a follower gets the first of many old entries, crashes, and asks for votes', {
      ...DISK, points: 0.25, servers: 3, name: 'first-of-many',
    }, async scene => {
      const {director} = scene;
      await beginWithLeader(scene);
      // Many leaders send no more than a megabyte at a time.
      const large = 'a'.repeat(1_000_000);
      await commit(scene, 'S1', ['S2'], [large, 'b']);
      director.lose('S1');
      await director.elect('S2', ['S1']);
      const request = await awaitLongMessage(scene, {leader: 'S2', follower: 'S3'},
        {content: 'the entries that it lacks', lengthMin: large.length});
      await director.deliverThese(request);
      director.lose('S2');
      await director.reboot('S3');
      await tryToLead(scene, 'S3', ['S1']);
      await endInAgreement(scene);
    });

    scenario('a server alone keeps any string over several crashes', {
      ...DISK, points: 0.25, servers: 1, name: 'alone-crashes',
    }, async ({cluster, director}) => {
      for (const command of ['', 'null', '0', 'a "b" \\\n', 'Grüße 🙂']) {
        await cluster.one(command, {servers: 1});
        await director.reboot('S1');
      }
      await cluster.one('last', {servers: 1});
    });
  });

  section('Figure 2', 'random crashes', () => {
    scenario('short reigns and aimed crashes, on three servers', {
      ...DISK, points: 0.5, servers: 3, name: 'crashes-three', seeds: seedsUpTo(8),
      unsynced: 'a prefix may survive',
    }, scene => directedWorld(scene, {reigns: 12, hasCrashes: true}));

    scenario('short reigns and aimed crashes, on five servers', {
      ...DISK, points: 0.5, servers: 5, name: 'crashes-five', seeds: seedsUpTo(3),
    }, scene => directedWorld(scene, {reigns: 12, hasCrashes: true}));

    scenario('crashes, cuts and a bad network', {
      ...DISK, ...BAD_NETWORK, points: 0.5, servers: 3, name: 'bad-network-crashes',
      seeds: seedsUpTo(3), unsynced: 'a prefix may survive',
    }, scene => timedWorld(scene, {rounds: 30, hasCrashes: true}));
  });
});
