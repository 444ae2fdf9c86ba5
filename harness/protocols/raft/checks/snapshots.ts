/**
 * What a snapshot stands for: entries that were committed and applied, exactly those, and no going
 * back.
 *
 * Paper: §7, Figure 12, Figure 13.
 * Promises: the log of a server begins behind entries that some state machine has applied, and
 * lastIncludedTerm is the term of the last of them. A state machine is only ever moved forward. The
 * given service's snapshots are compared with what must be in them; a student's own service is
 * judged by its clients' histories instead.
 * Read next: state-machine-safety.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerView} from '../cluster/server-view';
import {NOTHING_RECORDED, recorded} from '../../../raft/given/applier';
import type {RecordedState} from '../../../raft/given/applier';
import type {ServerId} from '../../../raft/messages';
import {at, broken, fact, refuse} from './failures';
import type {Why} from './failures';

const WHY_APPLIED: Why = {
  rule: 'snapshot-of-applied-entries', source: '§7, Figure 12',
  text: 'A snapshot replaces the entries that were applied to reach its state, and no others. ' +
    'Any other entry that is discarded is lost.',
};

export function snapshots(isRecording: boolean): RaftCheck {
  const applied = new Map<ServerId, number>();
  const expected = new ExpectedStates();
  return {
    compacted(server, known, atMs) {
      const {lastIncludedIndex: index, lastIncludedTerm: term} = server.state;
      const entry = known[index - 1];
      if (entry === undefined) nobodyApplied(server, known.length, atMs);
      if (entry.term !== term) refuseSnapshotTerm(server, {index, term, truth: entry.term}, atMs);
    },
    applied(server, {index, command}) {
      applied.set(server.id, index);
      if (isRecording) expected.note(index, command);
    },
    sent({id}, to, message, atMs) {
      if (message.type !== 'InstallSnapshot' || !isRecording) return;
      const {lastIncludedIndex: index} = message;
      const data = JSON.stringify(message.data);
      const did = `sent ${to} a snapshot`;
      expectState(id, {form: 'sent', did, data, index, expected: expected.at(index)}, atMs);
    },
    restored(server, index, data, atMs) {
      const last = applied.get(server.id) ?? 0;
      if (index <= last) wentBack(server, {index, last}, atMs);
      applied.set(server.id, index);
      const did = 'gave its state machine a snapshot';
      if (!isRecording) return;
      const does = {form: 'restored', did, data, index, expected: expected.at(index)} as const;
      expectState(server.id, does, atMs);
    },
    crashed({id}) {
      applied.delete(id);
    },
  };
}

/** The state of the given service after each index. */
class ExpectedStates {
  private readonly states: RecordedState[] = [];

  note(index: number, command: string): void {
    if (index !== this.states.length + 1) return;
    this.states.push(recorded(this.states.at(-1) ?? NOTHING_RECORDED, command));
  }

  at(index: number): RecordedState | undefined {
    return this.states[index - 1];
  }
}

function nobodyApplied({id, state}: ServerView, last: number, atMs: number): never {
  const index = state.lastIncludedIndex;
  return refuse(`${id} has discarded its log up to index ${index}, but no server has applied ` +
    `anything beyond index ${last} — a snapshot covers only applied entries.`,
  [fact(id, `lastIncludedIndex ${index}, lastApplied ${state.lastApplied}`, atMs)], WHY_APPLIED);
}

export function refuseSnapshotTerm(
  {id}: ServerView, {index, term, truth}: Record<'index' | 'term' | 'truth', number>,
  atMs: number,
): never {
  return refuse(`${id} says that its snapshot ends with entry ${at(index, term)}, but the entry ` +
    `there is ${at(index, truth)} — lastIncludedTerm is the term of the entry at ` +
    'lastIncludedIndex.',
  [fact(id, `lastIncludedIndex ${index}, lastIncludedTerm ${term}`, atMs)], {
    rule: 'snapshot-knows-its-last-term', source: '§7, Figure 12',
    text: 'The first AppendEntries after the snapshot is checked against this term. If no entry ' +
      'follows the snapshot, voters also use it to judge how up to date the log is.',
  });
}

function wentBack(
  {id}: ServerView, {index, last}: Record<'index' | 'last', number>, atMs: number,
): never {
  return broken('State Machine Safety',
    `the state machine of ${id} was rolled back from index ${last} to a snapshot at index ${index}`,
    [fact(id, `had applied up to index ${last}`, atMs),
      fact(id, `restored a snapshot up to index ${index}`, atMs)], {
      rule: 'snapshot-never-goes-back', source: '§7; Figure 13',
      text: 'Clients may have seen results of the commands that were applied. A snapshot that is ' +
        'older than the state machine arrives too late to be of use.',
    });
}

interface Given {
  readonly form: 'sent' | 'restored';
  /** What was done with the snapshot: 'sent S3 a snapshot'. */
  readonly did: string;
  readonly index: number;
  /** JSON text. */
  readonly data: string;
  readonly expected: RecordedState | undefined;
}

function expectState(
  id: ServerId, {form, did, index, data, expected}: Given, atMs: number,
): void {
  if (expected === undefined || JSON.stringify(expected) === data) return;
  broken('State Machine Safety',
    `${id} ${did} for index ${index} that is not the state after index ${index}`, [
      fact(id, `${did} whose data is ${data}`, atMs),
      {who: 'the state', what: `after index ${index} is ${JSON.stringify(expected)}`},
    ], {
      rule: 'snapshot-is-the-state', form, source: '§7',
      compared: {actual: JSON.parse(data), expected},
      text: 'The data of a snapshot is the state after exactly the entries up to ' +
        'lastIncludedIndex. Otherwise entries are applied twice or never.',
    });
}
