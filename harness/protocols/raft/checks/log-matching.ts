/**
 * Log Matching: if two logs hold an entry with the same index and term, they are the same up to it.
 *
 * Paper: §5.3, Figure 3.
 * Promises: checked by induction as entries are added, each against the first server that held an
 * entry with its index and term; and once more on whole logs at the end of a run.
 * Read next: leader-completeness.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {ServerView} from '../cluster/server-view';
import type {Command, ServerId} from '../../../raft/messages';
import type {DurableLogs} from './durable-logs';
import {at, broken, show} from './failures';
import type {Why} from './failures';

const WHY: Why = {
  rule: 'log-matching', source: '§5.3, Figure 3',
  text: 'A leader creates at most one entry with a given index in a term, and a follower accepts ' +
    'entries only if the one before them matches. So the same index and term means the same ' +
    'entry, and the same log before it.',
};

interface Known {
  readonly term: number;
  readonly id: ServerId;
  /** The life of that server in which it held the entry. */
  readonly incarnation: number;
  readonly atMs: number;
  readonly previousTerm: number;
  readonly command: Command;
}

export function logMatching(durable: DurableLogs): RaftCheck {
  /** By index, the entries of all terms that any log held there. */
  const entries: Known[][] = [];
  return {
    logChanged({id, log, incarnation}, from, _removed, added, atMs) {
      for (let n = 0; n < added.length; n++) {
        const entry = added[n]!;
        const index = from + n;
        const previousTerm = log[index - 2]?.term ?? 0;
        const {term, command} = entry;
        const there = entries[index] ??= [];
        const known = there.find(one => one.term === term);
        if (known === undefined) {
          there.push({term, id, incarnation, atMs, previousTerm, command});
        } else if (!isSameCommand(known.command, command)) {
          differentCommands(known, {id, atMs, command}, index, term);
        } else if (known.previousTerm !== previousTerm) {
          differentBefore(known, {id, incarnation, atMs, previousTerm}, index, term);
        }
      }
    },
    // Entries that a crash took before they were on any disk: another may stand there later.
    crashed({id, log}) {
      for (let index = log.length; index > 0; index--) {
        const {term} = log[index - 1]!;
        if (durable.everHeld(id, index, term)) return;
        const there = entries[index] ?? [];
        const own = there.findIndex(one => one.term === term && one.id === id);
        if (own !== -1) there.splice(own, 1);
      }
    },
  };
}

function isSameCommand(one: Command, other: Command): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

function differentCommands(
  known: Known, found: Pick<Known, 'id' | 'atMs' | 'command'>, index: number, term: number,
): never {
  const place = at(index, term);
  return broken('Log Matching',
    `${known.id} and ${found.id} have different commands in entry ${place}`, [
    {who: known.id, what: `holds ${show(known.command)} at ${place}`, atMs: known.atMs},
    {who: found.id, what: `holds ${show(found.command)} at ${place}`, atMs: found.atMs},
  ], {...WHY, form: 'other command', compared: {actual: found.command, expected: known.command}});
}

function differentBefore(
  known: Known, found: Pick<Known, 'id' | 'incarnation' | 'atMs' | 'previousTerm'>,
  index: number, term: number,
): never {
  const place = at(index, term);
  const before = (previousTerm: number): string =>
    (previousTerm === 0 ? 'nothing before it' : `${at(index - 1, previousTerm)} before it`);
  const isOne = known.id === found.id;
  const both = isOne ? `${known.id} still holds` : `${known.id} and ${found.id} both hold`;
  const claim = isOne && known.incarnation !== found.incarnation
    ? `${known.id} restarted with entry ${place}, which others had replaced`
    : `${both} entry ${place}, but not the same entry before it`;
  return broken('Log Matching', claim, [
      {who: known.id, what: `holds ${place} with ${before(known.previousTerm)}`, atMs: known.atMs},
      {who: found.id, what: `holds ${place} with ${before(found.previousTerm)}`, atMs: found.atMs},
    ], {...WHY, form: known.id === found.id ? 'own entry before it' : 'entry before it'});
}

/** Compares whole logs, pair by pair: up to the last entry they share, they must be equal. */
export function expectLogMatching(views: readonly ServerView[], atMs: number): void {
  views.forEach((one, n) => {
    for (const other of views.slice(n + 1)) expectPair(one, other, atMs);
  });
}

function expectPair(one: ServerView, other: ServerView, atMs: number): void {
  let index = Math.min(one.log.length, other.log.length);
  while (index > 0 && one.log[index - 1]?.term !== other.log[index - 1]?.term) index--;
  for (; index > 0; index--) {
    const a = one.log[index - 1]!;
    const b = other.log[index - 1]!;
    if (a.term === b.term && isSameCommand(a.command, b.command)) continue;
    broken('Log Matching',
      `${one.id} and ${other.id} agree on a later entry, but not on index ${index}`, [
      {who: one.id, what: `holds ${show(a.command)} at ${at(index, a.term)}`, atMs},
      {who: other.id, what: `holds ${show(b.command)} at ${at(index, b.term)}`, atMs},
    ], {...WHY, form: 'at the end'});
  }
}
