/**
 * Direct tests of the code of labs 1 to 5 with a log that starts after a snapshot. b-01-log.spec.ts
 * has more cases for the log itself.
 *
 * Paper: §7.
 */
import type {Log} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {between, directTest, serverTest} from '../../../harness/guests/direct/direct-test';
import {logEntries} from '../../../harness/guests/testing/drawn-log';

const SNAPSHOT = {lastIncludedIndex: 4, lastIncludedTerm: 3, data: {}};
const FOLLOWER = {currentTerm: 6, leaderId: 'S2', snapshot: SNAPSHOT, log: '3 3'};
const LEADER = {role: 'leader', currentTerm: 6, snapshot: SNAPSHOT, log: '3 6'} as const;

/** In the first row the term is above the indexes, so that a mix-up of the two shows. */
const BOUNDARIES = [{index: 2, term: 9}, {index: 3_000_000_000, term: 3}];

function expectStart(run: CaseRun, log: Log, {index, term, entries}: Start): void {
  run.expect('lastIncludedIndex', log.lastIncludedIndex, index);
  run.expect('lastIncludedTerm', log.lastIncludedTerm, term);
  run.expect('lastIndex', log.lastIndex, index + entries.length);
  run.expect('result', run.call(log, 'termAt', index), term);
  run.expect('result', run.call(log, 'entryAt', index + 1), entries[0]);
  run.expect('result', run.call(log, 'entriesFrom', index + 1), entries);
}

interface Start {
  readonly index: number;
  readonly term: number;
  /** The entries after the snapshot. */
  readonly entries: readonly unknown[];
}

function request(prevLogIndex: number, prevLogTerm: number, terms: string) {
  const entries = logEntries(terms, {from: prevLogIndex + 1});
  return {term: 6, leaderId: 'S2', prevLogIndex, prevLogTerm, entries, leaderCommit: 4};
}

export const tests = [
  directTest({
    step: 2, name: 'direct-any-boundary', calls: 'log.discardThrough', alsoCalls: ['log.resetTo'],
    title: 'discardThrough and resetTo work at any index, and with any term',
    why: 'A term can be higher than an index. An index can be too high for | 0 or for a position ' +
      'in an array.',
  }, BOUNDARIES, (run, {index, term}) => {
    run.given('a new log');
    const log = new (run.load<{RaftLog: new () => Log}>('log').RaftLog)();
    const entries = ['a', 'b', 'c'].map(command => ({term, command}));
    run.call(log, 'resetTo', index, term);
    expectStart(run, log, {index, term, entries: []});
    run.call(log, 'appendEntries', index, term, entries);
    expectStart(run, log, {index, term, entries});
    run.call(log, 'discardThrough', index + 2);
    expectStart(run, log, {index: index + 2, term, entries: entries.slice(2)});
  }),

  serverTest({
    step: 2, name: 'direct-covered-request', calls: 'replication.handleAppendEntries',
    title: 'handleAppendEntries accepts a request that begins inside the snapshot, or at its end',
    why: 'A leader resends entries when an answer is lost. log.appendEntries already handles ' +
      'that, so a check of your own can only get in its way.',
  }, [
    {arguments: [request(2, 1, '3 3 3 3 6')], log: '3 3 6', matchIndex: 7},
    {arguments: [request(4, 3, '6')], log: '6', matchIndex: 5},
    {arguments: [request(1, 1, '1')], log: '3 3', matchIndex: between(2, 4)},
  ].map(({log, matchIndex, ...row}) => ({
    ...row, state: FOLLOWER, changes: {log}, resetsTimer: true,
    returns: {term: 6, success: true, matchIndex},
  }))),

  serverTest({
    step: 2, name: 'direct-refusal-at-snapshot', calls: 'replication.handleAppendEntries',
    title: 'handleAppendEntries refuses a conflict in a term that began inside the snapshot',
    why: 'A search for the first entry of that term must stop where the log starts.',
  }, [{
    state: FOLLOWER, arguments: [request(6, 5, '6')], resetsTimer: true,
    returns: {term: 6, success: false, prevLogIndex: 6},
  }]),

  serverTest({
    step: 2, name: 'direct-request-at-snapshot', calls: 'replication.appendEntriesFor',
    title: 'appendEntriesFor takes prevLogTerm from the snapshot if the entry is gone',
    why: 'entryAt has no entry at lastIncludedIndex, but termAt still knows its term.',
  }, ['3 6', ''].map(log => ({
    state: {...LEADER, log, nextIndex: {S2: 5}}, arguments: ['S2'],
    returns: {prevLogIndex: 4, prevLogTerm: 3, entries: logEntries(log, {from: 5})},
  }))),

  serverTest({
    step: 2, name: 'direct-back-to-snapshot', calls: 'replication.receiveAppendEntriesResults',
    title: 'receiveAppendEntriesResults moves nextIndex back, even into the snapshot',
    why: 'The leader sends its snapshot only when nextIndex has reached it. A search for ' +
      'conflictTerm must not rely on entries that are gone.',
  }, [{conflictIndex: 2}, {conflictTerm: 2, conflictIndex: 2}].map(hint => ({
    state: {...LEADER, nextIndex: {S2: 5}},
    arguments: ['S2', {term: 6, success: false, prevLogIndex: 4, ...hint}],
    changes: {nextIndex: {S2: between(1, 4), S3: 7}},
  }))),

  serverTest({
    step: 2, name: 'direct-commits-after-snapshot', calls: 'commit.advanceCommitIndex',
    title: 'advanceCommitIndex needs no entry that the snapshot covers',
    why: 'A follower\'s matchIndex may be inside the snapshot, where entryAt has nothing.',
  }, [{S2: 0, commitIndex: 4}, {S2: 4, commitIndex: 4}, {S2: 6, commitIndex: 6}].map(row => ({
    state: {...LEADER, matchIndex: {S2: row.S2, S3: 2}}, changes: {commitIndex: row.commitIndex},
  }))),

  serverTest({
    step: 2, name: 'direct-asks-with-snapshot', calls: 'election.requestVoteFor',
    title: 'requestVoteFor names the snapshot\'s last entry if the log is empty',
    why: 'log.lastIndex and log.lastTerm still know that entry. entryAt does not.',
  }, [{
    state: {role: 'candidate', currentTerm: 6, snapshot: SNAPSHOT}, arguments: ['S2'],
    returns: {term: 6, lastLogIndex: 4, lastLogTerm: 3},
  }]),

  serverTest({
    step: 2, name: 'direct-votes-with-snapshot', calls: 'election.handleRequestVote',
    title: 'handleRequestVote compares with the snapshot\'s last entry if the log is empty',
    why: 'The snapshot holds committed entries. A candidate that lacks them must not win.',
  }, [
    {lastLogIndex: 4, lastLogTerm: 3, voteGranted: true},
    {lastLogIndex: 3, lastLogTerm: 3, voteGranted: false},
    {lastLogIndex: 9, lastLogTerm: 2, voteGranted: false},
  ].map(({voteGranted, ...last}) => ({
    state: {currentTerm: 6, snapshot: SNAPSHOT}, arguments: [{term: 6, candidateId: 'S2', ...last}],
    changes: {votedFor: voteGranted ? 'S2' : null}, resetsTimer: voteGranted,
    ...voteGranted && {returns: {term: 6, voteGranted}},
  }))),
];
