/**
 * The checks of Persistence that labs 7a and 7b share. Each runs a history of inputs.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: a change may wait for the next message, except in a cluster of one. So a history ends
 * with an input that sends something, unless S1 is alone or has a new snapshot.
 * Read next: persistence.ts.
 */
import type {Json, RaftMessage, RaftState} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {between} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {logTerms} from '../../../harness/guests/testing/drawn-log';
import type {Answered, Input, SavingServer} from './saving-server';

export interface History {
  /** The size of the cluster. The default is 3. */
  readonly servers?: number;
  readonly inputs: readonly Input[];
}

/** The two histories end in states that differ only in `part`. */
export interface Twins {
  readonly part: string;
  readonly history: History;
  readonly twin: History;
}

const FIELDS = ['currentTerm', 'votedFor', 'snapshot', 'log'] as const;
type Field = (typeof FIELDS)[number];

/** Every message shows the term. These types show more. */
const FIELDS_BY_MESSAGE: Partial<Record<RaftMessage['type'], readonly Field[]>> = {
  RequestVote: ['votedFor'],
  RequestVoteResults: ['votedFor'],
  AppendEntriesResults: ['log'],
  InstallSnapshotResults: ['snapshot'],
};

const ROUND_TRIP = 'The mistake may be in restore, or in the records that answer wrote.';
const LOST_SNAPSHOT = 'The entries that a snapshot covers are gone, so nothing else can bring ' +
  `that state back. ${ROUND_TRIP}`;
const APPEND_REASONS = {
  term: `A server that forgets its term can vote in that term again. ${ROUND_TRIP}`,
  vote: `A vote must last for exactly its own term. ${ROUND_TRIP}`,
  log: 'The leader relies on the entries that this server has acknowledged. ' +
    `changes.log replaces the log from index \`from\` on, counted from index 1. ${ROUND_TRIP}`,
};
const REWRITES = 'S1 has just saved a snapshot. That rewrite replaces all records, so it must hold';
const REWRITE_REASONS = {
  term: `${REWRITES} the term too. ${ROUND_TRIP}`,
  vote: `${REWRITES} the vote too. ${ROUND_TRIP}`,
  log: `${REWRITES} the rest of the log too. restore must come to these entries after the ` +
    'snapshot, because log.resetTo empties the log.',
};
const HALF_WRITTEN = 'A crash can come between any two calls of the disk. The records that are ' +
  'left must still hold';

export function startSaving(run: CaseRun, servers?: number): SavingServer {
  // The runner reads only titles, and need not load a server for that.
  const loaded = require('./saving-server') as typeof import('./saving-server');
  return loaded.SavingServer.start(run, servers);
}

function persistentState({currentTerm, votedFor, snapshot, log}: RaftState) {
  const entries = log.entriesFrom((snapshot?.lastIncludedIndex ?? 0) + 1);
  return {currentTerm, votedFor, snapshot, log: entries};
}

/** Handles all inputs. `before` is the persistent state before the last one. */
export function runHistory(run: CaseRun, {servers, inputs}: History) {
  const saving = startSaving(run, servers);
  for (const input of inputs.slice(0, -1)) saving.handle(input);
  const before = persistentState(saving.server.state);
  const answered: Answered = saving.handle(inputs.at(-1)!);
  return {saving, before, answered};
}

/** Checks that the last input's change is on the disk in time. The records may still be wrong. */
export function expectSavedInTime(run: CaseRun, history: History): void {
  const {saving, answered: {changes, sent, crashStates}} = runHistory(run, history);
  const hasChanged = changes.vote || changes.log !== undefined || changes.snapshot;
  if (hasChanged && crashStates.length === 0) {
    run.failInWords({
      name: 'the change', actual: 'not written', expected: 'written to the disk',
      why: 'Only the disk survives a crash. Each field of `changes` can be the only change, on a ' +
        'leader too.',
    });
  }
  for (const {outgoing, synced} of sent) {
    if (typeof outgoing?.message !== 'object') failOnArgument(run, outgoing);
    const {type} = outgoing.message;
    const field = findUnsynced(saving, synced, ['currentTerm', ...FIELDS_BY_MESSAGE[type] ?? []]);
    if (field === undefined) continue;
    run.failInWords({
      name: `the new ${field}`, actual: `not synced when ${type} is sent`, expected: 'synced first',
      why: 'A crash loses what is not synced, but the receiver still relies on the message.',
    });
  }
  const field = findUnsynced(saving, saving.disk.synced, FIELDS);
  if (field === undefined) return;
  run.failInWords({
    name: `the new ${field}`, actual: 'not synced', expected: 'synced before answer returns',
    why: 'When answer has returned, the server counts on its disk. A leader, for example, counts ' +
      'its own copy of an entry towards a majority.',
  });
}

/** Finds a field that these records restore differently from all records that were written. */
function findUnsynced(
  saving: SavingServer, synced: readonly Json[], fields: readonly Field[],
): Field | undefined {
  const {written} = saving.disk;
  if (JSON.stringify(synced) === JSON.stringify(written)) return undefined;
  const [early, late] = [synced, written].map(records =>
    persistentState(saving.restartUnseen(records).server.state));
  return fields.find(field => JSON.stringify(early![field]) !== JSON.stringify(late![field]));
}

