/** Mistakes in replication.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(4, 'replication.ts', {
  // handleAppendEntries
  'R2-heartbeats-skip-the-check': {
    mistake: 'accepts a heartbeat without looking at the entry it names',
    harms: 'data',
    edits: [
      ['if (state.log.appendEntries(', 'if (entries.length === 0 || state.log.appendEntries('],
    ],
    caughtBy: ['learn-9'],
    says: /S3 has commitIndex 4, but its log ends at index 1/,
  },
  'match-index-is-last-index': {
    mistake: 'answers with its own last index instead of what the request confirms',
    harms: 'data',
    edits: [
      ['return {term, success: true, matchIndex: prevLogIndex + entries.length};',
       'return {term, success: true, matchIndex: state.log.lastIndex};'],
    ],
    caughtBy: ['learn-7', 'learn-8'],
    says: /The commit rule is broken: S3 treats its entry 2\/1 as committed/,
  },

  // receiveAppendEntriesResults
  'keeps-old-results': {
    mistake: 'counts results of an earlier term of its own',
    harms: 'data',
    edits: [
      ['if (state.role !== \'leader\' || results.term !== state.currentTerm) return;',
       'if (state.role !== \'leader\') return;'],
    ],
    caughtBy: ['earlier-leadership'],
    says: /S1 believes that S2 has all entries up to index 2/,
  },
});
