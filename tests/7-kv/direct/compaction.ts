/**
 * Direct tests of taking and installing a snapshot.
 *
 * Paper: §7; Figure 13.
 */
import type {Json, Snapshot} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {ANYTHING, directTest, oneOf, serverTest} from '../../../harness/guests/direct/direct-test';
import {
  AS_FOLLOWER, CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import {expectFields, runServerCase} from '../../../harness/guests/direct/server-case';
import {logTerms} from '../../../harness/guests/testing/drawn-log';
import type {TestServerOptions} from '../../../harness/guests/testing/server-options';
import type {TestServer} from '../../../harness/guests/testing/test-server';

const TAKES = 'compaction.takeSnapshot';
const HANDLES = 'compaction.handleInstallSnapshot';
const ANY_LOG = {snapshot: ANYTHING, log: ANYTHING, commitIndex: ANYTHING, lastApplied: ANYTHING};

/** @param last is written as 'index/term'. */
function snapshotAt(last: string, data: Json = {x: 1}): Snapshot {
  const [lastIncludedIndex = 0, lastIncludedTerm = 0] = last.split('/').map(Number);
  return {lastIncludedIndex, lastIncludedTerm, data};
}

/** Checks that the log starts after the snapshot. The snapshot's last entry may stay. */
function expectLogAfter(run: CaseRun, {state: {log}}: TestServer, after: LogAfter): void {
  const {snapshot: {lastIncludedIndex: index, lastIncludedTerm: term}, terms} = after;
  if (log.lastIncludedIndex !== index - 1) {
    run.expect('log.lastIncludedIndex', log.lastIncludedIndex, index);
  }
  run.expect(`log.termAt(${index})`, log.termAt(index), term);
  run.expect('the log after the snapshot', logTerms(log.entriesFrom(index + 1)), terms);
}

interface LogAfter {
  readonly snapshot: Snapshot;
  readonly terms: string;
}

interface Taking extends LogAfter {
  readonly state: TestServerOptions;
}

const APPLIED_4 = {currentTerm: 9, log: '1 1 7 7 8 8', commitIndex: 5, lastApplied: 4};
const AFTER_2_7 = {...APPLIED_4, snapshot: snapshotAt('2/7', 'old'), log: '7 7 8 8'};

const TAKINGS: readonly Taking[] = [
  {state: APPLIED_4, snapshot: snapshotAt('4/7'), terms: '8 8'},
  {state: APPLIED_4, snapshot: snapshotAt('1/1', null), terms: '1 7 7 8 8'},
  {state: {...APPLIED_4, role: 'leader'}, snapshot: snapshotAt('2/1', 0), terms: '7 7 8 8'},
  {state: AFTER_2_7, snapshot: snapshotAt('3/7', ''), terms: '7 8 8'},
  {state: {log: '1 1 2', commitIndex: 3, lastApplied: 3}, snapshot: snapshotAt('3/2'), terms: ''},
];

interface Installing {
  readonly state: TestServerOptions;
  readonly snapshot: Snapshot;
}

/** The entry at the snapshot's last index is missing, or has another term. */
const MISMATCHES: readonly Installing[] = [
  {state: {}, snapshot: snapshotAt('4/3')},
  {state: {}, snapshot: snapshotAt('1/8', null)},
  {state: {log: '1 1 3', commitIndex: 3, lastApplied: 2}, snapshot: snapshotAt('4/3', 0)},
  {state: {log: '1 1 2 2 2', commitIndex: 2}, snapshot: snapshotAt('4/3', '')},
  {state: {log: '1 1 4 4 4 4'}, snapshot: snapshotAt('4/3')},
  {state: {log: '1 1 2 2 3 3'}, snapshot: snapshotAt('4/3')},
  {state: {log: '1 1 9 9'}, snapshot: snapshotAt('3/1')},
  {state: {snapshot: snapshotAt('2/7', 'old'), log: '7'}, snapshot: snapshotAt('5/8')},
  {state: {log: '1'}, snapshot: snapshotAt('3000000000/3')},
];

/** The log has the snapshot's last entry, and `terms` come after it. */
const MATCHES: readonly (Installing & LogAfter)[] = [
  {state: {log: '1 1 3 3 3'}, snapshot: snapshotAt('4/3'), terms: '3'},
  {state: {log: '1 1 2 5 6 6', commitIndex: 3}, snapshot: snapshotAt('4/5'), terms: '6 6'},
  {state: {log: '7 7 8', commitIndex: 1}, snapshot: snapshotAt('2/7'), terms: '8'},
  {state: {log: '1 1 3 3'}, snapshot: snapshotAt('4/3'), terms: ''},
];

const COMMITTED: readonly (Installing & LogAfter)[] = [6, 2].map(lastApplied => ({
  state: {log: '1 1 3 3 3 4 4', commitIndex: 6, lastApplied},
  snapshot: snapshotAt('4/3'), terms: '3 4 4',
}));

/** Sends the snapshot to a follower of S2 in term 9. The caller checks the log and the indexes. */
function receive(run: CaseRun, {state, snapshot}: Installing): TestServer {
  return runServerCase(run, HANDLES, {
    state: {currentTerm: 9, leaderId: 'S2', ...state},
    arguments: [{term: 9, leaderId: 'S2', ...snapshot}],
    changes: ANY_LOG,
    returns: {term: 9, lastIncludedIndex: snapshot.lastIncludedIndex}, resetsTimer: 'either',
  });
}

/** The page allows a server that has the snapshot's last entry to install it, or to only answer. */
function expectKeptOrInstalled(run: CaseRun, row: Installing & LogAfter): void {
  const {state: {log, commitIndex = 0, lastApplied = 0}, snapshot} = row;
  const server = receive(run, row);
  if (server.state.snapshot === null) {
    expectFields(run, server, {log, commitIndex, lastApplied});
    return;
  }
  expectLogAfter(run, server, row);
  const index = snapshot.lastIncludedIndex;
  expectFields(run, server, {
    snapshot, commitIndex: Math.max(commitIndex, index), lastApplied: Math.max(lastApplied, index),
  });
}

/** The servers of sample-servers.ts have committed up to 2/1, so they need only the second. */
const UNNEEDED_AND_NEW = [snapshotAt('1/1'), snapshotAt('5/3')];

export const tests = [
  directTest({
    step: 3, name: 'direct-takes', calls: TAKES,
    title: 'takeSnapshot stores the snapshot, and discards the entries that it covers',
    why: 'lastIncludedTerm is the term of the entry at that index. The later entries stay, and ' +
      'so do commitIndex and lastApplied.',
  }, TAKINGS, (run, row) => {
    const {state, snapshot} = row;
    const server = runServerCase(run, TAKES, {
      state, arguments: [snapshot.lastIncludedIndex, snapshot.data],
      changes: {snapshot, log: ANYTHING},
    });
    expectLogAfter(run, server, row);
  }),

  serverTest({
    step: 3, name: 'direct-takes-no-older', calls: TAKES,
    title: 'takeSnapshot ignores a snapshot that is not later than the one that it has',
    why: 'The service may be slow. Meanwhile a later snapshot may have come from the leader.',
  }, [2, 1].map(index => ({state: AFTER_2_7, arguments: [index, 'new']}))),

  serverTest({
    step: 3, name: 'direct-takes-only-applied', calls: TAKES,
    title: 'takeSnapshot ignores a snapshot past lastApplied',
    why: 'The service never got those entries, so its state cannot include them.',
  }, [5, 6, 7].map(index => ({state: APPLIED_4, arguments: [index, 'new']}))),

  serverTest({
    step: 4, name: 'direct-install-earlier', calls: HANDLES,
    title: 'handleInstallSnapshot changes nothing for an earlier term, and confirms nothing',
    why: 'The sender may lead again when the results arrive. If they name the snapshot\'s index, ' +
      'it counts this server for entries that it does not have.',
  }, EVERY_ROLE.map(state => ({
    state, arguments: [{term: 2, leaderId: 'S3', ...snapshotAt('5/2')}],
    returns: oneOf({term: 3, lastIncludedIndex: 0}, undefined),
  }))),

  serverTest({
    step: 4, name: 'direct-install-follows', calls: HANDLES,
    title: 'handleInstallSnapshot follows the sender and resets the timer, as for AppendEntries',
    why: 'The sender is the leader, even if this server does not need its snapshot.',
  }, UNNEEDED_AND_NEW.flatMap(snapshot => [
    ...[CANDIDATE, ...FOLLOWERS].map(state => ({state, term: 3, changes: AS_FOLLOWER})),
    ...EVERY_ROLE.map(state => ({state, term: 4, changes: newFollowerIn(4)})),
  ].map(({state, term, changes}) => ({
    state, arguments: [{term, leaderId: 'S2', ...snapshot}], resetsTimer: true,
    changes: {...changes, ...ANY_LOG, leaderId: 'S2'},
    returns: {term, lastIncludedIndex: snapshot.lastIncludedIndex},
  })))),

  directTest({
    step: 4, name: 'direct-install-replaces', calls: HANDLES,
    title: 'handleInstallSnapshot replaces a log that does not have the snapshot\'s last entry',
    why: 'Nothing after a wrong entry can be right. Everything in the snapshot counts as ' +
      'committed and applied.',
  }, MISMATCHES, (run, row) => {
    const {snapshot} = row;
    const index = snapshot.lastIncludedIndex;
    const server = receive(run, row);
    expectFields(run, server, {snapshot, commitIndex: index, lastApplied: index});
    expectLogAfter(run, server, {snapshot, terms: ''});
  }),

  directTest({
    step: 4, name: 'direct-install-keeps', calls: HANDLES,
    title: 'handleInstallSnapshot keeps the entries after the snapshot if its last entry matches',
    why: 'This server may have acknowledged those entries, so the leader counts on them.',
  }, MATCHES, expectKeptOrInstalled),

  directTest({
    step: 4, name: 'direct-install-committed', calls: HANDLES,
    title: 'handleInstallSnapshot never lowers commitIndex or lastApplied',
    why: 'A snapshot may arrive late. The state machine may be slow, so lastApplied can be below ' +
      'the snapshot\'s end while commitIndex is above it.',
  }, COMMITTED, expectKeptOrInstalled),

  serverTest({
    step: 4, name: 'direct-install-older', calls: HANDLES,
    title: 'handleInstallSnapshot keeps its own snapshot if that one is later',
    why: 'The log no longer has the old snapshot\'s last entry, but that is no conflict.',
  }, [{
    state: {currentTerm: 9, leaderId: 'S2', snapshot: snapshotAt('6/4'), log: '4'},
    arguments: [{term: 9, leaderId: 'S2', ...snapshotAt('4/3', 'old')}], resetsTimer: true,
    returns: {term: 9, lastIncludedIndex: 4},
  }]),
];
