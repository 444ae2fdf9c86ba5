/**
 * A server takes nothing from a message of a later term, unless it becomes a follower in that term.
 *
 * Paper: §5.1; Figure 2, "Rules for Servers", all servers.
 * Promises: a server may drop such a message or refuse it in its own term.
 * This check comes before those of logs and elections, which would name a wrong cause.
 * Read next: monotonic.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerView} from '../cluster/server-view';
import type {RaftMessage} from '../../../raft/messages';
import {refuse} from './failures';
import type {Handled, Handling} from './handling';

export function laterTerms(handling: Handling): RaftCheck {
  /** The server had applied this index when the message arrived. */
  let lastApplied = 0;
  let hasAppended = false;
  return {
    received({state}) {
      lastApplied = state.lastApplied;
      hasAppended = false;
    },
    stateChanged(server, before, atMs) {
      const {state: {role, currentTerm}} = server;
      const {arrived} = handling;
      if (role !== 'leader' || before.role !== 'leader' || arrived === null) return;
      if (arrived.message.term <= before.currentTerm || currentTerm <= before.currentTerm) return;
      stayed(server, arrived, 'took that term without an election', atMs);
    },
    logChanged(server, _from, removed, added, atMs) {
      const later = findLater(handling, server);
      if (later?.message.type !== 'AppendEntries') return;
      if (removed.length > 0) stayed(server, later, `changed its log for ${later.from}`, atMs);
      const {role, currentTerm} = server.state;
      // A leader may append its own entries during any input.
      hasAppended ||= role !== 'leader' || added.some(({term}) => term !== currentTerm);
    },
    // An answer says more than an append, so it gets its turn first.
    inputDone(server, atMs) {
      const later = hasAppended ? findLater(handling, server) : undefined;
      if (later !== undefined) stayed(server, later, `changed its log for ${later.from}`, atMs);
    },
    compacted(server, _applied, atMs) {
      const later = findLater(handling, server);
      if (later?.message.type !== 'InstallSnapshot') return;
      const index = server.state.lastIncludedIndex;
      // A server may take its own snapshot during any input.
      if (index !== later.message.lastIncludedIndex || index <= lastApplied) return;
      stayed(server, later, `installed the snapshot of ${later.from}`, atMs);
    },
    sent(server, _to, message, atMs) {
      const later = findLater(handling, server);
      if (later === undefined) return;
      const yes = describeYes(message);
      if (yes !== undefined) stayed(server, later, yes, atMs);
      if (message.term <= server.state.currentTerm) return;
      stayed(server, later, `sent a message of term ${message.term}`, atMs);
    },
  };
}

function findLater({arrived}: Handling, {state}: ServerView): Handled | undefined {
  return arrived !== null && arrived.message.term > state.currentTerm ? arrived : undefined;
}

function describeYes(message: RaftMessage): string | undefined {
  switch (message.type) {
    case 'AppendEntriesResults':
      return message.success ? 'answered with a success' : undefined;
    case 'RequestVoteResults':
      return message.voteGranted ? 'granted its vote' : undefined;
    case 'InstallSnapshotResults':
      return message.lastIncludedIndex > 0 ? 'confirmed the snapshot' : undefined;
    default:
      return undefined;
  }
}

function stayed(
  {id, state}: ServerView, {from, message: {type, term}}: Handled, deed: string, atMs: number,
): never {
  const standing = `${state.role} of term ${state.currentTerm}`;
  refuse(`${id} heard of the later term ${term} from ${from} but is still a ${standing}, and it ` +
    `${deed} — a server must first become a follower in that term.`, [
    {who: from, what: `sent ${type} of term ${term}`},
    {who: id, what: `${deed}, and is a ${standing}`, atMs},
  ], {
    rule: 'enters-later-terms', form: state.role, source: '§5.1; Figure 2, "Rules for Servers"',
    text: 'A server that stays in its old term still obeys the old leader, which can overwrite ' +
      'what it has just stored or confirmed. A leader that only takes the new term leads it ' +
      'without a single vote.',
  });
}
