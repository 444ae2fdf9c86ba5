/**
 * Direct tests of handleAppendEntries.
 *
 * Paper: §5.3; Figure 2, "AppendEntries RPC".
 */
import {oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import type {ServerFields} from '../../../harness/guests/direct/server-case';
import {logEntries} from '../../../harness/guests/testing/drawn-log';
import {
  AS_FOLLOWER, CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import {
  AS_FOLLOWER_REASONS, KEEPS_VOTE, LATER_MESSAGE_REASONS, STALE_REQUEST_REASONS, TIMER, withReasons,
} from './reasons';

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

const FITS = 'This log has the entry at prevLogIndex, with prevLogTerm, so the logs match there.';
const IS_MISSING = 'This log ends before prevLogIndex, so the logs do not match there.';
const CONFLICTS = 'The entry at prevLogIndex does not have prevLogTerm, so the logs differ there.';

/** The sample servers refuse the last two heartbeats. Step 6 gives each of these a branch. */
const HEARTBEATS = [
  {prev: '3/2', success: true, why: {'result.success': FITS}},
  {prev: '5/2', success: false, why: {'result.success': IS_MISSING}},
  {prev: '3/1', success: false, why: {'result.success': CONFLICTS}},
];

/** A server hears from the leader of its term. */
const HEARING_REASONS = {
  ...AS_FOLLOWER_REASONS,
  role: 'Only one server can lead a term, so the receiver is its follower. That holds even if ' +
    'the entries do not fit.',
  leaderId: 'The sender leads this term, even if its entries do not fit. A follower remembers ' +
    'it, so that it can send clients there.',
  'result.term': 'Results carry currentTerm, because the leader ignores those of any other term.',
  'result.prevLogIndex': 'The leader needs prevLogIndex to know which request was refused.',
  [TIMER]: 'The leader is alive, even if its entries do not fit. Without a reset, this server ' +
    'starts an election against it.',
};

const STALE_REASONS = {
  ...STALE_REQUEST_REASONS,
  log: 'This request is from a leader that was replaced. Its entries may contradict those of the ' +
    'present leader.',
};

function refusalReasons(conflictTerm: number | undefined) {
  const isShort = conflictTerm === undefined;
  return {
    log: 'A request that is refused leaves the log as it was.',
    'result.success': isShort ? IS_MISSING : CONFLICTS,
    'result.conflictIndex': isShort
      ? 'This log ends before prevLogIndex, so conflictIndex is lastIndex + 1.'
      : 'conflictIndex is the first index in this log whose entry has conflictTerm.',
  };
}

/** S2 leads `term`, and sends each heartbeat to a server in each of these states. */
function heartbeats(term: number, states: typeof EVERY_ROLE, changes: ServerFields) {
  return states.flatMap(state => HEARTBEATS.map(({prev, success, why}) => ({
    state, arguments: [request(term, prev)], resetsTimer: true, why,
    changes: {...changes, leaderId: 'S2'}, returns: {term, success},
  })));
}

const SAME_TERM = heartbeats(3, [...FOLLOWERS, CANDIDATE], AS_FOLLOWER);
const LATER_TERM = heartbeats(5, EVERY_ROLE, newFollowerIn(5));
const EARLIER_TERM = EVERY_ROLE.flatMap(state => HEARTBEATS.map(({prev}) => ({
  state, arguments: [request(2, prev, '2')], returns: oneOf({term: 3, success: false}, undefined),
  // These requests may go on for ever, so they would keep a candidate from trying again too.
  resetsTimer: state.role === 'leader' ? 'either' as const : false,
})));

export const tests = [
  serverTest({
    step: 3, name: 'direct-accepts', calls,
    title: 'handleAppendEntries confirms only as much of the log as the request covers',
    why: {
      ...HEARING_REASONS,
      'result.success': 'This log has the entry at prevLogIndex, with prevLogTerm. Every log ' +
        'matches at index 0.',
      'result.matchIndex': 'matchIndex is prevLogIndex plus the number of entries in the ' +
        'request. The leader counts everything up to it as stored, and later entries may be left ' +
        'over from another leader.',
      log: 'The log stores the entries of the request after prevLogIndex. It removes an old ' +
        'entry only if a new one conflicts with it, or with one before it.',
    },
  }, ACCEPTED.map(({log, prev, entries, matchIndex, after}) => ({
    ...fromLeader(log, prev, entries),
    changes: {log: after}, returns: {term: 7, success: true, matchIndex},
  }))),

  serverTest({
    step: 3, name: 'direct-refuses', calls,
    title: 'handleAppendEntries refuses if the logs do not match, and returns prevLogIndex',
    why: HEARING_REASONS,
  }, REFUSED.map(({log, prev, prevLogIndex, conflictTerm}) => ({
    ...fromLeader(log, prev, '7'), returns: {term: 7, success: false, prevLogIndex},
    why: refusalReasons(conflictTerm),
  }))),

  serverTest({
    step: 3, name: 'direct-follows', calls,
    title: 'handleAppendEntries follows the leader of its term, and keeps its vote',
    why: {
      ...HEARING_REASONS,
      votedFor: KEEPS_VOTE,
    },
  }, SAME_TERM),

  serverTest({
    step: 3, name: 'direct-follows-later', calls,
    title: 'handleAppendEntries enters the later term of a request, and follows its sender',
    why: {
      ...LATER_MESSAGE_REASONS,
      ...HEARING_REASONS,
    },
  }, LATER_TERM),

  serverTest({
    step: 3, name: 'direct-stale-request', calls,
    title: 'handleAppendEntries changes nothing for a request of an earlier term',
    why: STALE_REASONS,
  }, EARLIER_TERM),

  serverTest({
    step: 6, name: 'direct-true-hints', calls,
    title: 'handleAppendEntries sends no wrong conflictTerm or conflictIndex',
    why: {
      ...HEARING_REASONS,
      'result.conflictTerm': 'conflictTerm is the term of this log\'s entry at prevLogIndex. If ' +
        'the log ends before that index, there is none.',
    },
  }, REFUSED.map(({log, prev, prevLogIndex, conflictTerm, conflictIndex}) => ({
    ...fromLeader(log, prev), why: refusalReasons(conflictTerm),
    returns: {
      term: 7, success: false, prevLogIndex,
      conflictIndex: oneOf(conflictIndex, undefined),
      conflictTerm: oneOf(...new Set([conflictTerm, undefined])),
    },
  }))),

  serverTest({
    step: 6, name: 'direct-hints-keep-terms', calls,
    title: 'handleAppendEntries still follows the rules of terms when the logs do not match',
  }, [
    ...withReasons(SAME_TERM, HEARING_REASONS),
    ...withReasons(LATER_TERM, {...LATER_MESSAGE_REASONS, ...HEARING_REASONS}),
    ...withReasons(EARLIER_TERM, STALE_REASONS),
  ]),
];
