/**
 * Direct tests of taking and installing a snapshot.
 *
 * Paper: §7; Figure 13.
 */
import type {Json, Snapshot} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {
  ANYTHING, between, directTest, oneOf, serverTest,
} from '../../../harness/guests/direct/direct-test';
import {
  AS_FOLLOWER, CANDIDATE, EVERY_ROLE, FOLLOWERS, newFollowerIn,
} from '../../../harness/guests/direct/sample-servers';
import {expectFields, runServerCase} from '../../../harness/guests/direct/server-case';
import type {ServerCase} from '../../../harness/guests/direct/server-case';
import {logTerms} from '../../../harness/guests/testing/drawn-log';
import type {TestServerOptions} from '../../../harness/guests/testing/server-options';
import type {TestServer} from '../../../harness/guests/testing/test-server';
import {FROM_LEADER, FROM_REPLACED_LEADER} from './term-reasons';

const TAKES = 'compaction.takeSnapshot';
const HANDLES = 'compaction.handleInstallSnapshot';
const ANY_LOG = {snapshot: ANYTHING, log: ANYTHING, commitIndex: ANYTHING, lastApplied: ANYTHING};

const CONFIRMS = 'Results name the request\'s lastIncludedIndex. Otherwise the leader does not ' +
  'learn that this snapshot has arrived, and sends it again.';
const STORES = 'state.snapshot is all that is left of the entries that the log discards. It ' +
  'needs their last index, the term of that entry, and the data.';
const COUNTS_AS_APPLIED = 'Everything in a stored snapshot counts as committed and applied.';
const NEVER_BACK = 'A snapshot may arrive late, or twice. If this index goes back, entries are ' +
  'applied again.';
const ACKNOWLEDGED = 'This server may have acknowledged the entries after the snapshot, so the ' +
  'leader counts on them.';
const STILL_NEEDED = 'The snapshot does not include the later entries, so they stay.';
const NOT_LATER = 'The service may be slow. Meanwhile this server may have got a snapshot that ' +
  'covers as much, or more.';
const NOT_APPLIED = 'The service never got the entries past lastApplied, so its state cannot ' +
  'include them.';
const OWN_IS_LATER = 'This server\'s own snapshot covers at least as much. Its log may no longer ' +
  'have the other one\'s last entry, but that is no conflict.';
const OVERTAKEN = 'A snapshot can arrive between two calls of takeCommitted. It already includes ' +
  'the entries that were waiting, so the state machine would get them twice.';

/** @param last is written as 'index/term'. */
function snapshotAt(last: string, data: Json = {x: 1}): Snapshot {
  const [lastIncludedIndex = 0, lastIncludedTerm = 0] = last.split('/').map(Number);
  return {lastIncludedIndex, lastIncludedTerm, data};
}

/** Checks that the log starts after the snapshot. The snapshot's last entry may stay. */
function expectLogAfter(
  run: CaseRun, {state: {log}}: TestServer, after: LogAfter & {readonly why: string},
): void {
  const {snapshot: {lastIncludedIndex: index, lastIncludedTerm: term}, terms, why} = after;
  if (log.lastIncludedIndex !== index - 1) {
    run.expect('log.lastIncludedIndex', log.lastIncludedIndex, index,
      'The log starts where the snapshot ends.');
  }
  run.expect(`log.termAt(${index})`, log.termAt(index), term,
    'The next AppendEntries is checked against the term of the snapshot\'s last entry.');
  run.expect('the log after the snapshot', logTerms(log.entriesFrom(index + 1)), terms, why);
}

type Functions = Record<string, (...values: unknown[]) => unknown>;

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
    why: {...FROM_LEADER, result: CONFIRMS},
  });
}

