/**
 * Direct tests of step 1 of lab 13a: who counts, in votes and in commits.
 *
 * Source: Ongaro's dissertation, §4.1.
 * Read next: pre-vote.ts.
 */
import type * as Quorum from '#solution/members/quorum';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {newFollowerIn} from '../../../harness/guests/direct/sample-servers';
import {expectFields} from '../../../harness/guests/direct/server-case';
import type {ServerId} from '../../../harness/raft';
import {frozen, memberServer} from './member-server';
import type {MemberServerOptions, MemberTestServer} from './member-server';

const IS_QUORUM = {step: 1, calls: 'members/quorum.isQuorum'};
const VOTES = {
  step: 1, calls: 'members/quorum.receiveRequestVoteResults', alsoCalls: [IS_QUORUM.calls],
};
const COMMITS = {step: 1, calls: 'members/quorum.advanceCommitIndex', alsoCalls: [IS_QUORUM.calls]};

const THREE = ['S1', 'S2', 'S3'];
const FOUR = [...THREE, 'S4'];
const FIVE = [...FOUR, 'S5'];
const THREE_OF_FIVE = {servers: 5, voters: THREE, learners: ['S4']};
const CANDIDATE = {role: 'candidate', currentTerm: 3, log: '1 1 2'} as const;

const loadQuorum = (run: CaseRun): typeof Quorum => run.load<typeof Quorum>('members/quorum');

type QuorumRow = readonly [state: MemberServerOptions, ids: readonly ServerId[], result: boolean];

function expectQuorum(run: CaseRun, [state, ids, result]: QuorumRow): void {
  const server = memberServer(run, state);
  run.expect('result', run.call(loadQuorum(run), 'isQuorum', server, [...ids]), result);
}

interface VoteRow {
  readonly state: MemberServerOptions;
  /** Each of these servers answers in turn. */
  readonly from: readonly ServerId[];
  /** The default is a vote in term 3. */
  readonly results?: {readonly term: number; readonly voteGranted: boolean};
}

function countVotes(run: CaseRun, {state, from, results}: VoteRow): MemberTestServer {
  const server = memberServer(run, {...CANDIDATE, ...state});
  const quorum = loadQuorum(run);
  for (const voter of from) {
    run.call(quorum, 'receiveRequestVoteResults', server, voter,
      {term: 3, voteGranted: true, ...results});
  }
  return server;
}

function expectStillCandidate(run: CaseRun, row: VoteRow): void {
  expectFields(run, countVotes(run, row), {role: 'candidate', currentTerm: 3});
}

type CommitRow = readonly [state: MemberServerOptions, commitIndex: number];

function expectCommit(run: CaseRun, [state, commitIndex]: CommitRow): void {
  const server = memberServer(run, {role: 'leader', log: '1 1 1', ...state});
  run.call(loadQuorum(run), 'advanceCommitIndex', server);
  expectFields(run, server, {commitIndex, lastApplied: state.lastApplied ?? 0, role: 'leader'});
}

