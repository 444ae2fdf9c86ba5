/** Mistakes in replication.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'replication.ts', {
  'b-hint-needs-a-term': {
    mistake: 'Cannot back up over the beginning of a log that a snapshot replaced.',
    harms: 'progress',
    edits: [
      ['  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;', `
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;
  last = Math.max(last, state.log.lastIncludedIndex);`],
    ],
    caughtBy: ['it-wins-an-election-leads-and-passes', 'none-one-all-behind'],
    says: /No agreement on/,
  },
  'c-passes-over-large-entries': {
    mistake: 'Fills a request by size, and passes over an entry that does not fit.',
    harms: 'data',
    edits: [
      ['  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;', `
  const firstIndex = nextIndex[follower] ?? log.lastIndex + 1;
  let bytes = 0;
  const fits = (entry: object): boolean => {
    const size = JSON.stringify(entry).length;
    if (bytes > 0 && bytes + size > 64_000) return false;
    bytes += size;
    return true;
  };`],
      ['    entries: log.entriesFrom(firstIndex),',
       '    entries: log.entriesFrom(firstIndex).filter(fits),'],
    ],
    caughtBy: ['large-and-small'],
    says: /Log Matching is broken/,
  },
});
