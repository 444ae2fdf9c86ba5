/**
 * Only voters count: in elections, in commits and in reads.
 *
 * Source: Ongaro's dissertation, §4.1.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {expectAllowed} from '../6-timing/reads';
import {LATER_TERM, ONLY_CANDIDATES, OWN_TERM, VOTERS_COMMIT, VOTERS_ELECT} from './a-because';
import {appendAlone, copyLog, cutOff, raiseTerm} from './a-played-messages';
import {goOnWithBareQuorum} from './a-stories';
import {commit, listSpares, listVoters, timeouts, waitForLeader} from './a-verbs';

const THREE_OF_FIVE = {servers: 5, voters: 3, upTo: 'quorum'} as const;

lab('13a', 'available', () => {
  section('dissertation §4.1', 'counting a quorum', () => {
    scenario('two of three voters elect, commit and read, although there are five machines', {
      ...THREE_OF_FIVE, points: 0.2, name: 'two-of-three',
    }, scene => goOnWithBareQuorum(scene, VOTERS_ELECT));

    scenario('the votes of spare machines elect nobody', {
      ...THREE_OF_FIVE, points: 0.15, name: 'spare-votes',
    }, async ({cluster}) => {
      const vote = {type: 'RequestVoteResults', term: 1, voteGranted: true} as const;
      cluster.switchOff('S2', 'S3');
      await cluster.startElection('S1');

      for (const spare of listSpares(cluster)) await cluster.receive('S1', spare, vote);
      cluster.expectRole('S1', 'candidate', VOTERS_ELECT);

      await cluster.receive('S1', 'S2', vote);
      cluster.expectRole('S1', 'leader', VOTERS_ELECT);
    });

    scenario('the copies on spare machines commit nothing', {
      ...THREE_OF_FIVE, points: 0.15, name: 'spare-copies',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, VOTERS_ELECT);
      await commit(cluster, leader, VOTERS_COMMIT);
      const {commitIndex} = cluster.view(leader).state;

      cutOff(cluster, leader);
      await cluster.submit(leader, 'on no other voter');
      await copyLog(cluster, leader, {to: listSpares(cluster)});

      cluster.expectCommitIndex(leader, commitIndex, VOTERS_COMMIT);
    });

    // Every read is checked as it is allowed, so the story needs no expectation for that.
    scenario('the answers of spare machines confirm no read', {
      ...THREE_OF_FIVE, points: 0.15, name: 'spare-reads',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, VOTERS_ELECT);
      await commit(cluster, leader, VOTERS_COMMIT);
      let round = 0;
      cluster.listen(({message}) => {
        if (message.type === 'AppendEntries') round = message.round ?? round;
      });

      cutOff(cluster, leader);
      const read = cluster.beginRead(leader);
      await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);
      await copyLog(cluster, leader, {to: listSpares(cluster), round});
      await cluster.runFor(cluster.settings.heartbeatIntervalMs);

      cluster.heal();
      await expectAllowed(cluster, [read], timeouts(cluster, 1));
    });

    scenario('half of four voters can neither commit nor elect', {
      servers: 5, voters: 4, upTo: 'quorum', points: 0.25, name: 'two-halves',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, VOTERS_ELECT);
      const [follower = '', ...otherHalf] = listVoters(cluster, leader);
      await cluster.one('before', {servers: 4});
      const {commitIndex} = cluster.view(leader).state;

      cluster.partition([leader, follower], otherHalf);
      await cluster.submit(leader, 'on two of four');
      await cluster.runFor(timeouts(cluster, 4));

      cluster.expectCommitIndex(leader, commitIndex, VOTERS_COMMIT);
      cluster.checkNoLeader({among: otherHalf});
    });

    scenario('a candidate counts no refusal, no old vote and no vote twice', {
      servers: 6, voters: 5, upTo: 'quorum', points: 0.25, name: 'false-votes',
    }, async ({cluster}) => {
      const answer = (voter: string, term: number, voteGranted: boolean): Promise<unknown> =>
        cluster.receive('S1', voter, {type: 'RequestVoteResults', term, voteGranted});
      cluster.switchOff(...listVoters(cluster, 'S1'));
      await cluster.startElection('S1');
      await cluster.startElection('S1');

      await answer('S2', 2, true);
      await answer('S2', 2, true);
      await answer('S3', 2, false);
      await answer('S4', 1, true);
      cluster.expectRole('S1', 'candidate', VOTERS_ELECT);

      await answer('S5', 7, false);
      cluster.expectTerm('S1', 7, LATER_TERM);
    });

    scenario('votes that arrive after a restart elect nobody', {
      ...THREE_OF_FIVE, points: 0.05, name: 'late-votes',
    }, async ({cluster}) => {
      cluster.hold({type: 'RequestVoteResults'});
      await cluster.startElection('S1');
      await cluster.deliver();

      cluster.crash('S1');
      await cluster.restart('S1');
      await cluster.release();

      cluster.expectRole('S1', 'follower', ONLY_CANDIDATES);
    });

    // This is Figure 8 of the paper. S3 could still win with S2's vote, and overwrite S1's entries.
    scenario('a leader does not commit an entry of an earlier term by counting copies', {
      ...THREE_OF_FIVE, points: 0.15, name: 'earlier-term',
    }, async ({cluster}) => {
      cluster.hold({from: 'S1'});
      cluster.isolate('S3');
      const lastIndex = await appendAlone(cluster, 'S1', {term: 1, count: 1});
      await appendAlone(cluster, 'S3', {term: 2, count: 1});
      await raiseTerm(cluster, 'S1', 2);
      await appendAlone(cluster, 'S1', {term: 3, count: 1});

      await copyLog(cluster, 'S1', {to: ['S2'], lastIndex});

      cluster.expectCommitIndex('S1', 0, OWN_TERM);
    });

    scenario('a voter that lags behind does not hold commitIndex back', {
      ...THREE_OF_FIVE, points: 0.05, name: 'lagging-voter',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, VOTERS_ELECT);
      await cluster.limitService(leader, 0);

      for (const behind of listVoters(cluster, leader)) {
        await commit(cluster, leader, VOTERS_COMMIT);
        cluster.isolate(behind);
        await commit(cluster, leader, VOTERS_COMMIT);
        cluster.heal();
        await cluster.runFor(2 * cluster.settings.rpcTimeoutMs);
      }
      await cluster.limitService(leader);
    });

    scenario('a leader commits as far as a quorum has come, and no further', {
      servers: 7, voters: 5, upTo: 'quorum', points: 0.1, name: 'uneven-copies',
    }, async ({cluster}) => {
      const leader = await waitForLeader(cluster, VOTERS_ELECT);
      const [ahead = '', behind = ''] = listVoters(cluster, leader);
      await cluster.one('before', {servers: 5});
      await cluster.runFor(cluster.settings.heartbeatIntervalMs);

      cluster.partition([leader, ahead, behind]);
      cluster.hold({from: behind});
      const {index} = await cluster.submit(leader, 'on three voters');
      await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);
      cluster.cutOneWay(leader, behind);
      for (let n = 0; n < 8; n++) await cluster.submit(leader, `${n} on two voters`);
      await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);
      await cluster.release();

      cluster.expectCommitIndex(leader, index, VOTERS_COMMIT);
    });
  });
});