/** A server that has the snapshot's last entry may install it, commit up to it, or only answer. */
function expectKeptOrInstalled(run: CaseRun, row: Installing & LogAfter): void {
  const {state: {log, commitIndex = 0, lastApplied = 0}, snapshot} = row;
  const index = snapshot.lastIncludedIndex;
  const server = receive(run, row);
  const {state} = server;
  const explain = (now: number, before: number, why: string): string =>
    (now < before ? NEVER_BACK : why);
  if (state.snapshot === null) {
    run.because(STORES, () => run.expect('log.lastIncludedIndex', state.log.lastIncludedIndex, 0));
    run.because(ACKNOWLEDGED, () => expectFields(run, server, {log}));
    const allowed = index > commitIndex ? oneOf(commitIndex, index) : commitIndex;
    run.expect('commitIndex', state.commitIndex, allowed, explain(state.commitIndex, commitIndex,
      'A snapshot shows only that the entries up to its own last index are committed.'));
    run.expect('lastApplied', state.lastApplied, lastApplied, explain(state.lastApplied,
      lastApplied, 'state.snapshot is still null, so the state machine gets every entry from the ' +
        'log. It would skip some if lastApplied moved.'));
    return;
  }
  expectLogAfter(run, server, {...row, why: ACKNOWLEDGED});
  run.because(STORES, () => expectFields(run, server, {snapshot}));
  run.expect('commitIndex', state.commitIndex, Math.max(commitIndex, index),
    explain(state.commitIndex, commitIndex, COUNTS_AS_APPLIED));
  run.expect('lastApplied', state.lastApplied, Math.max(lastApplied, index),
    explain(state.lastApplied, lastApplied, COUNTS_AS_APPLIED));
}

/**
 * The servers of sample-servers.ts have the log 1 1 2, and have committed up to index 2. So they do
 * not need the first snapshot, they have the last entry of the second, and the third is new.
 */
const UNNEEDED = snapshotAt('1/1');
const MATCHING = snapshotAt('3/2');
const NEW = snapshotAt('5/3');

/** Each server hears from the leader of its own term, and of a later one. */
const SENDERS = [
  ...[CANDIDATE, ...FOLLOWERS].map(state => ({state, term: 3, changes: AS_FOLLOWER})),
  ...EVERY_ROLE.map(state => ({state, term: 4, changes: newFollowerIn(4)})),
];
/** With this, a server of sample-servers.ts has a later snapshot than UNNEEDED. */
const WITH_SNAPSHOT = {snapshot: snapshotAt('2/1'), log: '2', lastApplied: 2};

/** These are the ways through handleInstallSnapshot that end without a new log. */
const OTHER_WAYS = [
  {own: {}, snapshot: MATCHING},
  {own: WITH_SNAPSHOT, snapshot: UNNEEDED},
  {own: WITH_SNAPSHOT, snapshot: WITH_SNAPSHOT.snapshot},
];

function fromS2(term: number, snapshot: Snapshot): Pick<ServerCase, 'arguments' | 'returns'> {
  return {
    arguments: [{term, leaderId: 'S2', ...snapshot}],
    returns: {term, lastIncludedIndex: snapshot.lastIncludedIndex},
  };
}

