/** Mistakes in receiveAppendEntriesResults of replication.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'replication.ts', {
  'is-async': {
    mistake: 'handles results in an async function',
    harms: 'progress',
    edits: [
      [`
export function receiveAppendEntriesResults(
  server: RaftServer, from: ServerId, results: AppendEntriesResults,
): void {`, `
export async function receiveAppendEntriesResults(
  server: RaftServer, from: ServerId, results: AppendEntriesResults,
): Promise<void> {`],
    ],
    caughtBy: ['terms-7'],
    says: /receiveAppendEntriesResults/,
  },
  'leader-never-observes': {
    mistake: 'does not look at the term of results',
    harms: 'progress',
    edits: [['  observeTerm(server, results.term);\n', '']],
    caughtBy: ['terms-6'],
    says: /has currentTerm \d+, but it must be \d+/,
  },
  'refusal-before-term': {
    mistake: 'decides on a refusal before it looks at its term',
    harms: 'progress',
    edits: [
      [`
  observeTerm(server, results.term);
  if (state.role !== 'leader' || results.term !== state.currentTerm) return;`, `
  if (results.success) observeTerm(server, results.term);
  if (state.role !== 'leader' || results.term !== state.currentTerm) return;`],
    ],
    caughtBy: ['terms-6'],
    says: /has currentTerm \d+, but it must be \d+/,
  },
  'steps-down-without-term': {
    mistake: 'steps down for a later term without entering it',
    harms: 'progress',
    edits: [
      [`
  observeTerm(server, results.term);
  if (state.role !== 'leader' || results.term !== state.currentTerm) return;`, `
  if (results.term > state.currentTerm) state.role = 'follower';
  if (state.role !== 'leader' || results.term !== state.currentTerm) return;`],
    ],
    caughtBy: ['terms-6'],
    says: /has currentTerm \d+, but it must be \d+/,
  },
  'counts-earlier-terms': {
    mistake: 'counts results of an earlier term',
    harms: 'data',
    edits: [
      ['  if (state.role !== \'leader\' || results.term !== state.currentTerm) return;',
       '  if (state.role !== \'leader\') return;'],
    ],
    caughtBy: ['leads-again', 'results-15'],
    says: /matchIndex is wrong/,
    golden: true,
  },
  'follower-counts-results': {
    mistake: 'counts results though it does not lead',
    harms: 'nothing',
    edits: [
      ['  if (state.role !== \'leader\' || results.term !== state.currentTerm) return;',
       '  if (results.term !== state.currentTerm) return;'],
    ],
    caughtBy: ['terms-7'],
    says: /still has nextIndex/,
  },
  'R12-match-index-is-its-own-end': {
    mistake: 'takes a success for everything it has by now',
    harms: 'data',
    edits: [
      ['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);',
       '    state.matchIndex[from] = Math.max(matchIndex, state.log.lastIndex);'],
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    state.nextIndex[from] = Math.max(nextIndex, state.log.lastIndex + 1);'],
    ],
    caughtBy: ['results-2'],
    says: /matchIndex is wrong/,
  },
  'R13-match-index-from-next': {
    mistake: 'counts a success from nextIndex as it is now, not from the results',
    harms: 'data',
    edits: [
      ['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);',
       '    state.matchIndex[from] = Math.max(matchIndex, nextIndex);'],
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    state.nextIndex[from] = nextIndex + 1;'],
    ],
    caughtBy: ['bytes'],
    says: /matchIndex is wrong/,
  },
  'both-fall': {
    mistake: 'lets matchIndex and nextIndex fall when an older success arrives',
    harms: 'nothing',
    edits: [
      ['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);',
       '    state.matchIndex[from] = results.matchIndex;'],
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    state.nextIndex[from] = results.matchIndex + 1;'],
    ],
    caughtBy: ['late-request'],
    says: /matchIndex is wrong/,
  },
  'match-index-falls': {
    mistake: 'lets matchIndex fall when an older success arrives',
    harms: 'nothing',
    edits: [
      ['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);', `
    void matchIndex;
    state.matchIndex[from] = results.matchIndex;`],
    ],
    caughtBy: ['slow-follower'],
    says: /matchIndex is wrong/,
  },
  'match-index-stays': {
    mistake: 'does not move matchIndex on a success',
    harms: 'progress',
    edits: [['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);\n', '']],
    caughtBy: ['results-1'],
    says: /has matchIndex \d+ for S\d+ — it must be \d+/,
  },
  'notes-itself': {
    mistake: 'notes the success of a follower under its own name',
    harms: 'data',
    edits: [
      ['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);',
       '    state.matchIndex[server.self] = Math.max(matchIndex, results.matchIndex);'],
    ],
    caughtBy: ['a-command-reaches-every-follower'],
    says: /has matchIndex \d+ for S\d+/,
  },
  'one-for-all': {
    mistake: 'notes the success of one follower for all of them',
    harms: 'data',
    edits: [
      ['    state.matchIndex[from] = Math.max(matchIndex, results.matchIndex);',
       '    for (const one of Object.keys(state.matchIndex)) state.matchIndex[one] = ' +
        'Math.max(matchIndex, results.matchIndex);'],
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    for (const one of Object.keys(state.nextIndex)) state.nextIndex[one] = ' +
        'Math.max(nextIndex, results.matchIndex + 1);'],
    ],
    caughtBy: ['terms-16'],
    says: /matchIndex is wrong/,
  },
  'next-index-is-match-index': {
    mistake: 'sends the last entry again that has just matched',
    harms: 'nothing',
    edits: [
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex);'],
    ],
    caughtBy: ['results-3'],
    says: /nextIndex is wrong/,
  },
  'next-index-one-too-far': {
    mistake: 'skips an entry after each success',
    harms: 'progress',
    edits: [
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 2);'],
    ],
    caughtBy: ['results-5'],
    says: /has nextIndex \d+ for S\d+ — it must be \d+/,
  },
  'next-index-stays': {
    mistake: 'does not move nextIndex on a success',
    harms: 'nothing',
    edits: [['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);\n', '']],
    caughtBy: ['leads-again'],
    says: /nextIndex is wrong/,
  },
  'one-next-index-for-all': {
    mistake: 'moves the nextIndex of all followers on a success of one',
    harms: 'progress',
    edits: [
      ['    state.nextIndex[from] = Math.max(nextIndex, results.matchIndex + 1);',
       '    for (const one of Object.keys(state.nextIndex)) state.nextIndex[one] = ' +
        'Math.max(nextIndex, results.matchIndex + 1);'],
    ],
    caughtBy: ['one-leader'],
    says: /logs of S\d+ and S\d+ differ from index/,
  },
  'late-refusal-backs-up': {
    mistake: 'backs up by one for every refusal, late ones as well',
    harms: 'nothing',
    edits: [
      ['  if (prevLogIndex !== nextIndex - 1) return;\n', ''],
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;',
       '  state.nextIndex[from] = Math.max(Math.min(last + 1, nextIndex - 1), matchIndex + 1);'],
    ],
    caughtBy: ['results-12', 'results-13'],
    says: /has nextIndex \d+ for S\d+ — it must be \d+/,
    golden: true,
  },
  'late-refusal-moves-forward': {
    mistake: 'takes every refusal for an answer to its last request',
    harms: 'nothing',
    edits: [['  if (prevLogIndex !== nextIndex - 1) return;', '  void nextIndex;']],
    caughtBy: ['results-11'],
    says: /has nextIndex \d+ for S\d+ — it must be between \d+ and \d+/,
  },
  'needs-a-hint': {
    mistake: 'does not move back if the refusal carries no hint',
    harms: 'progress',
    edits: [
      ['  if (prevLogIndex !== nextIndex - 1) return;', `
  if (prevLogIndex !== nextIndex - 1) return;
  if (results.conflictIndex === undefined) return;`],
    ],
    caughtBy: ['results-6'],
    says: /has nextIndex \d+ for S\d+ — it must be between \d+ and \d+/,
  },
  'stale-refusal-below-match': {
    mistake: 'moves nextIndex back for a late refusal, behind what has matched',
    harms: 'nothing',
    edits: [
      ['  if (prevLogIndex !== nextIndex - 1) return;\n', ''],
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;', `
  state.nextIndex[from] = Math.max(Math.min(last + 1, nextIndex - 1), 1);
  void matchIndex;`],
    ],
    caughtBy: ['results-9'],
    says: /has nextIndex \d+ for S\d+( — it must be \d+|, though its matchIndex)/,
  },
  'waits-for-another-refusal': {
    mistake: 'compares a refusal with nextIndex instead of the entry before it',
    harms: 'progress',
    edits: [
      ['  if (prevLogIndex !== nextIndex - 1) return;',
       '  if (prevLogIndex !== nextIndex) return;'],
    ],
    caughtBy: ['backup-1'],
    says: /logs of S\d+ and S\d+ differ from index/,
  },
  'R18-one-by-one': {
    mistake: 'backs up by one entry, whatever the hint',
    harms: 'nothing',
    edits: [
      [`
  let last = prevLogIndex - 1;
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;`, `
  void conflictTerm, conflictIndex;
  const last = prevLogIndex - 1;`],
    ],
    caughtBy: ['backup-2', 'hint-used-6'],
    says: /Too many AppendEntries:|has nextIndex \d+ for S\d+ — it must be between \d+ and \d+/,
    golden: true,
  },
  'before-the-first-entry': {
    mistake: 'takes conflictIndex for the entry before the new ones',
    harms: 'progress',
    edits: [
      [`
  let last = prevLogIndex - 1;
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;`, `
  void conflictTerm;
  const last = conflictIndex - 2;`],
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;',
       '  state.nextIndex[from] = matchIndex > 0 ? Math.max(last, matchIndex) + 1 : last + 1;'],
    ],
    caughtBy: ['results-7'],
    says: /receiveAppendEntriesResults .* left state.nextIndex = .* 1 or more/,
  },
  'hint-only-with-a-term': {
    mistake: 'uses conflictIndex only if there is a conflictTerm',
    harms: 'nothing',
    edits: [
      [`
  let last = prevLogIndex - 1;
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;`, `
  let last = prevLogIndex - 1;
  if (conflictTerm !== undefined) {
    while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;
  }`],
    ],
    caughtBy: ['hint-used-4'],
    says: /has nextIndex \d+ for S\d+ — it must be \d+/,
  },
  'hint-only-without-a-term': {
    mistake: 'uses conflictIndex only if there is no conflictTerm',
    harms: 'nothing',
    edits: [
      [`
  let last = prevLogIndex - 1;
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;`,
       '  const last = conflictTerm === undefined ? Math.min(conflictIndex, prevLogIndex) - 1 : ' +
        'prevLogIndex - 1;'],
    ],
    caughtBy: ['hint-used-2'],
    says: /has nextIndex \d+ for S\d+ — it must be between \d+ and \d+/,
  },
  'R17-never-backs-up': {
    mistake: 'does not move nextIndex back',
    harms: 'progress',
    edits: [['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;', '  void last;']],
    caughtBy: ['figure7-2'],
    says: /has log \(terms\)/,
  },
  'after-the-conflict': {
    mistake: 'goes on after the conflicting entry, not at it',
    harms: 'progress',
    edits: [
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;',
       '  state.nextIndex[from] = Math.min(Math.max(last, matchIndex) + 2, prevLogIndex);'],
    ],
    caughtBy: ['hint-used-5'],
    says: /has nextIndex \d+ for S\d+ — it must be \d+/,
  },
  'all-back-up': {
    mistake: 'moves all followers back when one refuses',
    harms: 'nothing',
    edits: [
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;',
       '  for (const one of Object.keys(state.nextIndex)) state.nextIndex[one] = Math.max(last, ' +
        'state.matchIndex[one] ?? 0, matchIndex) + 1;'],
    ],
    caughtBy: ['figure7-together'],
    says: /logs of S\d+ and S\d+ differ from index/,
  },
  'back-to-the-start': {
    mistake: 'sends everything again after any refusal',
    harms: 'nothing',
    edits: [
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;', `
  void last;
  state.nextIndex[from] = matchIndex + 1;`],
    ],
    caughtBy: ['hint-used-1'],
    says: /has nextIndex \d+ for S\d+ — it must be between \d+ and \d+/,
  },
  'no-lower-bound': {
    mistake: 'moves nextIndex back behind what has matched',
    harms: 'nothing',
    edits: [
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;', `
  void matchIndex;
  state.nextIndex[from] = Math.max(last, 0) + 1;`],
    ],
    caughtBy: ['results-10'],
    says: /has nextIndex \d+ for S\d+( — it must be \d+|, though its matchIndex)/,
  },
  'refusal-clears-match-index': {
    mistake: 'forgets what has matched when it is refused',
    harms: 'nothing',
    edits: [
      ['  state.nextIndex[from] = Math.max(last, matchIndex) + 1;', `
  state.nextIndex[from] = Math.max(last, matchIndex) + 1;
  state.matchIndex[from] = 0;`],
    ],
    caughtBy: ['results-8'],
    says: /matchIndex is wrong/,
  },
});
