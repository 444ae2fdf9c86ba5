/**
 * What never goes back: currentTerm, commitIndex and lastApplied.
 *
 * Paper: Figure 2, "State": each of them "increases monotonically".
 * Promises: across a restart currentTerm may fall only to what was neither synced nor told to
 * anybody; commitIndex and lastApplied are volatile and start afresh.
 * Read next: one-vote.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ReportedState, ServerView} from '../cluster/server-view';
import type {ServerId} from '../../../raft/messages';
import {EVERY_RULE} from '../../../world/lab-failure';
import type {DurableLogs} from './durable-logs';
import {broken, refuse} from './failures';

const WHY = {
  currentTerm: 'Terms tell a server which messages are out of date. A server whose term ' +
    'decreases accepts such messages again.',
  commitIndex: 'A committed entry stays committed. A request may confirm less than this server ' +
    'knows already, and then it changes nothing.',
  lastApplied: 'A state machine cannot undo a command that it has applied.',
} as const;

export function monotonic(durable: DurableLogs, isChecked = EVERY_RULE): RaftCheck {
  const told = new Map<ServerId, {term: number; atMs: number}>();
  return {
    stateChanged(server, before, atMs) {
      if (server.state.currentTerm < before.currentTerm) fell(server, before, 'currentTerm', atMs);
      if (server.state.commitIndex < before.commitIndex &&
          isChecked('never-goes-back', 'commitIndex')) fell(server, before, 'commitIndex', atMs);
      if (server.state.lastApplied < before.lastApplied) fell(server, before, 'lastApplied', atMs);
      // A commitIndex that has fallen below lastApplied is no entry that was applied too early.
      const hasApplied = server.state.lastApplied > before.lastApplied;
      if (hasApplied && server.state.lastApplied > server.state.commitIndex) {
        appliedTooMuch(server, atMs);
      }
    },
    sent({id}, _to, {term}, atMs) {
      const known = told.get(id);
      if (known === undefined) told.set(id, {term, atMs});
      else if (term > known.term) Object.assign(known, {term, atMs});
    },
    booted({id, state}, atMs) {
      const disk = durable.of(id);
      const spoken = told.get(id)?.term ?? 0;
      const floor = Math.max(disk.currentTerm, spoken);
      if (state.currentTerm >= floor) return;
      const knownAtMs = spoken === floor ? told.get(id)?.atMs : disk.syncedAtMs;
      broken('Persistence',
        `${id} came back in term ${state.currentTerm}, though it was in term ${floor}`, [
        {who: id, what: `was in term ${floor}`, atMs: knownAtMs ?? 0},
        {who: id, what: `booted with currentTerm ${state.currentTerm}`, atMs},
      ], {
        rule: 'remembers-its-term', source: 'Figure 2, "State"', text: WHY.currentTerm,
        functions: ['persistence.restore', 'persistence.answer'],
      });
    },
  };
}

function fell(
  {id, state}: ServerView, before: Readonly<ReportedState>, field: keyof typeof WHY, atMs: number,
): never {
  return broken('Monotonicity', `${id} lowered it from ${before[field]} to ${state[field]}`,
    [{who: id, what: `${field} ${before[field]} → ${state[field]}`, atMs}],
    {rule: 'never-goes-back', form: field, source: 'Figure 2, "State"', text: WHY[field]},
    `The rule that ${field} never decreases is broken`);
}

function appliedTooMuch({id, state}: ServerView, atMs: number): never {
  return refuse(
    `${id} has lastApplied ${state.lastApplied}, which is above its commitIndex ` +
    `${state.commitIndex} — only committed entries are applied.`,
    [{who: id, what: `lastApplied ${state.lastApplied}, commitIndex ${state.commitIndex}`, atMs}],
    {
      rule: 'last-applied-up-to-commit-index', source: '§5.3; Figure 2, "Rules for Servers"',
      text: 'Another leader may still replace an entry that is not committed, and a state ' +
        'machine cannot undo a command.',
    });
}
