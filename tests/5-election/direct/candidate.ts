/**
 * Direct tests of a candidate: it starts an election, counts the votes, and takes the lead.
 *
 * Paper: §5.2; Figure 2, "Candidates".
 */
import {ANYTHING, serverTest} from '../../../harness/guests/direct/direct-test';
import {EVERY_ROLE, FOLLOWERS, newFollowerIn} from '../../../harness/guests/direct/sample-servers';

const COUNTS = 'election.receiveRequestVoteResults';

const STANDS = ['becomeCandidate'] as const;
const AS_CANDIDATE = {role: 'candidate', votedFor: 'S1', leaderId: null, votesGranted: ['S1']};

/** S1 becomes a candidate in term 4, and gets these votes. */
function election(servers: number, voters: readonly string[]) {
  const votes = voters.map(voter =>
    ['receiveRequestVoteResults', voter, {term: 4, voteGranted: true}] as const);
  return {state: {servers, currentTerm: 3, log: '1 1 2'}, earlier: [STANDS, ...votes]};
}

function asLeader(servers: number) {
  const others = Array.from({length: servers - 1}, (_, n) => `S${n + 2}`);
  const forOthers = (index: number) => Object.fromEntries(others.map(name => [name, index]));
  return {
    role: 'leader', leaderId: 'S1', votesGranted: [], nextIndex: forOthers(4),
    matchIndex: forOthers(0),
  };
}

export const tests = [
  serverTest({
    step: 2, name: 'first-becomecandidate', calls: 'election.becomeCandidate', isFirst: true,
    title: 'becomeCandidate enters the next term and votes for itself',
  }, [{
    state: {currentTerm: 2}, resetsTimer: 'either',
    changes: {role: 'candidate', currentTerm: 3, votedFor: 'S1', votesGranted: ANYTHING},
  }]),

  serverTest({
    step: 2, name: 'direct-stands', calls: 'election.becomeCandidate',
    title: 'becomeCandidate counts its own vote, knows no leader, and resets its timer',
    why: 'The new term has no leader yet. The timer starts another election if this one fails.',
  }, [...FOLLOWERS, {currentTerm: 3, servers: 2}].map(state => ({
    state, changes: {...AS_CANDIDATE, currentTerm: 4}, resetsTimer: true,
  }))),

  serverTest({
    step: 2, name: 'direct-stands-again', calls: 'election.becomeCandidate',
    title: 'becomeCandidate drops the votes of its previous election',
    why: 'A vote holds for one term. Its giver may vote for another server in the new term.',
  }, [{
    state: {servers: 5, role: 'candidate', currentTerm: 3, votesGranted: ['S1', 'S2']},
    changes: {...AS_CANDIDATE, currentTerm: 4}, resetsTimer: true,
  }]),

  serverTest({
    step: 2, name: 'direct-asks', calls: 'election.requestVoteFor',
    title: 'requestVoteFor sends currentTerm, and the index and term of the last entry',
    why: 'A voter compares these two numbers with its own log.',
  }, [
    {log: '', lastLogIndex: 0, lastLogTerm: 0},
    {log: '1 2 2 5', lastLogIndex: 4, lastLogTerm: 5},
  ].flatMap(({log, ...lastEntry}) => ['S1', 'S3'].map(voter => ({
    state: {self: 'S2', currentTerm: 6, log}, earlier: [STANDS], arguments: [voter],
    returns: {term: 7, candidateId: 'S2', ...lastEntry},
  })))),

  serverTest({
    step: 4, name: 'direct-leads', calls: 'election.becomeLeader',
    title: 'becomeLeader takes the role, clears votesGranted, and calls initializeLeader',
    why: 'The leader needs nextIndex and matchIndex for its first AppendEntries.',
  }, [3, 5].map(servers => ({...election(servers, []), changes: asLeader(servers)}))),

  serverTest({
    step: 4, name: 'direct-counts', calls: COUNTS,
    title: 'receiveRequestVoteResults records a vote, and waits for more than half of all servers',
    why: 'Two candidates can each get half of the votes. Only one can get more than half.',
  }, [
    {servers: 4, voters: [], votesGranted: ['S1', 'S3']},
    {servers: 5, voters: [], votesGranted: ['S1', 'S3']},
    {servers: 6, voters: ['S2'], votesGranted: ['S1', 'S2', 'S3']},
    {servers: 5, voters: ['S3'], votesGranted: ['S1', 'S3']},
  ].map(({servers, voters, votesGranted}) => ({
    ...election(servers, voters), arguments: ['S3', {term: 4, voteGranted: true}],
    changes: {votesGranted},
  }))),

  serverTest({
    step: 4, name: 'direct-wins', calls: COUNTS,
    title: 'receiveRequestVoteResults makes a candidate with a majority the leader',
    why: 'The other servers may be down, so a candidate must not wait for more votes.',
  }, [
    {servers: 3, voters: []},
    {servers: 2, voters: []},
    {servers: 4, voters: ['S4']},
    {servers: 5, voters: ['S3']},
  ].map(({servers, voters}) => ({
    ...election(servers, voters), arguments: ['S2', {term: 4, voteGranted: true}],
    changes: asLeader(servers),
  }))),

  serverTest({
    step: 4, name: 'direct-ignores-votes', calls: COUNTS,
    title: 'receiveRequestVoteResults counts only votes for the current election',
    why: 'A vote of an earlier term says nothing about this term. A refusal is no reason to give ' +
      'up, because others may still vote for this server.',
  }, [
    {...election(3, []), arguments: ['S2', {term: 3, voteGranted: true}]},
    {...election(3, []), arguments: ['S2', {term: 4, voteGranted: false}]},
    {...election(3, ['S2']), arguments: ['S3', {term: 4, voteGranted: true}]},
    {
      state: {currentTerm: 3, votedFor: 'S1', leaderId: 'S3'},
      arguments: ['S2', {term: 3, voteGranted: true}],
    },
  ]),

  serverTest({
    step: 4, name: 'direct-later-refusal', calls: COUNTS,
    title: 'receiveRequestVoteResults steps down for a later term',
    why: 'Every function that gets a message must first call observeTerm with its term.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: ['S2', {term: 5, voteGranted: false}], changes: newFollowerIn(5),
  }))),

  serverTest({
    step: 4, name: 'direct-alone', calls: 'election.becomeCandidate',
    title: 'becomeCandidate wins at once in a cluster of one',
    why: 'Its own vote is a majority, and no results will ever arrive.',
  }, [{
    state: {servers: 1, currentTerm: 3}, resetsTimer: 'either',
    changes: {...asLeader(1), currentTerm: 4, votedFor: 'S1'},
  }]),
];
