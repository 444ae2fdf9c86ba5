/**
 * A snapshot takes the place of the entries up to its last one. Where that one is in the log, what
 * follows it stays.
 *
 * Paper: §7; Figure 13, step 6.
 * Promises: what stands behind an entry that does not match is nobody's loss: log-matching.ts minds
 * if it stays.
 * Read next: snapshots.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import {at, fact, refuse} from './failures';
import type {Handling} from './handling';

export function keptSuffix(handling: Handling): RaftCheck {
  return {
    logChanged({id, log}, from, removed, added, atMs) {
      const message = handling.arrived?.message;
      if (message?.type !== 'InstallSnapshot') return;
      const {leaderId, lastIncludedIndex, lastIncludedTerm} = message;
      const had = from > lastIncludedIndex
        ? log[lastIncludedIndex - 1]?.term : removed[lastIncludedIndex - from]?.term;
      const first = Math.max(from, lastIncludedIndex + 1);
      const lost = removed[first - from];
      const isKept = added[first - from]?.term === lost?.term;
      if (had !== lastIncludedTerm || lost === undefined || isKept) return;
      const boundary = at(lastIncludedIndex, lastIncludedTerm);
      refuse(`${id} held entry ${boundary}, the last entry of ${leaderId}'s snapshot, but ` +
        `discarded its log from ${at(first, lost.term)} on — the entries after a matching entry ` +
        'must stay.',
      [
        {who: leaderId, what: `sent InstallSnapshot up to ${boundary}`},
        fact(id, `removed ${at(first, lost.term)}; its log now ends at index ${log.length}`, atMs),
      ], {
        rule: 'snapshot-keeps-what-follows', source: '§7; Figure 13, step 6',
        text: 'An old snapshot may arrive late. The leader may have committed the entries after ' +
          'it, counting on this server\'s copies.',
      });
    },
  };
}
