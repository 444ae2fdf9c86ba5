/** These mutants of lab 3 resemble harmless variants, but they do harm data. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'replication.ts', {
  'stores-in-the-old-term': {
    mistake: 'stores a later leader\'s entries in its old term, as long as it knows a leader',
    harms: 'data',
    edits: [
      ['  observeTerm(server, term);', '  if (state.leaderId === null) observeTerm(server, term);'],
      ['{term, success: true,', '{term: state.currentTerm, success: true,'],
      ['{term, success: false, prevLogIndex, conflictIndex',
       '{term: state.currentTerm, success: false, prevLogIndex, conflictIndex'],
      ['{term, success: false, prevLogIndex, conflictTerm',
       '{term: state.currentTerm, success: false, prevLogIndex, conflictTerm'],
    ],
    caughtBy: ['many-leaders'],
    says: /is still a follower of term \d+, and it (?:changed its log|answered with a success)/,
  },
  'leads-the-later-term': {
    mistake: 'takes the later term of results, and goes on leading without an election',
    harms: 'data',
    edits: [
      ['  observeTerm(server, results.term);',
       '  state.currentTerm = Math.max(state.currentTerm, results.term);'],
    ],
    caughtBy: ['old-leader'],
    says: /is still a leader of term \d+, and it took that term without an election/,
  },
  'success-confirms-the-whole-log': {
    mistake: 'takes any success for a confirmation of its whole log',
    harms: 'data',
    edits: [
      ['Math.max(matchIndex, results.matchIndex);', 'state.log.lastIndex;'],
      ['Math.max(nextIndex, results.matchIndex + 1);', 'state.log.lastIndex + 1;'],
    ],
    caughtBy: ['results-2'],
    says: /matchIndex is wrong/,
  },
});