export const tests = [
  directTest({
    step: 3, name: 'direct-takes', calls: TAKES,
    title: 'takeSnapshot stores the snapshot, and discards the entries that it covers',
    why: {snapshot: STORES},
  }, TAKINGS, (run, row) => {
    const {state, snapshot} = row;
    const server = runServerCase(run, TAKES, {
      state, arguments: [snapshot.lastIncludedIndex, snapshot.data],
      changes: {snapshot, log: ANYTHING},
    });
    expectLogAfter(run, server, {...row, why: STILL_NEEDED});
  }),

  serverTest({
    step: 3, name: 'direct-takes-no-older', calls: TAKES,
    title: 'takeSnapshot ignores a snapshot that is not later than the one that it has',
    why: {snapshot: NOT_LATER, log: NOT_LATER},
  }, [2, 1].map(index => ({state: AFTER_2_7, arguments: [index, 'new']}))),

  serverTest({
    step: 3, name: 'direct-takes-only-applied', calls: TAKES,
    title: 'takeSnapshot ignores a snapshot past lastApplied',
    why: {snapshot: NOT_APPLIED, log: NOT_APPLIED},
  }, [5, 6, 7].map(index => ({state: APPLIED_4, arguments: [index, 'new']}))),

  serverTest({
    step: 4, name: 'direct-install-earlier', calls: HANDLES,
    title: 'handleInstallSnapshot changes nothing for an earlier term, and confirms nothing',
    why: FROM_REPLACED_LEADER,
  }, [{own: {}, snapshot: snapshotAt('5/2')}, {own: {}, snapshot: UNNEEDED}, ...OTHER_WAYS]
    .flatMap(({own, snapshot}) => EVERY_ROLE.map(state => ({
      state: {...state, ...own}, arguments: [{term: 2, leaderId: 'S3', ...snapshot}],
      // These servers do have the entries up to index 2, and every later leader has them too.
      returns: oneOf(undefined, {
        term: 3, lastIncludedIndex: snapshot.lastIncludedIndex > 2 ? 0 : between(0, 2),
      }),
    })))),

  serverTest({
    step: 4, name: 'direct-install-follows', calls: HANDLES,
    title: 'handleInstallSnapshot follows the sender and resets the timer, as for AppendEntries',
    why: {...FROM_LEADER, result: CONFIRMS},
  }, [
    ...[UNNEEDED, NEW].flatMap(snapshot => SENDERS.map(({state, term, changes}) => ({
      ...fromS2(term, snapshot), state, resetsTimer: true,
      changes: {...changes, ...ANY_LOG, leaderId: 'S2'},
    }))),
    // Only the term matters here, because the next heartbeat makes up for the rest.
    ...OTHER_WAYS.flatMap(({own, snapshot}) => EVERY_ROLE.map(state => ({
      ...fromS2(4, snapshot), state: {...state, ...own}, resetsTimer: 'either' as const,
      changes: {...newFollowerIn(4), ...ANY_LOG, leaderId: oneOf('S2', null)},
    }))),
  ]),

  directTest({
    step: 4, name: 'direct-install-replaces', calls: HANDLES,
    title: 'handleInstallSnapshot replaces a log that does not have the snapshot\'s last entry',
    why: {snapshot: STORES, commitIndex: COUNTS_AS_APPLIED, lastApplied: COUNTS_AS_APPLIED},
  }, MISMATCHES, (run, row) => {
    const {snapshot} = row;
    const index = snapshot.lastIncludedIndex;
    const server = receive(run, row);
    expectFields(run, server, {snapshot, commitIndex: index, lastApplied: index});
    expectLogAfter(run, server, {
      snapshot, terms: '', why: 'Nothing after a wrong entry can be right.',
    });
  }),

  directTest({
    step: 4, name: 'direct-install-keeps', calls: HANDLES,
    title: 'handleInstallSnapshot keeps the entries after the snapshot if its last entry matches',
  }, MATCHES, expectKeptOrInstalled),

  directTest({
    step: 4, name: 'direct-install-committed', calls: HANDLES,
    title: 'handleInstallSnapshot never lowers commitIndex or lastApplied',
  }, COMMITTED, expectKeptOrInstalled),

  serverTest({
    step: 4, name: 'direct-install-older', calls: HANDLES,
    title: 'handleInstallSnapshot keeps its own snapshot if that one is later',
    why: {
      snapshot: OWN_IS_LATER, log: ACKNOWLEDGED, commitIndex: NEVER_BACK, lastApplied: NEVER_BACK,
      result: CONFIRMS,
    },
  }, [snapshotAt('4/3', 'old'), snapshotAt('6/4')].map(snapshot => ({
    state: {
      currentTerm: 9, leaderId: 'S2', snapshot: snapshotAt('6/4'), log: '4 4',
      commitIndex: 7, lastApplied: 7,
    },
    arguments: [{term: 9, leaderId: 'S2', ...snapshot}], resetsTimer: 'either',
    returns: {term: 9, lastIncludedIndex: snapshot.lastIncludedIndex},
  }))),

  directTest({
    step: 4, name: 'direct-install-overtakes', calls: 'commit.takeCommitted', alsoCalls: [HANDLES],
    title: 'takeCommitted returns no entry that an installed snapshot covers',
    why: {result: OVERTAKEN, lastApplied: OVERTAKEN},
  }, [snapshotAt('5/3')], (run, snapshot) => {
    const server = run.server({currentTerm: 9, leaderId: 'S2', log: '1 1 3', commitIndex: 3});
    const commit = run.load<Functions>('commit');
    const compaction = run.load<Functions>('compaction');
    const lastApplied = snapshot.lastIncludedIndex;
    run.setUp('a snapshot that arrives while committed entries wait', () => {
      run.call(commit, 'takeCommitted', server);
      run.call(compaction, 'handleInstallSnapshot', server, {term: 9, leaderId: 'S2', ...snapshot});
      expectFields(run, server, {commitIndex: lastApplied, lastApplied});
    });
    run.expect('result', run.call(commit, 'takeCommitted', server), undefined);
    expectFields(run, server, {lastApplied});

    const index = lastApplied + 1;
    const entry = {term: 9, command: 'next'};
    run.setUp('a committed entry after the snapshot', () => {
      run.call(server.state.log, 'appendEntries', lastApplied, snapshot.lastIncludedTerm, [entry]);
      run.call(commit, 'learnCommitIndex', server, index, index);
      run.expect('log.lastIndex', server.state.log.lastIndex, index);
      expectFields(run, server, {commitIndex: index});
    });
    run.expect('result', run.call(commit, 'takeCommitted', server), {index, entry});
  }),
];
