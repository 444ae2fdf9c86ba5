/**
 * Direct tests of the code of labs 1 to 5 with a log that starts after a snapshot. b-01-log.spec.ts
 * has more cases for the log itself.
 *
 * Paper: §7.
 */
import type {Log} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {
  between, directCase, directTest, oneOf, serverTest,
} from '../../../harness/guests/direct/direct-test';
import {newFollowerIn} from '../../../harness/guests/direct/sample-servers';
import {expectFields} from '../../../harness/guests/direct/server-case';
import {logEntries} from '../../../harness/guests/testing/drawn-log';
import {ALLOWED, beginRead, expectSoon} from '../../6-timing/direct/read-promises';
import {INTERVAL_MS, noteSetting, startLeader} from '../../6-timing/direct/running';
import {FROM_LEADER, FROM_REPLACED_LEADER} from './term-reasons';

const HANDLES = 'replication.handleAppendEntries';
const RECEIVES = 'replication.receiveAppendEntriesResults';

const SNAPSHOT = {lastIncludedIndex: 4, lastIncludedTerm: 3, data: {}};
const FOLLOWER = {currentTerm: 6, leaderId: 'S2', snapshot: SNAPSHOT, log: '3 3'};
const LEADER = {role: 'leader', currentTerm: 6, snapshot: SNAPSHOT, log: '3 6'} as const;

const ACCEPTS = 'A leader resends entries when an answer is lost. The entries in the snapshot ' +
  'are committed, so they match. Skip them, and take the entries after the snapshot.';
const UNCHECKED = 'The term at prevLogIndex is gone if that index is below lastIncludedIndex, so ' +
  'the check from lab 1 cannot work there. Those entries are committed, so they match.';
const KEEPS = 'A request may arrive late. The entries after it stay, unless they conflict.';
const KNOWS_LAST = 'If no entry follows the snapshot, log.lastIndex and log.lastTerm must give ' +
  'its last entry. entryAt cannot, because that entry is gone.';
const STALE_RESULTS = 'Results may arrive late or twice, also from before the follower got the ' +
  'snapshot. If they move the leader back, it sends the whole snapshot again.';

const FIRST_OF_TERM = 'conflictIndex is the first index in this log whose entry has conflictTerm.';
const AT_SNAPSHOT = 'conflictTerm began inside the snapshot, so conflictIndex is ' +
  'lastIncludedIndex or the next index.';
const PAST_THE_END = 'This log ends before prevLogIndex, so conflictIndex is lastIndex + 1.';

/** These logs follow the snapshot, and refuse a request whose prevLogTerm is 6. */
const CONFLICTS = [
  {log: '3 3', prevLogIndex: 6, conflictTerm: 3, conflictIndexes: [4, 5], why: AT_SNAPSHOT},
  {log: '5 5', prevLogIndex: 6, conflictTerm: 5, conflictIndexes: [5], why: FIRST_OF_TERM},
  {log: '3 5 5', prevLogIndex: 7, conflictTerm: 5, conflictIndexes: [6], why: FIRST_OF_TERM},
  {log: '3 3', prevLogIndex: 9, conflictIndexes: [7], why: PAST_THE_END},
  {log: '', prevLogIndex: 9, conflictIndexes: [5], why: PAST_THE_END},
];

const BOUNDARIES = [
  // The term is above the indexes, so that a mix-up of the two shows.
  {
    index: 2, term: 9,
    why: 'Indexes stay the same when the log starts later, but positions in your array change.',
  },
  {
    index: 3_000_000_000, term: 3,
    why: 'This index is above two billion. Operators such as | and >> cut it to 32 bits, and it ' +
      'is too high for a position in an array.',
  },
];

function expectStart(run: CaseRun, log: Log, {index, term, entries}: Start): void {
  run.expect('lastIncludedIndex', log.lastIncludedIndex, index);
  run.expect('lastIncludedTerm', log.lastIncludedTerm, term,
    'The log must remember the term of the last entry that it has discarded.');
  run.expect('lastIndex', log.lastIndex, index + entries.length);
  run.expect('result', run.read(log, 'termAt', index), term,
    'termAt must still know the term at lastIncludedIndex, although the entry is gone.');
  run.expect('result', run.read(log, 'entryAt', index + 1), entries[0]);
  run.expect('result', run.read(log, 'entriesFrom', index + 1), entries);
}

