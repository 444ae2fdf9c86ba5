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
import {logTerms} from '../../../harness/guests/testing/drawn-log';
import type {Answered, Input, SavingServer} from './saving-server';

export interface History {
  /** The size of the cluster. The default is 3. */
  readonly servers?: number;
  readonly inputs: readonly Input[];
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
    run.failInWords({name: 'the change', actual: 'not written', expected: 'written to the disk'});
  }
  for (const {outgoing: {message: {type}}, synced} of sent) {
    const field = findUnsynced(saving, synced, ['currentTerm', ...FIELDS_BY_MESSAGE[type] ?? []]);
    if (field === undefined) continue;
    run.failInWords({
      name: `the new ${field}`, actual: `not synced when ${type} is sent`, expected: 'synced first',
    });
  }
  const field = findUnsynced(saving, saving.disk.synced, FIELDS);
  if (field === undefined) return;
  run.failInWords({
    name: `the new ${field}`, actual: 'not synced', expected: 'synced before answer returns',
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

/** Restarts the server with all that it has written, and checks its state. */
export function expectRestored(run: CaseRun, saving: SavingServer): SavingServer {
  const {state} = saving.server;
  const expected = persistentState(state);
  const restarted = saving.restart(saving.disk.written);
  const actual = restarted.server.state;
  const snapshotIndex = state.snapshot?.lastIncludedIndex ?? 0;
  run.expect('currentTerm', actual.currentTerm, expected.currentTerm);
  // A server may take a missing vote for none.
  run.expect('votedFor', actual.votedFor ?? null, expected.votedFor);
  run.expect('state.snapshot', actual.snapshot, expected.snapshot);
  run.expect('log.lastIndex', actual.log.lastIndex, state.log.lastIndex);
  run.expect(`log.termAt(${snapshotIndex})`,
    actual.log.termAt(snapshotIndex), state.log.termAt(snapshotIndex));
  const entries = persistentState(actual).log;
  run.expect('log', logTerms(entries), logTerms(expected.log));
  run.expect('the list of entries', entries, expected.log);
  run.expect('lastApplied', actual.lastApplied, snapshotIndex);
  const mayKeepMore = state.commitIndex > snapshotIndex;
  run.expect('commitIndex', actual.commitIndex,
    mayKeepMore ? between(snapshotIndex, state.commitIndex) : snapshotIndex);
  run.expect('role', actual.role, 'follower');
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
    run.expect('currentTerm', state.currentTerm, between(before.currentTerm, currentTerm));
    if (state.currentTerm === before.currentTerm && before.votedFor !== null) {
      run.expect(`the vote of term ${state.currentTerm}`, state.votedFor, before.votedFor);
    }
    if (state.log.lastIndex >= keptIndex) continue;
    run.failInWords({
      name: 'log.lastIndex', actual: String(state.log.lastIndex), expected: `at least ${keptIndex}`,
    });
  }
}

export function expectNothingWritten(run: CaseRun, history: History): void {
  const {crashStates, syncs} = runHistory(run, history).answered;
  run.expect('the number of writes', crashStates.length, 0);
  run.expect('the number of syncs', syncs, 0);
}

/** Checks that the last input's messages were sent, once each, and in order for each server. */
export function expectAllSent(run: CaseRun, history: History): void {
  const {outgoing} = history.inputs.at(-1)!;
  const sent = runHistory(run, history).answered.sent.map(sending => sending.outgoing);
  if (sent.some(message => !outgoing.includes(message))) {
    run.failInWords({
      name: 'the argument of send', actual: 'something else', expected: 'an element of outgoing',
    });
  }
  for (const receiver of new Set(outgoing.map(({to}) => to))) {
    const [actual, expected] = [sent, outgoing].map(messages =>
      messages.filter(({to}) => to === receiver).map(({message}) => message.type));
    run.expect(`the list of messages to ${receiver}`, actual, expected);
  }
}
