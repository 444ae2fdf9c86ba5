/**
 * Direct tests of a candidate: it starts an election, counts the votes, and takes the lead.
 *
 * Paper: §5.2; Figure 2, "Candidates".
 */
import {ANYTHING, serverTest} from '../../../harness/guests/direct/direct-test';
import {EVERY_ROLE, FOLLOWERS, newFollowerIn} from '../../../harness/guests/direct/sample-servers';
import {LATER_MESSAGE_REASONS, TIMER} from '../../3-replication/direct/reasons';

const COUNTS = 'election.receiveRequestVoteResults';

const STANDS = ['becomeCandidate'] as const;
/** A candidate's log does not change, so a design may prepare its numbers before it wins. */
const ANY_INDEXES = {nextIndex: ANYTHING, matchIndex: ANYTHING};
const AS_CANDIDATE = {
  ...ANY_INDEXES, role: 'candidate', votedFor: 'S1', leaderId: null, votesGranted: ['S1'],
};

const STANDING_REASONS = {
  currentTerm: 'Each election has a term of its own, so a candidate moves to the next one.',
  role: 'The server is a candidate until it has a majority, or hears from a leader.',
  votedFor: 'A candidate votes for itself, so that it cannot vote for a rival in this term.',
  leaderId: 'The new term has no leader yet.',
  votesGranted: 'votesGranted is a Set of names. It starts with the candidate\'s own vote.',
  [TIMER]: 'The timer starts another election if nobody wins this one.',
};

const LEADING_REASONS = {
  leaderId: 'A leader knows who leads its term: it does.',
  votesGranted: 'Only a candidate collects votes, so a leader has none.',
  log: 'A new leader keeps its whole log, and adds nothing to it until lab 6.',
  nextIndex: 'The leader needs nextIndex for its first AppendEntries. Setting it is the job of ' +
    'initializeLeader.',
  matchIndex: 'The leader needs matchIndex to count replicas. Setting it is the job of ' +
    'initializeLeader.',
};

const OLD_VOTE = 'This vote is from an earlier term, so it says nothing about this election.';
const HAS_WON = 'This server already leads, so a late vote changes nothing.';
const HAS_LOST = 'This server is no candidate any more, so a late vote changes nothing.';
const NEVER_TIMES_OUT = 'In lab 6, a candidate may ask again and again. If that resets its ' +
  'timer, a split vote never ends.';
const REFUSAL_REASONS = {
  [TIMER]: NEVER_TIMES_OUT,
  role: 'A refusal is no vote. It is no reason to give up either, because others may still vote.',
  votesGranted: 'A refusal is no vote.',
};

/** S1 becomes a candidate in term 4, and gets these votes. They leave it in `role`. */
function election(servers: number, voters: readonly string[], role = 'candidate') {
  const votes = voters.map(voter =>
    ['receiveRequestVoteResults', voter, {term: 4, voteGranted: true}] as const);
  return {
    state: {servers, currentTerm: 3, log: '1 1 2'}, earlier: [STANDS, ...votes],
    afterEarlier: {currentTerm: 4, role},
  };
}

function asLeader(servers: number) {
  const others = Array.from({length: servers - 1}, (_, n) => `S${n + 2}`);
  const forOthers = (index: number) => Object.fromEntries(others.map(name => [name, index]));
  const indexes = servers === 1 ? ANY_INDEXES : {nextIndex: forOthers(4), matchIndex: forOthers(0)};
  return {role: 'leader', leaderId: 'S1', votesGranted: [], ...indexes};
}