interface Start {
  readonly index: number;
  readonly term: number;
  /** The entries after the snapshot. */
  readonly entries: readonly unknown[];
}

function logWithTerms(run: CaseRun, terms: string): Log {
  run.given(`a log with the terms ${terms}`);
  const log = new (run.load<{RaftLog: new () => Log}>('log').RaftLog)();
  for (const entry of logEntries(terms)) log.append(entry);
  return log;
}

/** Makes a log whose entries up to index 4 are in a snapshot, and are followed by `terms`. */
function logAfterSnapshot(run: CaseRun, terms: string): Log {
  const {lastIncludedIndex, lastIncludedTerm} = SNAPSHOT;
  return run.setUp(`a log that starts after index ${lastIncludedIndex}`, () => {
    const log = logWithTerms(run, `1 1 3 3 ${terms}`.trim());
    run.call(log, 'discardThrough', lastIncludedIndex);
    run.expect('lastIncludedIndex', log.lastIncludedIndex, lastIncludedIndex);
    run.expect('lastIncludedTerm', log.lastIncludedTerm, lastIncludedTerm);
    return log;
  });
}

function request(prevLogIndex: number, prevLogTerm: number, terms: string) {
  const entries = logEntries(terms, {from: prevLogIndex + 1});
  return {term: 6, leaderId: 'S2', prevLogIndex, prevLogTerm, entries, leaderCommit: 4};
}

