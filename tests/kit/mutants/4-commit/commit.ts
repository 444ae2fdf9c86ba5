/** Mistakes in commit.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(4, 'commit.ts', {
  // learnCommitIndex
  'R7-no-bound': {
    mistake: 'follows leaderCommit beyond what it holds',
    harms: 'data',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));',
       'state.commitIndex = Math.max(state.commitIndex, leaderCommit);'],
    ],
    caughtBy: ['learn-6', 'learn-5', 'learn-7'],
    says: /S3 .*commitIndex.* 4, but its log ends at index [123]/,
  },
  'R8-moves-back': {
    mistake: 'lets commitIndex fall when an old request comes late',
    harms: 'nothing',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));',
       'state.commitIndex = Math.min(leaderCommit, lastNewIndex);'],
    ],
    caughtBy: ['learn-12', 'learn-13'],
    says: /commitIndex never decreases is broken: S\d lowered it from \d+ to \d+/,
  },
  'bound-by-own-log': {
    mistake: 'bounds leaderCommit by its own last entry, not by the last new one',
    harms: 'data',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));', `
const bound = Math.min(leaderCommit, state.log.lastIndex);
  state.commitIndex = Math.max(state.commitIndex, lastNewIndex > 0 ? bound : 0);`],
    ],
    caughtBy: ['learn-7', 'learn-8'],
    says: /The commit rule is broken: S3 treats its entry 2\/1 as committed/,
    golden: true,
  },
  'commits-what-it-stores': {
    mistake: 'takes everything it has stored for committed',
    harms: 'data',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));',
       'state.commitIndex = Math.max(state.commitIndex, Math.max(leaderCommit, lastNewIndex));'],
    ],
    caughtBy: ['learn-3', 'learn-2'],
    says: /S3 has commitIndex 4, but it must be [02]/,
  },
  'falls-on-a-short-request': {
    mistake: 'lets commitIndex fall when a request confirms less than is known',
    harms: 'nothing',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));', `
if (leaderCommit > state.commitIndex) {
    state.commitIndex = Math.min(leaderCommit, lastNewIndex);
  }`],
    ],
    caughtBy: ['learn-13'],
    says: /commitIndex never decreases is broken: S3 lowered it from 3 to 1/,
  },
  'ignores-leader-commit': {
    mistake: 'commits up to the last new entry as soon as the leader has committed anything',
    harms: 'data',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));',
       'if (leaderCommit > state.commitIndex) state.commitIndex = lastNewIndex;'],
    ],
    caughtBy: ['learn-2'],
    says: /S3 has commitIndex 4, but it must be 2/,
  },
  'learns-one-at-a-time': {
    mistake: 'moves commitIndex by one for each request',
    harms: 'progress',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));',
       'if (state.commitIndex < Math.min(leaderCommit, lastNewIndex)) state.commitIndex++;'],
    ],
    caughtBy: ['apply', 'one-away'],
    says: /S2 applied [12] of 3 committed entries/,
  },
  'never-learns': {
    mistake: 'does not tell followers of anything',
    harms: 'progress',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));',
       'void [state, leaderCommit, lastNewIndex];'],
    ],
    caughtBy: ['next-message', 'apply'],
    says: /S2 applied 0 of \d+ committed entr/,
  },
  'only-with-the-whole-log': {
    mistake: 'learns only from a request that confirms its whole log',
    harms: 'progress',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));', `
if (lastNewIndex < state.log.lastIndex) return;
  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));`],
    ],
    caughtBy: ['learn-7', 'learn-8'],
    says: /S3 has commitIndex 0, but it must be [12]/,
  },
  'own-term-for-followers': {
    mistake: 'lets a follower, too, commit only entries of currentTerm',
    harms: 'progress',
    edits: [
      ['state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));', `
const index = Math.min(leaderCommit, lastNewIndex);
  const isOwn = state.log.termAt(index) === state.currentTerm;
  if (index > state.commitIndex && isOwn) state.commitIndex = index;`],
    ],
    caughtBy: ['learn-4', 'learn-6'],
    says: /S3 has commitIndex 0, but it must be 1/,
  },
  'one-behind': {
    mistake: 'stays one entry behind the leader',
    harms: 'progress',
    edits: [
      ['Math.min(leaderCommit, lastNewIndex));', 'Math.min(leaderCommit, lastNewIndex) - 1);'],
    ],
    caughtBy: ['next-message', 'restarts'],
    says: /S2 applied \d of \d+ committed entr/,
  },

  // takeCommitted
  'remembers-in-the-module': {
    mistake: 'counts what it applied in a variable of the module and leaves lastApplied behind',
    harms: 'data',
    edits: [
      ['export function takeCommitted(', `
let taken = 0;

export function takeCommitted(`],
      ['const index = state.lastApplied + 1;', 'const index = taken + 1;'],
      ['state.lastApplied = index;', 'taken = index;'],
    ],
    caughtBy: ['apply', 'alone'],
    says: /takeCommitted .*returned the entry at index 1, with lastApplied 0 before and 0 after/,
  },
  'only-the-newest': {
    mistake: 'applies only the newest committed entry and skips those before',
    harms: 'data',
    edits: [
      ['const index = state.lastApplied + 1;', `
const index = state.commitIndex > state.lastApplied
    ? state.commitIndex : state.lastApplied + 1;`],
    ],
    caughtBy: ['one-away', 'apply', 'newest-first'],
    says: /S1 applied index 3/,
  },
  'applies-what-is-not-committed': {
    mistake: 'applies whatever the log holds',
    harms: 'data',
    edits: [
      ['const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;',
       'const entry = index <= state.log.lastIndex ? state.log.entryAt(index) : undefined;'],
    ],
    caughtBy: ['next-message', 'no-majority', 'half'],
    says: /S\d has lastApplied \d+, which is above its commitIndex \d+/,
  },
  'counts-from-zero': {
    mistake: 'takes the entry at lastApplied, as if indexes started at 0',
    harms: 'data',
    edits: [
      ['const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;',
       'const entry = index <= state.commitIndex ? state.log.entryAt(index - 1) : undefined;'],
    ],
    caughtBy: ['apply', 'learn-1'],
    says: /applied 0 of \d+ committed entr/,
  },
  'last-one-waits': {
    mistake: 'leaves the last committed entry for later',
    harms: 'progress',
    edits: [
      ['const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;',
       'const entry = index < state.commitIndex ? state.log.entryAt(index) : undefined;'],
    ],
    caughtBy: ['next-message', 'throws', 'learn-4'],
    says: /applied \d of \d+ committed entr/,
  },
  'only-followers-apply': {
    mistake: 'lets only followers apply',
    harms: 'progress',
    edits: [
      ['const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;', `
if (state.role === 'leader') return undefined;
  const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;`],
    ],
    caughtBy: ['apply', 'alone', 'newest-first'],
    says: /S1 applied 0 of \d committed entries/,
  },
  'only-leaders-apply': {
    mistake: 'lets only the leader apply',
    harms: 'progress',
    edits: [
      ['const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;', `
if (state.role !== 'leader') return undefined;
  const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;`],
    ],
    caughtBy: ['apply', 'next-message', 'restarts'],
    says: /S2 applied 0 of \d+ committed entr/,
  },
  'only-own-term-applies': {
    mistake: 'applies only entries of currentTerm',
    harms: 'progress',
    edits: [
      ['const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;', `
if (state.log.termAt(index) !== state.currentTerm) return undefined;
  const entry = index <= state.commitIndex ? state.log.entryAt(index) : undefined;`],
    ],
    caughtBy: ['figure-8-e', 'all-crashed', 'learn-4'],
    says: /applied 0 of \d+ committed entr/,
  },
  'R26-applies-twice': {
    mistake: 'returns an entry without moving lastApplied',
    harms: 'data',
    edits: [
      [`
state.lastApplied = index;
  return`, 'return'],
    ],
    caughtBy: ['apply', 'throws', 'random'],
    says: /takeCommitted .*returned the entry at index 1, with lastApplied 0 before and 0 after/,
  },
  'only-the-oldest': {
    mistake: 'applies one entry and marks all committed ones as applied',
    harms: 'data',
    edits: [['state.lastApplied = index;', 'state.lastApplied = state.commitIndex;']],
    caughtBy: ['one-away', 'apply', 'figure-8-e'],
    says: /S1 applied [12] of \d committed entries/,
  },
  'reports-the-index-before': {
    mistake: 'reports each entry with the index before its own',
    harms: 'data',
    edits: [['return {index, entry};', 'return {index: index - 1, entry};']],
    caughtBy: ['apply', 'random'],
    says: /S1 applied index 0/,
  },
  'stamps-the-term': {
    mistake: 'hands entries over with currentTerm instead of their own',
    harms: 'data',
    edits: [
      ['return {index, entry};', 'return {index, entry: {...entry, term: state.currentTerm}};'],
    ],
    caughtBy: ['learn-1', 'figure-8-e'],
    says: /S1 applied .* of term \d at index 1 — that is not what its log holds/,
  },
  'believes-a-second-heartbeat': {
    mistake: 'takes its whole log for confirmed if a heartbeat confirms only what is committed',
    harms: 'data',
    edits: [
      ['  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));', `
  const confirmed = lastNewIndex > state.commitIndex ? lastNewIndex : state.log.lastIndex;
  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, confirmed));`],
    ],
    caughtBy: ['learn-14'],
    says: /S3 treats its entry 2\/1 as committed, but S1 committed 2\/2/,
    golden: true,
  },
  'forgets-what-waits': {
    mistake: 'goes back to lastApplied when an old heartbeat arrives',
    harms: 'nothing',
    edits: [['Math.max(state.commitIndex, Math.min(', 'Math.max(state.lastApplied, Math.min(']],
    caughtBy: ['much-to-apply'],
    says: /commitIndex never decreases is broken: S3 lowered it from 1002 to 1000/,
  },
  'skips-null': {
    mistake: 'takes the command null for nothing, and does not apply it',
    harms: 'data',
    edits: [['  const index = state.lastApplied + 1;', `  let index = state.lastApplied + 1;
  while (index < state.commitIndex && state.log.entryAt(index)?.command === null) index++;`]],
    caughtBy: ['null-command'],
    says: /^S1 applied index 3 and skipped index 2/,
    golden: true,
  },
  'stops-at-an-empty-text': {
    mistake: 'takes a command that is the empty text for no command',
    harms: 'progress',
    edits: [['if (entry === undefined) return', 'if (!entry || entry.command === "") return']],
    caughtBy: ['null-command'],
    says: /applied \d+ of \d+ committed entries/,
  },
});