export const tests = [
  serverTest({
    step: 2, name: 'first-becomecandidate', calls: 'election.becomeCandidate', isFirst: true,
    title: 'becomeCandidate enters the next term and votes for itself',
    why: STANDING_REASONS,
  }, [{
    state: {currentTerm: 2}, resetsTimer: 'either',
    changes: {...AS_CANDIDATE, currentTerm: 3, votesGranted: ANYTHING},
  }]),

  serverTest({
    step: 2, name: 'direct-stands', calls: 'election.becomeCandidate',
    title: 'becomeCandidate counts its own vote, knows no leader, and resets its timer',
    why: STANDING_REASONS,
  }, [...FOLLOWERS, {currentTerm: 3, servers: 2}].map(state => ({
    state, changes: {...AS_CANDIDATE, currentTerm: 4}, resetsTimer: true,
  }))),

  serverTest({
    step: 2, name: 'direct-stands-again', calls: 'election.becomeCandidate',
    title: 'becomeCandidate drops the votes of its previous election',
    why: {
      ...STANDING_REASONS,
      votesGranted: 'A vote holds for one term, so the candidate starts again with only its own. ' +
        'The other voters may choose another server now.',
    },
  }, [{
    state: {servers: 5, role: 'candidate', currentTerm: 3, votesGranted: ['S1', 'S2']},
    changes: {...AS_CANDIDATE, currentTerm: 4}, resetsTimer: true,
  }]),

  serverTest({
    step: 2, name: 'direct-asks', calls: 'election.requestVoteFor',
    title: 'requestVoteFor sends currentTerm, and the index and term of the last entry',
    why: {
      result: 'This server is a candidate and lacks this vote, so it must ask for it.',
      'result.term': 'A candidate asks for a vote in currentTerm.',
      'result.candidateId': 'candidateId names the sender, which is server.self.',
      'result.lastLogIndex': 'A voter compares the index of the candidate\'s last entry with its ' +
        'own. It is 0 for an empty log.',
      'result.lastLogTerm': 'A voter compares the term of the candidate\'s last entry with its ' +
        'own. That term can be earlier than currentTerm, and is 0 for an empty log.',
      [TIMER]: NEVER_TIMES_OUT,
    },
  }, [
    {log: '', lastLogIndex: 0, lastLogTerm: 0},
    {log: '1 2 2 5', lastLogIndex: 4, lastLogTerm: 5},
  ].flatMap(({log, ...lastEntry}) => ['S1', 'S3'].map(voter => ({
    state: {self: 'S2', currentTerm: 6, log}, earlier: [STANDS],
    afterEarlier: {currentTerm: 7, role: 'candidate'}, arguments: [voter], resetsTimer: false,
    returns: {term: 7, candidateId: 'S2', ...lastEntry},
  })))),

  serverTest({
    step: 4, name: 'direct-leads', calls: 'election.becomeLeader',
    title: 'becomeLeader takes the role, clears votesGranted, and calls initializeLeader',
    why: LEADING_REASONS,
  }, [3, 5].map(servers => ({...election(servers, []), changes: asLeader(servers)}))),

  serverTest({
    step: 4, name: 'direct-counts', calls: COUNTS,
    title: 'receiveRequestVoteResults records a vote, and waits for more than half of all servers',
    why: {
      role: 'This candidate has at most half of all votes, so it must wait. Two candidates can ' +
        'each get half, but only one can get more.',
      votesGranted: 'votesGranted holds the candidate and each server that has voted for it. In ' +
        'lab 6, a voter that is missing there may be asked so often that it never times out.',
    },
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
    why: {
      ...LEADING_REASONS,
      role: 'With its own vote, this candidate has more than half. The other servers may be ' +
        'down, so it must not wait for more votes.',
    },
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
  }, [
    {
      ...election(3, []), arguments: ['S2', {term: 3, voteGranted: true}],
      why: {role: OLD_VOTE, votesGranted: OLD_VOTE},
    },
    {
      ...election(3, []), arguments: ['S2', {term: 4, voteGranted: false}], resetsTimer: false,
      why: REFUSAL_REASONS,
    },
    {
      ...election(3, ['S2'], 'leader'), arguments: ['S3', {term: 4, voteGranted: true}],
      why: {role: HAS_WON, votesGranted: HAS_WON},
    },
    {
      state: {currentTerm: 3, votedFor: 'S1', leaderId: 'S3'},
      arguments: ['S2', {term: 3, voteGranted: true}], changes: {votesGranted: ANYTHING},
      why: {role: HAS_LOST, [TIMER]: HAS_LOST},
    },
    {
      state: {currentTerm: 3, votedFor: 'S1'},
      earlier: [['receiveRequestVoteResults', 'S3', {term: 3, voteGranted: true}]],
      arguments: ['S2', {term: 3, voteGranted: true}],
      changes: {role: 'follower', votesGranted: ANYTHING}, why: {role: HAS_LOST},
    },
  ]),

  serverTest({
    step: 4, name: 'direct-later-refusal', calls: COUNTS,
    title: 'receiveRequestVoteResults steps down for a later term',
    why: LATER_MESSAGE_REASONS,
  }, EVERY_ROLE.map(state => ({
    state, arguments: ['S2', {term: 5, voteGranted: false}], changes: newFollowerIn(5),
  }))),

  serverTest({
    step: 4, name: 'direct-alone', calls: 'election.becomeCandidate',
    title: 'becomeCandidate wins at once in a cluster of one',
    why: {
      ...STANDING_REASONS,
      ...LEADING_REASONS,
      role: 'Its own vote is a majority, and no results will ever arrive.',
    },
  }, [{}, {votedFor: 'S1', log: '1 1 2'}].map(past => ({
    state: {servers: 1, currentTerm: 3, ...past}, resetsTimer: 'either',
    // With one server, every entry is on all servers.
    changes: {...asLeader(1), currentTerm: 4, votedFor: 'S1', commitIndex: ANYTHING},
  }))),
];
