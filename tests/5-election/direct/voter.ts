/**
 * Direct tests of handleRequestVote.
 *
 * Paper: §5.2, §5.4.1; Figure 2, "RequestVote RPC".
 */
import {oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  CANDIDATE, EVERY_ROLE, LEADER, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';

const calls = 'election.handleRequestVote';

/** @param last is the candidate's last entry, written as 'index/term'. */
function request(term: number, last: string) {
  const [lastLogIndex, lastLogTerm] = last.split('/').map(Number);
  return {term, candidateId: 'S2', lastLogIndex, lastLogTerm};
}

const UP_TO_DATE = [
  {log: '', last: '0/0'},
  {log: '1 1 2', last: '3/2'},
  {log: '1 1 2', last: '4/2'},
  {log: '1 1 2 2', last: '2/3'},
  {log: '5 5', last: '2/5'},
];

const BEHIND = [
  {log: '1', last: '0/0'},
  {log: '1 1 2 2', last: '3/2'},
  {log: '1 1 2', last: '5/1'},
  {log: '5 5', last: '1/5'},
  {log: '5 5', last: '6/4'},
];

export const tests = [
  serverTest({
    step: 3, name: 'direct-grants', calls,
    title: 'handleRequestVote votes for a log that is at least as up to date, and resets its timer',
    why: 'The reset gives the candidate time to win. votedFor keeps the server from voting twice.',
  }, UP_TO_DATE.map(({log, last}) => ({
    state: {currentTerm: 7, log}, arguments: [request(7, last)], resetsTimer: true,
    changes: {votedFor: 'S2'}, returns: {term: 7, voteGranted: true},
  }))),

  serverTest({
    step: 3, name: 'direct-refuses-log', calls,
    title: 'handleRequestVote refuses a log that is behind, and does not reset its timer',
    why: 'That candidate may lack committed entries. If its requests reset the timers, the ' +
      'servers that could win would never start an election.',
  }, BEHIND.flatMap(({log, last}) => [7, 8].map(term => ({
    state: {currentTerm: 7, log}, arguments: [request(term, last)],
    changes: {currentTerm: term}, returns: {term, voteGranted: false},
  })))),

  serverTest({
    step: 3, name: 'direct-votes-once', calls,
    title: 'handleRequestVote refuses a second candidate in the same term',
    why: 'If a server voted twice, two candidates could each get a majority.',
  }, [{currentTerm: 3, votedFor: 'S3'}, CANDIDATE, LEADER].map(state => ({
    state, arguments: [request(3, '9/2')], returns: {term: 3, voteGranted: false},
  }))),

  serverTest({
    step: 3, name: 'direct-votes-again', calls,
    title: 'handleRequestVote repeats its vote for the same candidate',
    why: 'A candidate asks again if the results were lost.',
  }, [{
    state: {currentTerm: 3, votedFor: 'S2', log: '1 1 2'}, arguments: [request(3, '3/2')],
    resetsTimer: 'either', returns: {term: 3, voteGranted: true},
  }]),

  serverTest({
    step: 3, name: 'direct-votes-later', calls,
    title: 'handleRequestVote is free to vote again in a later term',
    why: 'A vote holds for one term, so call observeTerm before you read votedFor. A candidate ' +
      'is no leader yet, so leaderId is null.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: [request(5, '3/2')], resetsTimer: true,
    changes: {...newFollowerIn(5), votedFor: 'S2'}, returns: {term: 5, voteGranted: true},
  }))),

  serverTest({
    step: 3, name: 'direct-stale-candidate', calls,
    title: 'handleRequestVote changes nothing for a request of an earlier term',
    why: 'That election is over. A refusal carries currentTerm, so that the candidate finds out.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: [request(2, '9/2')], returns: oneOf({term: 3, voteGranted: false}, undefined),
  }))),
];
