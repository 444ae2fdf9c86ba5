/**
 * Direct tests of handleAppendEntries.
 *
 * Paper: §5.3; Figure 2, "AppendEntries RPC".
 */
import {oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {logEntries} from '../../../harness/guests/testing/drawn-log';
import {
  AS_FOLLOWER, CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';

const calls = 'replication.handleAppendEntries';

/** @param prev is written as 'index/term'. */
function request(term: number, prev: string, terms = '') {
  const [prevLogIndex = 0, prevLogTerm] = prev.split('/').map(Number);
  const entries = logEntries(terms, {from: prevLogIndex + 1});
  return {term, leaderId: 'S2', prevLogIndex, prevLogTerm, entries, leaderCommit: 0};
}

/** A follower of S2 in term 7 gets a request from S2. */
function fromLeader(log: string, prev: string, terms = '') {
  const state = {currentTerm: 7, leaderId: 'S2', log};
  return {state, arguments: [request(7, prev, terms)], resetsTimer: true};
}

const ACCEPTED = [
  {log: '', prev: '0/0', entries: '', matchIndex: 0, after: ''},
  {log: '', prev: '0/0', entries: '1 1', matchIndex: 2, after: '1 1'},
  {log: '1 1 2', prev: '3/2', entries: '7', matchIndex: 4, after: '1 1 2 7'},
  {log: '1 1 2 2', prev: '2/1', entries: '', matchIndex: 2, after: '1 1 2 2'},
  {log: '1 1 2 2', prev: '1/1', entries: '1 2', matchIndex: 3, after: '1 1 2 2'},
  {log: '1 1 2 2', prev: '2/1', entries: '5', matchIndex: 3, after: '1 1 5'},
];

const REFUSED = [
  {log: '', prev: '3/1', prevLogIndex: 3, conflictTerm: undefined, conflictIndex: 1},
  {log: '4 4', prev: '6/5', prevLogIndex: 6, conflictTerm: undefined, conflictIndex: 3},
  {log: '1 1 2 2 2', prev: '4/6', prevLogIndex: 4, conflictTerm: 2, conflictIndex: 3},
  {log: '1 1 4 5', prev: '3/2', prevLogIndex: 3, conflictTerm: 4, conflictIndex: 3},
  {log: '3 3 3 3', prev: '4/5', prevLogIndex: 4, conflictTerm: 3, conflictIndex: 1},
];

/** The servers of states.ts accept the first heartbeat, and refuse the second. */
const HEARTBEATS = [{prev: '3/2', success: true}, {prev: '5/2', success: false}];

export const tests = [
  serverTest({
    step: 3, name: 'direct-accepts', calls,
    title: 'handleAppendEntries confirms only as much of the log as the request covers',
    why: 'The leader counts everything up to matchIndex as stored. Later entries in this log may ' +
      'be left over from another leader.',
  }, ACCEPTED.map(({log, prev, entries, matchIndex, after}) => ({
    ...fromLeader(log, prev, entries),
    changes: {log: after}, returns: {term: 7, success: true, matchIndex},
  }))),

  serverTest({
    step: 3, name: 'direct-refuses', calls,
    title: 'handleAppendEntries refuses if the logs do not match, and returns prevLogIndex',
    why: 'The leader needs prevLogIndex to know which request was refused. The sender still ' +
      'leads, so the follower resets its election timer.',
  }, REFUSED.map(({log, prev, prevLogIndex}) => ({
    ...fromLeader(log, prev, '7'), returns: {term: 7, success: false, prevLogIndex},
  }))),

  serverTest({
    step: 3, name: 'direct-follows', calls,
    title: 'handleAppendEntries follows the leader of its term, and keeps its vote',
    why: 'Only one server can lead a term, so a candidate that hears from it has lost. That ' +
      'holds even if the entries do not fit.',
  }, [...FOLLOWERS, CANDIDATE].flatMap(state => HEARTBEATS.map(({prev, success}) => ({
    state, arguments: [request(3, prev)], resetsTimer: true,
    changes: {...AS_FOLLOWER, leaderId: 'S2'}, returns: {term: 3, success},
  })))),

  serverTest({
    step: 3, name: 'direct-follows-later', calls,
    title: 'handleAppendEntries enters the later term of a request, and follows its sender',
    why: 'Every function that gets a message must first call observeTerm with its term.',
  }, EVERY_ROLE.flatMap(state => HEARTBEATS.map(({prev, success}) => ({
    state, arguments: [request(5, prev)], resetsTimer: true,
    changes: {...newFollowerIn(5), leaderId: 'S2'}, returns: {term: 5, success},
  })))),

  serverTest({
    step: 3, name: 'direct-stale-request', calls,
    title: 'handleAppendEntries changes nothing for a request of an earlier term',
    why: 'Its sender has been replaced. A refusal carries currentTerm, so that it finds out.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: [request(2, '3/2', '2')],
    returns: oneOf({term: 3, success: false}, undefined),
  }))),

  serverTest({
    step: 6, name: 'direct-true-hints', calls,
    title: 'handleAppendEntries sends no wrong conflictTerm or conflictIndex',
    why: 'The leader skips entries because of these two numbers.',
  }, REFUSED.map(({log, prev, conflictTerm, conflictIndex}) => ({
    ...fromLeader(log, prev),
    returns: {
      conflictIndex: oneOf(conflictIndex, undefined),
      conflictTerm: oneOf(...new Set([conflictTerm, undefined])),
    },
  }))),
];
