/**
 * A snapshot that a server has restored stays as it was, whatever its state machine does next.
 *
 * Paper: §7, Figure 12.
 * Promises: a server is held against what it was seen to restore itself, so the form of the data is
 * the student's own.
 * Read next: snapshots.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerId} from '../../../raft/messages';
import {fact, refuse} from './failures';
import type {Why} from './failures';

const WHY: Why = {
  rule: 'snapshot-never-changes', source: '§7, Figure 12',
  text: 'A snapshot is the state right after the entry at its index. The server keeps the data ' +
    'that it has restored, and sends it to followers. If later entries change that data, a ' +
    'follower that installs it applies those entries twice.',
  functions: ['kv-store.restore', 'kv-store.apply'],
  hint: 'Does your store change an object that it was given in restore?',
};

/** How much is shown before the first difference of two texts, and behind it. */
const SHOWN = {before: 24, behind: 36} as const;

interface Restored {
  readonly index: number;
  /** JSON text. */
  readonly data: string;
  readonly atMs: number;
}

export function restoredSnapshots(): RaftCheck {
  const restored = new Map<ServerId, Restored>();
  return {
    restored({id}, index, data, atMs) {
      restored.set(id, {index, data, atMs});
    },
    sent({id}, to, message, atMs) {
      if (message.type !== 'InstallSnapshot') return;
      const known = restored.get(id);
      if (known?.index !== message.lastIncludedIndex) return;
      const data = JSON.stringify(message.data);
      if (data === known.data) return;
      const place = firstDifference(known.data, data);
      refuse(`${id} restored a snapshot for index ${known.index}, but later sent ${to} different ` +
        'data for that index — a snapshot never changes.', [
        fact(id, `restored ${around(known.data, place)}`, known.atMs),
        fact(id, `sent ${to} ${around(data, place)}`, atMs),
      ], WHY);
    },
    crashed({id}) {
      restored.delete(id);
    },
  };
}

function firstDifference(one: string, other: string): number {
  let place = 0;
  while (one[place] === other[place]) place++;
  return place;
}

function around(text: string, place: number): string {
  const [from, to] = [Math.max(0, place - SHOWN.before), place + SHOWN.behind];
  return `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
}