/** Records may have any form. But if two states leave the same ones, restore is not to blame. */
export function expectToldApart(run: CaseRun, {part, history, twin}: Twins): void {
  const {written} = runHistory(run, history).saving.disk;
  const ofTwin = runHistory(run.withoutStory(), twin).saving.disk.written;
  if (JSON.stringify(written) !== JSON.stringify(ofTwin)) return;
  run.failInWords({
    name: part, actual: 'not on the disk', expected: 'in the new records',
    why: `${REWRITES} the term, the vote, the snapshot and every entry after the snapshot.`,
  });
}

/** Restarts the server with all that it has written, and checks its state. */
export function expectRestored(run: CaseRun, saving: SavingServer): SavingServer {
  const {state} = saving.server;
  const expected = persistentState(state);
  const restarted = saving.restart(saving.disk.written);
  const actual = restarted.server.state;
  const snapshotIndex = state.snapshot?.lastIncludedIndex ?? 0;
  const reasons = saving.hasNewSnapshot ? REWRITE_REASONS : APPEND_REASONS;
  run.expect('currentTerm', actual.currentTerm, expected.currentTerm, reasons.term);
  // A server may take a missing vote for none.
  run.expect('votedFor', actual.votedFor ?? null, expected.votedFor, reasons.vote);
  run.expect('state.snapshot', actual.snapshot, expected.snapshot, LOST_SNAPSHOT);
  if (snapshotIndex > 0) {
    run.expect(`log.termAt(${snapshotIndex})`,
      actual.log.termAt(snapshotIndex), state.log.termAt(snapshotIndex),
      'After a restart, the log must start where the snapshot ends. Use log.resetTo for that.');
  }
  run.because(reasons.log, () => {
    run.expect('log.lastIndex', actual.log.lastIndex, state.log.lastIndex);
    const entries = persistentState(actual).log;
    run.expect('log', logTerms(entries), logTerms(expected.log));
    run.expect('the list of entries', entries, expected.log);
  });
  run.expect('lastApplied', actual.lastApplied, snapshotIndex, snapshotIndex > 0
    ? 'The state machine starts from the snapshot, and gets only the entries after it.'
    : 'A restart empties the state machine, so it must get every entry again.');
  const mayKeepMore = state.commitIndex > snapshotIndex;
  run.expect('commitIndex', actual.commitIndex,
    mayKeepMore ? between(snapshotIndex, state.commitIndex) : snapshotIndex,
    actual.commitIndex < snapshotIndex ? 'The entries in a snapshot count as committed.'
      : 'An entry on the disk need not be committed.');
  run.expect('role', actual.role, 'follower', 'Every server starts as a follower.');
  return restarted;
}

/** Restarts the server after each input, so that its records come from several lives. */
export function expectRestoredEachTime(run: CaseRun, {servers, inputs}: History): void {
  let saving = startSaving(run, servers);
  for (const input of inputs) {
    saving.handle(input);
    saving = expectRestored(run, saving);
  }
}

/** Crashes the server after each write of the last input, and checks what it had promised. */
export function expectPromisesKept(run: CaseRun, history: History): void {
  const {saving, before, answered: {changes, crashStates}} = runHistory(run, history);
  const {currentTerm, log} = saving.server.state;
  const oldLastIndex = (before.snapshot?.lastIncludedIndex ?? 0) + before.log.length;
  const keptIndex = Math.min(oldLastIndex, (changes.log?.from ?? Infinity) - 1, log.lastIndex);
  // The last state has all records, and another test checks it.
  for (const records of crashStates.slice(0, -1)) {
    const {state} = saving.restart(records).server;
    run.expect('currentTerm', state.currentTerm, between(before.currentTerm, currentTerm),
      `${HALF_WRITTEN} the old term or the new one.`);
    if (state.currentTerm === before.currentTerm && before.votedFor !== null) {
      run.expect(`the vote of term ${state.currentTerm}`, state.votedFor, before.votedFor,
        `${HALF_WRITTEN} the vote of their term, or the server votes twice.`);
    }
    if (state.log.lastIndex >= keptIndex) continue;
    run.failInWords({
      name: 'log.lastIndex', actual: String(state.log.lastIndex), expected: `at least ${keptIndex}`,
      why: `${HALF_WRITTEN} the entries that the server has acknowledged.`,
    });
  }
}

export function expectNothingWritten(run: CaseRun, history: History): void {
  const {crashStates, syncs} = runHistory(run, history).answered;
  const why = 'This input changes nothing, as `changes` says. Most inputs are like that, and ' +
    'heartbeats come late if they wait for the disk.';
  run.expect('the number of writes', crashStates.length, 0, why);
  run.expect('the number of syncs', syncs, 0, why);
}

function failOnArgument(run: CaseRun, argument: unknown): never {
  run.failInWords({
    name: 'the argument of send', actual: asCode(argument),
    expected: 'an element of outgoing itself',
    why: 'send takes one whole element of outgoing, with its `to` and its `message`, and no copy.',
  });
}

/** Checks that the last input's messages were sent, once each, and in order for each server. */
export function expectAllSent(run: CaseRun, history: History): void {
  const {outgoing} = history.inputs.at(-1)!;
  const sent = runHistory(run, history).answered.sent.map(sending => sending.outgoing);
  for (const argument of sent) {
    if (!outgoing.includes(argument)) failOnArgument(run, argument);
  }
  for (const receiver of new Set(outgoing.map(({to}) => to))) {
    const [actual, expected] = [sent, outgoing].map(messages =>
      messages.filter(({to}) => to === receiver).map(({message}) => message.type));
    run.expect(`the list of messages to ${receiver}`, actual, expected,
      'The kit sends nothing by itself. answer must send each message once and in order, ' +
        'whatever it has to save.');
  }
}