export const tests = [
  directTest<QuorumRow>({
    ...IS_QUORUM, name: 'direct-more-than-half',
    title: 'isQuorum needs more than half of the voters',
    why: {result: 'Any two sets of more than half of the voters share one. Two halves do not.'},
  }, [
    [{}, ['S1', 'S2'], true],
    [{}, ['S1'], false],
    [{}, THREE, true],
    [{}, [], false],
    [{servers: 2}, ['S1'], false],
    [{servers: 2}, ['S1', 'S2'], true],
    [{servers: 4}, ['S1', 'S2'], false],
    [{servers: 4}, THREE, true],
    [{servers: 5}, ['S1', 'S5'], false],
    [{servers: 5}, ['S1', 'S4', 'S5'], true],
  ], expectQuorum),

  directTest<QuorumRow>({
    ...IS_QUORUM, name: 'direct-only-voters',
    title: 'isQuorum counts neither learners nor spare machines',
    why: {
      result: 'Only server.configuration.voters count. Any other machine neither helps to make a ' +
        'quorum, nor makes a quorum larger.',
    },
  }, [
    [THREE_OF_FIVE, ['S1', 'S2'], true],
    [THREE_OF_FIVE, ['S1', 'S4'], false],
    [THREE_OF_FIVE, ['S1', 'S5'], false],
    [THREE_OF_FIVE, ['S1', 'S4', 'S5'], false],
    [THREE_OF_FIVE, ['S1', 'S2', 'S4', 'S5'], true],
  ], expectQuorum),

  directTest<QuorumRow>({
    ...IS_QUORUM, name: 'direct-named-twice',
    title: 'isQuorum counts a voter once, however often it is named',
    why: {result: 'A message may arrive twice, but its sender is still one voter.'},
  }, [
    [{}, ['S2', 'S2'], false],
    [{servers: 5}, ['S1', 'S2', 'S2', 'S1'], false],
  ], expectQuorum),

  directTest<QuorumRow>({
    ...IS_QUORUM, name: 'direct-counts-itself',
    title: 'isQuorum counts this server only if it is a voter, and is named',
    why: {
      result: 'This server counts like any other. The caller names it, and in lab 13b a leader ' +
        'may be no voter any more.',
    },
  }, [
    [{}, ['S2'], false],
    [{}, ['S2', 'S3'], true],
    [{servers: 4, voters: ['S2', 'S3', 'S4']}, ['S1', 'S2'], false],
    [{servers: 4, voters: ['S2', 'S3', 'S4']}, ['S1', 'S2', 'S3'], true],
  ], expectQuorum),

  directCase({
    ...IS_QUORUM, name: 'direct-any-iterable',
    title: 'isQuorum takes a Set or any other iterable',
    why: {result: 'state.votesGranted is a Set. new Set(ids) and [...ids] take any iterable.'},
  }, run => {
    const server = memberServer(run);
    const quorum = loadQuorum(run);
    run.expect('result', run.call(quorum, 'isQuorum', server, new Set(['S1', 'S3'])), true);
    const iterator = run.named('[\'S3\', \'S2\'].values()', ['S3', 'S2'].values());
    run.expect('result', run.call(quorum, 'isQuorum', server, iterator), true);
  }),

  directCase({
    ...IS_QUORUM, name: 'direct-current-voters',
    title: 'isQuorum reads the voters anew in each call',
    why: {result: 'From lab 13b on, server.configuration changes while the server runs.'},
  }, run => {
    const server = memberServer(run, {servers: 5, voters: THREE, log: '1'});
    const quorum = loadQuorum(run);
    run.setUp('a quorum of the first voters', () =>
      run.expect('result', run.call(quorum, 'isQuorum', server, ['S1', 'S2']), true));
    server.configuration = frozen({voters: FOUR, learners: [], index: 1});
    run.note('S4 becomes a voter');
    run.expect('result', run.call(quorum, 'isQuorum', server, ['S1', 'S2']), false);
  }),

  directTest<VoteRow>({
    ...VOTES, name: 'direct-wins',
    title: 'receiveRequestVoteResults makes a leader as soon as the votes are a quorum',
    why: {
      role: 'A candidate needs more than half of the voters, however many machines there are.',
      leaderId: 'Call becomeLeader from lab 5, which must set all of a leader\'s fields.',
    },
  }, [
    {state: {}, from: ['S2']},
    {state: THREE_OF_FIVE, from: ['S3']},
    {state: {servers: 7, voters: FIVE}, from: ['S2', 'S5']},
  ], (run, row) => {
    expectFields(run, countVotes(run, row), {role: 'leader', currentTerm: 3, leaderId: 'S1'});
  }),

  directTest<VoteRow>({
    ...VOTES, name: 'direct-too-few-votes',
    title: 'receiveRequestVoteResults waits until enough different voters have voted',
    why: {role: 'Without a quorum of the voters, another candidate can win the same term.'},
  }, [
    {state: {servers: 4}, from: ['S2']},
    {state: {servers: 5}, from: ['S2', 'S2']},
    {state: THREE_OF_FIVE, from: ['S4', 'S5']},
  ], expectStillCandidate),

  directTest<VoteRow>({
    ...VOTES, name: 'direct-no-vote',
    title: 'receiveRequestVoteResults counts neither a refusal nor a vote of an earlier term',
    why: {role: 'Such a voter may have given its vote in this term to another candidate.'},
  }, [
    {state: {}, from: ['S2'], results: {term: 3, voteGranted: false}},
    {state: {}, from: ['S2'], results: {term: 2, voteGranted: true}},
  ], expectStillCandidate),

  directTest<VoteRow>({
    ...VOTES, name: 'direct-votes-later-term',
    title: 'receiveRequestVoteResults makes any server a follower in a later term',
    why: 'Every message with a later term ends this server\'s term. That is observeTerm\'s job.',
  }, (['candidate', 'leader', 'follower'] as const).map(role => ({
    state: {role}, from: ['S2'], results: {term: 5, voteGranted: false},
  })), (run, row) => expectFields(run, countVotes(run, row), newFollowerIn(5))),

  directCase({
    ...VOTES, name: 'direct-late-votes',
    title: 'receiveRequestVoteResults counts votes only on a candidate',
    why: {
      role: 'A follower has given up its election. Votes that come late must not revive it.',
    },
  }, run => {
    const server = countVotes(run, {state: {role: 'follower', votedFor: 'S1'}, from: ['S2', 'S3']});
    expectFields(run, server, {role: 'follower'});
  }),

  directTest<CommitRow>({
    ...COMMITS, name: 'direct-commits',
    title: 'advanceCommitIndex commits the last entry that a quorum stores',
    why: {
      commitIndex: 'An entry is safe as soon as more than half of the voters store it. The ' +
        'leader stores its whole log, though it is not in matchIndex.',
    },
  }, [
    [{matchIndex: {S2: 3}}, 3],
    [{matchIndex: {S2: 1, S3: 2}}, 2],
    [{}, 0],
    [{servers: 4, matchIndex: {S2: 3, S3: 1}}, 1],
    [{servers: 5, matchIndex: {S2: 3, S3: 2, S4: 1}}, 2],
    [{servers: 5, log: '1 '.repeat(11).trim(), matchIndex: {S2: 10, S3: 9, S4: 2}}, 9],
  ], expectCommit),

  directTest<CommitRow>({
    ...COMMITS, name: 'direct-commits-by-voters',
    title: 'advanceCommitIndex counts only the copies on voters',
    why: {
      commitIndex: 'Only voters elect the next leader. So a copy on any other machine protects ' +
        'no entry, and no entry has to wait for one.',
    },
  }, [
    [{...THREE_OF_FIVE, matchIndex: {S2: 3}}, 3],
    [{...THREE_OF_FIVE, matchIndex: {S2: 1, S4: 3, S5: 3}}, 1],
    [{servers: 4, voters: ['S2', 'S3', 'S4'], matchIndex: {S2: 3, S3: 2}}, 2],
  ], expectCommit),

  directTest<CommitRow>({
    ...COMMITS, name: 'direct-commits-own-term',
    title: 'advanceCommitIndex counts copies only for an entry of currentTerm',
    why: {
      commitIndex: 'An entry of an earlier term can be on a quorum and still be overwritten, as ' +
        'in Figure 8 of the paper. It is committed together with a later entry of this term.',
    },
  }, [
    [{log: '1 1 3', matchIndex: {S2: 2}}, 0],
    [{log: '1 1', currentTerm: 3, matchIndex: {S2: 2}}, 0],
    [{log: '1 1 3', matchIndex: {S2: 3}}, 3],
  ], expectCommit),

  directTest<CommitRow>({
    ...COMMITS, name: 'direct-keeps-commit',
    title: 'advanceCommitIndex never lowers commitIndex',
    why: {
      commitIndex: 'A committed entry stays committed, even if matchIndex shows no quorum for ' +
        'it. That happens after an election, and when the voters change.',
    },
  }, [
    [{log: '1 1 2', commitIndex: 2}, 2],
    [{servers: 4, commitIndex: 3, matchIndex: {S2: 3, S3: 1}}, 3],
  ], expectCommit),

  directCase({
    ...COMMITS, name: 'direct-commits-after-snapshot', needsSnapshots: true,
    title: 'advanceCommitIndex works on a log that begins after a snapshot',
    why: {
      commitIndex: 'An index is no position in the log. A matchIndex may even lie before the ' +
        'first entry.',
    },
  }, run => {
    const configuration = {voters: THREE, learners: [], index: 0};
    const snapshot = {lastIncludedIndex: 5, lastIncludedTerm: 1, configuration};
    expectCommit(run, [{snapshot, lastApplied: 5, matchIndex: {S2: 7, S3: 2}}, 7]);
  }),
];
