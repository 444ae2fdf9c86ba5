/** Mistakes in advanceCommitIndex of commit.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(4, 'commit.ts', {
  'counts-answers': {
    mistake: 'counts results instead of servers',
    harms: 'data',
    edits: [
      ['export function advanceCommitIndex(', `
const answers = new Map<string, number>();

export function advanceCommitIndex(`],
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;', `
const last = \`\${state.currentTerm}/\${state.log.lastIndex}\`;
  answers.set(last, (answers.get(last) ?? 0) + 1);
  const index = (answers.get(last) ?? 0) > servers.length / 2 ? state.log.lastIndex : 0;`],
    ],
    caughtBy: ['one-answers-often', 'majority-8'],
    says: /S1 committed \d\/1, but .* only .* not a majority/,
  },
  'is-async': {
    mistake: 'is declared async',
    harms: 'progress',
    edits: [
      ['export function advanceCommitIndex(server: RaftServer): void {',
       'export async function advanceCommitIndex(server: RaftServer): Promise<void> {'],
    ],
    caughtBy: ['majority-2', 'apply', 'random'],
    says: /advanceCommitIndex .*returned a promise/,
  },
  'counts-next-index': {
    mistake: 'counts nextIndex - 1 instead of matchIndex',
    harms: 'data',
    edits: [
      ['id === self ? state.log.lastIndex : state.matchIndex[id] ?? 0);',
       'id === self ? state.log.lastIndex : (state.nextIndex[id] ?? 1) - 1);'],
    ],
    caughtBy: ['majority-4', 'own-term-2', 'own-term-3'],
    says: /S1 committed \d\/\d, but .* only S1.* not a majority/,
  },
  'majority-of-others': {
    mistake: 'takes the majority of the others, and forgets that the leader counts',
    harms: 'progress',
    edits: [
      ['id === self ? state.log.lastIndex : state.matchIndex[id] ?? 0);',
       'id === self ? 0 : state.matchIndex[id] ?? 0);'],
    ],
    caughtBy: ['majority-4', 'majority-11', 'one-away', 'no-majority'],
    says: /S1 has commitIndex \d+, but it must be \d+ — entry .* a majority is \d/,
  },
  'strict-comparison': {
    mistake: 'counts a follower for an index only if it holds a later one too',
    harms: 'progress',
    edits: [
      ['id === self ? state.log.lastIndex : state.matchIndex[id] ?? 0);',
       'id === self ? state.log.lastIndex : (state.matchIndex[id] ?? 0) - 1);'],
    ],
    caughtBy: ['majority-2', 'next-message', 'newest-first'],
    says: /S1 has commitIndex \d, but it must be \d/,
  },
  'never-alone': {
    mistake: 'does nothing in a cluster without followers',
    harms: 'progress',
    edits: [
      ['replicated.sort((a, b) => b - a);', `
if (servers.length === 1) return;
  replicated.sort((a, b) => b - a);`],
    ],
    caughtBy: ['alone'],
    says: /S1 has commitIndex 0, but it must be 2/,
  },
  'sorts-as-text': {
    mistake: 'sorts indexes with sort() alone, which compares them as text',
    harms: 'data',
    edits: [['replicated.sort((a, b) => b - a);', 'replicated.sort().reverse();']],
    caughtBy: ['majority-12', 'random', 'random-of-four'],
    says: /S\d committed 1[01]\/\d+, but .* only .* not a majority/,
    golden: true,
  },
  'R15-commits-at-once': {
    mistake: 'the leader commits an entry as soon as it has appended it',
    harms: 'data',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       'const index = state.log.lastIndex;'],
    ],
    caughtBy: ['next-message', 'majority-3', 'no-majority', 'half'],
    says: /S1 committed \d+\/1, but .* only .* not a majority/,
  },
  'R16-half-is-a-majority': {
    mistake: 'takes half of the servers for a majority',
    harms: 'data',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       'const index = replicated[Math.ceil(servers.length / 2) - 1] ?? 0;'],
    ],
    caughtBy: ['majority-5', 'majority-9', 'half', 'random-of-four'],
    says: /S\d committed \d+\/\d+, but .* only .* not a majority/,
    golden: true,
  },
  'R16-one-too-few': {
    mistake: 'counts itself twice: once as a server, once more for luck',
    harms: 'data',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;', `
let index = state.log.lastIndex;
  while (index > 0) {
    const candidate = index;
    const others = replicated.filter(matched => matched >= candidate).length;
    if (1 + others > servers.length / 2) break;
    index--;
  }`],
    ],
    caughtBy: ['majority-7', 'no-majority', 'one-answers-often', 'half'],
    says: /S1 committed \d+\/1, but .* only .* not a majority/,
  },
  'R16-waits-for-all': {
    mistake: 'waits until all servers hold an entry',
    harms: 'progress',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       'const index = replicated.at(-1) ?? 0;'],
    ],
    caughtBy: ['one-away', 'majority-4', 'no-majority', 'newest-first'],
    says: /S1 has commitIndex 0, but it must be \d+ — entry .* a majority is \d/,
  },
  'always-three': {
    mistake: 'thinks that three servers are always a majority',
    harms: 'data',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       'const index = replicated[2] ?? 0;'],
    ],
    caughtBy: ['majority-2', 'majority-12', 'alone'],
    says: /S1 has commitIndex \d+, but it must be \d+/,
  },
  'counts-the-last-entry-only': {
    mistake: 'commits only if a majority holds the whole log of the leader',
    harms: 'progress',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;', `
const last = state.log.lastIndex;
  const holders = replicated.filter(matched => matched >= last).length;
  const index = holders > servers.length / 2 ? last : 0;`],
    ],
    caughtBy: ['majority-4', 'majority-8', 'own-term-5'],
    says: /S1 has commitIndex 0, but it must be [23]/,
  },
  'majority-of-those-who-answered': {
    mistake: 'takes the majority of the servers it has heard from, not of all',
    harms: 'data',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;', `
const heard = replicated.filter(matched => matched > 0);
  const index = heard[Math.floor(heard.length / 2)] ?? 0;`],
    ],
    caughtBy: ['no-majority', 'majority-7'],
    says: /S1 committed \d\/1, but .* only .* not a majority/,
  },
  'one-follower-is-enough': {
    mistake: 'commits what one follower holds, whatever the size of the cluster',
    harms: 'data',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       'const index = replicated[Math.min(1, servers.length - 1)] ?? 0;'],
    ],
    caughtBy: ['no-majority', 'majority-7'],
    says: /S1 committed \d\/1, but .* only .* not a majority/,
  },
  'one-too-many': {
    mistake: 'asks for one server more than a majority',
    harms: 'progress',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;',
       'const index = replicated[Math.floor(servers.length / 2) + 1] ?? 0;'],
    ],
    caughtBy: ['majority-4', 'majority-6', 'one-away', 'no-majority'],
    says: /S1 has commitIndex \d+, but it must be \d+ — entry .* a majority is \d/,
  },
  'twenty-at-once': {
    mistake: 'commits at most twenty entries at a time, and stops for good at old ones',
    harms: 'progress',
    edits: [
      ['const index = replicated[Math.floor(servers.length / 2)] ?? 0;', `
const most = replicated[Math.floor(servers.length / 2)] ?? 0;
  const index = Math.min(most, state.commitIndex + 20);`],
    ],
    caughtBy: ['long-tail', 'much-to-apply'],
    says: /S1 has commitIndex 0, but it must be 81|applied 0 of \d+ committed/,
  },
  'R9-counts-old-terms': {
    mistake: 'commits entries of earlier terms by counting their replicas',
    harms: 'data',
    edits: [
      ['if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {',
       'if (index > state.commitIndex) {'],
    ],
    caughtBy: ['figure-8-d', 'figure-8-e', 'own-term-3', 'random', 'every-commit'],
    says: /S\d leads term \d+ and committed \d+\/\d+, an entry of term \d+, by counting/,
    golden: true,
  },
  'compares-with-the-last-term': {
    mistake: 'compares with the term of the last entry, not with currentTerm',
    harms: 'data',
    edits: [
      ['if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {',
       'if (index > state.commitIndex && state.log.termAt(index) === state.log.lastTerm) {'],
    ],
    caughtBy: ['figure-8-d', 'own-term-1', 'all-crashed'],
    says: /S\d leads term \d and committed \d\/[12], an entry of term [12], by counting/,
  },
  'looks-at-the-last-term': {
    mistake: 'asks whether the last entry is of its own term, not the one it commits',
    harms: 'data',
    edits: [
      ['if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {',
       'if (index > state.commitIndex && state.log.lastTerm === state.currentTerm) {'],
    ],
    caughtBy: ['own-term-2', 'own-term-3', 'figure-8-e'],
    says: /S1 leads term \d and committed \d\/[12], an entry of term [12], by counting/,
  },
  'old-entry-blocks': {
    mistake: 'looks only at the next index, and stops for good at an entry of an earlier term',
    harms: 'progress',
    edits: [
      ['if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {', `
if (index > state.commitIndex &&
    state.log.termAt(state.commitIndex + 1) === state.currentTerm) {`],
    ],
    caughtBy: ['own-term-5', 'own-term-4', 'figure-8-e'],
    says: /S1 has commitIndex 0, but it must be 3 — entry .* a majority is \d/,
  },
  'skips-the-next-index': {
    mistake: 'never looks at the index right after commitIndex',
    harms: 'progress',
    edits: [
      ['if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {',
       'if (index > state.commitIndex + 1 && state.log.termAt(index) === state.currentTerm) {'],
    ],
    caughtBy: ['majority-2', 'next-message', 'half'],
    says: /S1 has commitIndex 0, but it must be 1/,
  },
  'starts-from-zero': {
    mistake: 'finds the index again each time, and takes 0 if there is none',
    harms: 'nothing',
    edits: [
      [`
  if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {
    state.commitIndex = index;
  }`, '  state.commitIndex = state.log.termAt(index) === state.currentTerm ? index : 0;'],
    ],
    caughtBy: ['keeps'],
    says: /commitIndex never decreases is broken: S\d lowered it from \d+ to 0/,
  },
  'marks-as-applied': {
    mistake: 'moves lastApplied together with commitIndex, so that nothing is left to apply',
    harms: 'data',
    edits: [
      ['    state.commitIndex = index;', `
    state.commitIndex = index;
    state.lastApplied = index;`],
    ],
    caughtBy: ['apply', 'alone', 'throws'],
    says: /S1 applied 0 of \d committed entries/,
  },
  'one-at-a-time': {
    mistake: 'commits one entry at a time, however many a majority holds',
    harms: 'progress',
    edits: [['    state.commitIndex = index;', '    state.commitIndex++;']],
    caughtBy: ['majority-12', 'one-away'],
    says: /S1 has commitIndex [12], but it must be \d+/,
  },
});