// The log's tests come first, because a mistake in the log also fails the tests of its callers.
export const tests = [
  directTest({
    step: 2, name: 'direct-log-discards', calls: 'log.discardThrough',
    title: 'discardThrough remembers the index and the term of the last entry that it discards',
  }, [{index: 2, term: 5}, {index: 3, term: 7}], (run, {index, term}) => {
    const terms = '4 5 7';
    const log = logWithTerms(run, terms);
    run.call(log, 'discardThrough', index);
    run.expect('lastIncludedIndex', log.lastIncludedIndex, index,
      'lastIncludedIndex is the index of the last entry that the log has discarded.');
    run.expect('lastIncludedTerm', log.lastIncludedTerm, term,
      `The log had the terms ${terms}, so entry ${index} had term ${term}. Read that term before ` +
        'you change anything in the log.');
  }),

  directTest({
    step: 2, name: 'direct-log-last-index', calls: 'log.lastIndex',
    alsoCalls: ['log.discardThrough'],
    title: 'lastIndex also counts the entries in the snapshot',
    why: {
      result: 'Indexes stay the same after a snapshot. So discardThrough must remove the entries ' +
        'that it covers, and lastIndex must still count them.',
    },
  }, [{terms: '6 6', lastIndex: 6}, {terms: '', lastIndex: 4}], (run, {terms, lastIndex}) => {
    const log = logAfterSnapshot(run, terms);
    run.expect('result', run.act('reading lastIndex', () => log.lastIndex, 'lastIndex'), lastIndex);
  }),

  directTest({
    step: 2, name: 'direct-log-term-at', calls: 'log.termAt', alsoCalls: ['log.discardThrough'],
    title: 'termAt gives the term of the snapshot\'s last entry',
    why: {
      result: 'That entry is gone, but a request may have its index as prevLogIndex. Its term is ' +
        'lastIncludedTerm.',
    },
  }, ['6 6', ''], (run, terms) => {
    const log = logAfterSnapshot(run, terms);
    run.expect('result', run.call(log, 'termAt', 4), 3);
  }),

  directCase({
    step: 2, name: 'direct-log-last-term', calls: 'log.lastTerm',
    alsoCalls: ['log.discardThrough'],
    title: 'lastTerm is the snapshot\'s last term if no entry follows the snapshot',
    why: {result: 'Elections compare the terms of the last entries, even those in a snapshot.'},
  }, run => {
    const log = logAfterSnapshot(run, '');
    run.expect('result', run.act('reading lastTerm', () => log.lastTerm, 'lastTerm'), 3);
  }),

  directTest({
    step: 2, name: 'direct-any-boundary', calls: 'log.discardThrough',
    alsoCalls: ['log.resetTo', 'log.appendEntries'],
    title: 'discardThrough and resetTo work at any index, and with any term',
  }, BOUNDARIES, (run, {index, term, why}) => run.because(why, () => {
    run.given('a new log');
    const log = new (run.load<{RaftLog: new () => Log}>('log').RaftLog)();
    const entries = ['a', 'b', 'c'].map((command, position) => ({term: term + position, command}));
    run.call(log, 'resetTo', index, term);
    expectStart(run, log, {index, term, entries: []});
    run.call(log, 'appendEntries', index, term, entries);
    expectStart(run, log, {index, term, entries});
    run.call(log, 'discardThrough', index + 2);
    expectStart(run, log, {index: index + 2, term: term + 1, entries: entries.slice(2)});
  })),

  directTest({
    step: 2, name: 'direct-log-covered-request', calls: 'log.appendEntries',
    alsoCalls: ['log.discardThrough'],
    title: 'log.appendEntries accepts a request that begins inside the snapshot',
    why: {result: UNCHECKED},
  }, [
    {given: request(2, 1, ''), terms: [3, 3], why: KEEPS},
    {given: request(1, 1, '1'), terms: [3, 3], why: KEEPS},
    {given: request(2, 1, '3 3 3 3 6'), terms: [3, 3, 6], why: ACCEPTS},
    {given: request(3, 3, '3 6'), terms: [6], why: ACCEPTS},
  ], (run, {given: {prevLogIndex, prevLogTerm, entries}, terms, why}) => {
    const log = logAfterSnapshot(run, '3 3');
    run.expect('result', run.call(log, 'appendEntries', prevLogIndex, prevLogTerm, entries), true);
    run.expect('lastIndex', log.lastIndex, 4 + terms.length, why);
    for (const [position, term] of terms.entries()) {
      run.expect('result', run.read(log, 'termAt', 5 + position), term, why);
    }
  }),

  directTest({
    step: 2, name: 'direct-covered-request', calls: HANDLES,
    title: 'handleAppendEntries accepts a request that begins inside the snapshot, or at its end',
    why: {...FROM_LEADER, result: ACCEPTS},
  }, [
    {given: request(2, 1, '3 3 3 3 6'), log: '3 3 6', matchIndex: 7, why: ACCEPTS},
    {given: request(4, 3, '6'), log: '6', matchIndex: 5, why: ACCEPTS},
    {given: request(1, 1, '1'), log: '3 3', matchIndex: 2, why: KEEPS},
    {given: request(2, 1, ''), log: '3 3', matchIndex: 2, why: KEEPS},
  ], (run, {given, log, matchIndex, why}) => {
    const server = run.server(FOLLOWER);
    const replication = run.load<typeof import('#solution/replication')>('replication');
    const results = run.call(replication, 'handleAppendEntries', server, structuredClone(given));
    run.expect('result', results, {term: 6, success: true});
    // A follower may stop at the end of its snapshot. The leader then sends the rest again.
    const passesSnapshot = given.prevLogIndex < 4 && matchIndex > 4;
    const stops = passesSnapshot && results?.success === true && results.matchIndex === 4;
    run.expect('result', results, {matchIndex: stops ? 4 : matchIndex},
      'matchIndex is the last index that this request covers, with or without a snapshot.');
    const allowed = stops ? oneOf(log, FOLLOWER.log) : log;
    run.because(why, () => expectFields(run, server, {log: allowed}));
    expectFields(run, server, {snapshot: SNAPSHOT, commitIndex: 4, lastApplied: 4});
  }),

  serverTest({
    step: 2, name: 'direct-covered-earlier-term', calls: HANDLES,
    title: 'handleAppendEntries refuses an earlier term, also for a request inside the snapshot',
    why: FROM_REPLACED_LEADER,
  }, [request(2, 1, '3 3 5 5 5'), request(4, 3, '5')].map(given => ({
    state: FOLLOWER, arguments: [{...given, term: 5, leaderId: 'S3'}],
    returns: oneOf({term: 6, success: false}, undefined),
  }))),

  serverTest({
    step: 2, name: 'direct-covered-follows', calls: HANDLES,
    title: 'handleAppendEntries follows the sender, also for a request inside the snapshot',
    why: FROM_LEADER,
  }, [
    {state: FOLLOWER, term: 6, changes: {}},
    {state: FOLLOWER, term: 7, changes: newFollowerIn(7)},
    {state: LEADER, term: 7, changes: newFollowerIn(7)},
  ].map(({state, term, changes}) => ({
    state, arguments: [{...request(2, 1, ''), term}], resetsTimer: true,
    changes: {...changes, leaderId: oneOf('S2', null)}, returns: {term},
  }))),

  serverTest({
    step: 2, name: 'direct-refusal-at-snapshot', calls: HANDLES,
    title: 'handleAppendEntries refuses a conflict in a term that began inside the snapshot',
    why: {
      ...FROM_LEADER,
      result: 'The entry at prevLogIndex has another term, so the follower refuses. A search for ' +
        'the first entry of that term must stop where the log starts.',
    },
  }, [{
    state: FOLLOWER, arguments: [request(6, 5, '6')], resetsTimer: true,
    returns: {term: 6, success: false, prevLogIndex: 6},
  }]),

  serverTest({
    step: 2, name: 'direct-hints-after-snapshot', calls: HANDLES,
    title: 'handleAppendEntries sends no wrong conflictTerm or conflictIndex after a snapshot',
    why: {
      ...FROM_LEADER,
      'result.conflictTerm': 'conflictTerm is the term of this log\'s entry at prevLogIndex. If ' +
        'the log ends before that index, there is none.',
    },
  }, CONFLICTS.map(({log, prevLogIndex, conflictTerm, conflictIndexes, why}) => ({
    state: {...FOLLOWER, log}, arguments: [request(prevLogIndex, 6, '')], resetsTimer: true,
    returns: {
      term: 6, success: false, prevLogIndex,
      conflictIndex: oneOf(...conflictIndexes, undefined),
      conflictTerm: oneOf(...new Set([conflictTerm, undefined])),
    },
    why: {'result.conflictIndex': `${why} It is an index, and not a position in an array.`},
  }))),

  serverTest({
    step: 2, name: 'direct-request-at-snapshot', calls: 'replication.appendEntriesFor',
    title: 'appendEntriesFor takes prevLogTerm from the snapshot if the entry is gone',
    why: {
      'result.prevLogTerm': 'The entry at lastIncludedIndex is gone, so its term must come from ' +
        'termAt, and not from entryAt.',
      'result.entries': 'The request carries the entries from nextIndex on, which is an index.',
    },
  }, ['3 6', ''].map(log => ({
    state: {...LEADER, log, nextIndex: {S2: 5}}, arguments: ['S2'],
    returns: {prevLogIndex: 4, prevLogTerm: 3, entries: logEntries(log, {from: 5})},
  }))),

  serverTest({
    step: 2, name: 'direct-back-to-snapshot', calls: RECEIVES,
    title: 'receiveAppendEntriesResults moves nextIndex back, even into the snapshot',
    why: {
      'nextIndex.S2': 'The leader sends its snapshot only when nextIndex has reached it. A ' +
        'search for conflictTerm must not rely on entries that are gone.',
    },
  }, [{conflictIndex: 2}, {conflictTerm: 2, conflictIndex: 2}].map(hint => ({
    state: {...LEADER, nextIndex: {S2: 5}},
    arguments: ['S2', {term: 6, success: false, prevLogIndex: 4, ...hint}],
    changes: {nextIndex: {S2: between(1, 4), S3: 7}},
  }))),

  serverTest({
    step: 2, name: 'direct-late-into-snapshot', calls: RECEIVES,
    title: 'receiveAppendEntriesResults ignores late results that point into the snapshot',
    why: {nextIndex: STALE_RESULTS, matchIndex: STALE_RESULTS},
  }, [
    {term: 6, success: false, prevLogIndex: 4, conflictIndex: 2},
    {term: 6, success: false, prevLogIndex: 3, conflictTerm: 2, conflictIndex: 2},
    {term: 6, success: true, matchIndex: 2},
    {term: 5, success: false, prevLogIndex: 4, conflictIndex: 2},
  ].map(results => ({
    state: {...LEADER, nextIndex: {S2: 5}, matchIndex: {S2: 4}}, arguments: ['S2', results],
  }))),

  serverTest({
    step: 2, name: 'direct-commits-after-snapshot', calls: 'commit.advanceCommitIndex',
    title: 'advanceCommitIndex needs no entry that the snapshot covers',
    why: 'A majority decides, as before. A follower\'s matchIndex may now be inside the ' +
      'snapshot, where entryAt has nothing.',
  }, [{S2: 0, commitIndex: 4}, {S2: 4, commitIndex: 4}, {S2: 6, commitIndex: 6}].map(row => ({
    state: {...LEADER, matchIndex: {S2: row.S2, S3: 2}}, changes: {commitIndex: row.commitIndex},
  }))),

  serverTest({
    step: 2, name: 'direct-asks-with-snapshot', calls: 'election.requestVoteFor',
    title: 'requestVoteFor names the snapshot\'s last entry if the log is empty',
    why: {'result.lastLogIndex': KNOWS_LAST, 'result.lastLogTerm': KNOWS_LAST},
  }, [{
    state: {role: 'candidate', currentTerm: 6, snapshot: SNAPSHOT}, arguments: ['S2'],
    returns: {term: 6, lastLogIndex: 4, lastLogTerm: 3},
  }]),

  serverTest({
    step: 2, name: 'direct-votes-with-snapshot', calls: 'election.handleRequestVote',
    title: 'handleRequestVote compares with the snapshot\'s last entry if the log is empty',
  }, [
    {lastLogIndex: 4, lastLogTerm: 3, voteGranted: true},
    {lastLogIndex: 3, lastLogTerm: 3, voteGranted: false},
    {lastLogIndex: 9, lastLogTerm: 2, voteGranted: false},
  ].map(({voteGranted, ...last}) => ({
    state: {currentTerm: 6, snapshot: SNAPSHOT}, arguments: [{term: 6, candidateId: 'S2', ...last}],
    changes: {votedFor: voteGranted ? 'S2' : null}, resetsTimer: voteGranted,
    ...voteGranted && {returns: {term: 6, voteGranted}},
    why: {
      votedFor: voteGranted ? `This candidate's log is as up to date as the voter's. ${KNOWS_LAST}`
        : 'The snapshot holds committed entries. A candidate that lacks them must not win.',
    },
  }))),

  directCase({
    step: 2, name: 'direct-reads-with-snapshot', calls: 'reads.read',
    alsoCalls: ['reads.roundAnswered', 'log.discardThrough'],
    title: 'read is still allowed when the entries of the leader\'s term are in its snapshot',
  }, async run => {
    const leader = await startLeader(run, {hasReads: true});
    const {state} = leader.server;
    await run.setUp('a leader that has applied its whole log', async () => {
      await expectSoon(run, [beginRead(run, leader)], {status: ALLOWED});
      leader.append('x');
      noteSetting(run, 'heartbeatIntervalMs');
      await run.wait(3 * INTERVAL_MS);
      run.expect('lastApplied', state.lastApplied, state.log.lastIndex);
    });
    const {lastIndex, lastTerm} = state.log;
    state.snapshot = {lastIncludedIndex: lastIndex, lastIncludedTerm: lastTerm, data: {}};
    run.call(state.log, 'discardThrough', lastIndex);
    await expectSoon(run, [beginRead(run, leader)], {
      status: ALLOWED,
      why: 'The entries of this term are applied, but the log no longer has them. A read that ' +
        'looks for one of them with entryAt waits until the next write.',
    });
  }),
];
