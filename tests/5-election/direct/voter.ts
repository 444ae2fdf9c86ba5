/**
 * Direct tests of handleRequestVote.
 *
 * Paper: §5.2, §5.4.1; Figure 2, "RequestVote RPC".
 */
import {oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  CANDIDATE, EVERY_ROLE, LEADER, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import {
  LATER_MESSAGE_REASONS, STALE_REQUEST_REASONS, TIMER,
} from '../../3-replication/direct/reasons';

const calls = 'election.handleRequestVote';

/** @param last is the candidate's last entry, written as 'index/term'. */
function request(term: number, last: string) {
  const [lastLogIndex, lastLogTerm] = last.split('/').map(Number);
  return {term, candidateId: 'S2', lastLogIndex, lastLogTerm};
}

/** A candidate counts only votes, so silence is as good as a refusal. */
function refusalIn(term: number) {
  return oneOf({term, voteGranted: false}, undefined);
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

const CARRIES_TERM = 'Results carry currentTerm, so that the candidate knows their election.';
const IS_BEHIND = 'This candidate\'s log is less up to date, so it may lack committed entries. ' +
  'Compare the terms of the last entries first, and the lengths only if those are equal.';
const HAS_VOTED = 'This server has already voted in this term. If it voted twice, two candidates ' +
  'could each get a majority.';

const GRANT_REASONS = {
  leaderId: 'The leader of this term is not known yet, because the candidate may still lose.',
  'result.term': CARRIES_TERM,
  'result.voteGranted': 'The candidate counts this vote only if the results say so.',
  [TIMER]: 'A server that grants its vote resets its timer, so that the candidate has time to win.',
};

export const tests = [
  serverTest({
    step: 3, name: 'direct-grants', calls,
    title: 'handleRequestVote votes for a log that is at least as up to date, and resets its timer',
    why: {
      votedFor: 'This candidate\'s log is at least as up to date, and the vote is free. So the ' +
        'server votes, and votedFor keeps it from voting twice.',
      ...GRANT_REASONS,
    },
  }, UP_TO_DATE.map(({log, last}) => ({
    state: {currentTerm: 7, log}, arguments: [request(7, last)], resetsTimer: true,
    changes: {votedFor: 'S2'}, returns: {term: 7, voteGranted: true},
  }))),

  serverTest({
    step: 3, name: 'direct-refuses-log', calls,
    title: 'handleRequestVote refuses a log that is behind, and does not reset its timer',
    why: {
      currentTerm: 'A later term counts even if the vote is refused. So call observeTerm first.',
      votedFor: IS_BEHIND,
      result: 'This candidate\'s log is less up to date, so it may lack committed entries. ' +
        'Refuse with currentTerm, or ignore the request.',
      [TIMER]: 'This candidate cannot get the vote. If its requests reset the timers, the ' +
        'servers that could win never start an election.',
    },
  }, BEHIND.flatMap(({log, last}) => [7, 8].map(term => ({
    state: {currentTerm: 7, log}, arguments: [request(term, last)],
    changes: {currentTerm: term}, returns: refusalIn(term),
  })))),

  serverTest({
    step: 3, name: 'direct-votes-once', calls,
    title: 'handleRequestVote refuses a second candidate in the same term',
    why: {
      votedFor: HAS_VOTED,
      result: 'This server has already voted in this term. Refuse with currentTerm, or ignore ' +
        'the request. With a second vote, two candidates could each get a majority.',
      role: 'A rival in the same term has not won anything, so it is no reason to step down.',
      [TIMER]: 'Only a vote that is granted resets the timer. Otherwise a candidate that cannot ' +
        'win delays the next election.',
    },
  }, [{currentTerm: 3, votedFor: 'S3'}, CANDIDATE, LEADER].map(state => ({
    state, arguments: [request(3, '9/2')], returns: refusalIn(3),
    // A rival may ask again and again, so its requests must not delay a candidate either.
    resetsTimer: state === LEADER ? 'either' as const : false,
  }))),

  serverTest({
    step: 3, name: 'direct-votes-again', calls,
    title: 'handleRequestVote repeats its vote for the same candidate',
    why: {
      votedFor: 'The vote stays with this candidate for the whole term.',
      'result.term': CARRIES_TERM,
      'result.voteGranted': 'A candidate asks again if the results were lost. A refusal could ' +
        'cost it the election.',
    },
  }, [{
    state: {currentTerm: 3, votedFor: 'S2', log: '1 1 2'}, arguments: [request(3, '3/2')],
    resetsTimer: 'either', returns: {term: 3, voteGranted: true},
  }]),

  serverTest({
    step: 3, name: 'direct-votes-later', calls,
    title: 'handleRequestVote is free to vote again in a later term',
    why: {
      ...LATER_MESSAGE_REASONS,
      ...GRANT_REASONS,
      votedFor: 'A vote holds for one term, so this candidate gets a new one. Call observeTerm ' +
        'before you read votedFor.',
    },
  }, EVERY_ROLE.map(state => ({
    state, arguments: [request(5, '3/2')], resetsTimer: true,
    changes: {...newFollowerIn(5), votedFor: 'S2'}, returns: {term: 5, voteGranted: true},
  }))),

  serverTest({
    step: 3, name: 'direct-stale-candidate', calls,
    title: 'handleRequestVote changes nothing for a request of an earlier term',
    why: STALE_REQUEST_REASONS,
  }, EVERY_ROLE.map(state => ({
    state, arguments: [request(2, '9/2')], returns: refusalIn(3),
  }))),
];
