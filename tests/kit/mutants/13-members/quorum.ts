/** Mistakes in members/quorum.ts. */
import {mutantsOf} from '../mutants-of';

const COUNTS = '2 * voters.filter(voter => named.has(voter)).length > voters.length';
const WINS = 'isQuorum(server, state.votesGranted)';
const IS_STORED = 'isQuorum(server, [self, ...followers])';

export const mutants = mutantsOf(13, 'members/quorum.ts', {
  'Q-all-machines': {
    mistake: 'needs more than half of all machines, and not of the voters',
    harms: 'progress',
    edits: [['.length > voters.length', '.length > server.servers.length']],
    caughtBy: ['two-of-three', 'spare-votes'],
    says: /No leader among|has role candidate — it must be leader/,
  },
  'Q-counts-anybody': {
    mistake: 'counts every machine that is named, whether it votes or not',
    harms: 'data',
    edits: [[COUNTS, '2 * named.size > voters.length']],
    caughtBy: ['spare-copies', 'spare-votes', 'spare-reads'],
    says: /1 of 3 voters|leads term 1 with votes from only|allowed a read, but only S4/,
    golden: true,
  },
  'Q-half-is-enough': {
    mistake: 'takes exactly half of the voters for a quorum',
    harms: 'data',
    edits: [['.length > voters.length', '.length >= voters.length']],
    caughtBy: ['two-halves'],
    says: /more than half of the 4 voters/,
  },
  'Q-one-too-many': {
    mistake: 'rounds half of the voters up, and then asks for one more',
    harms: 'progress',
    edits: [[COUNTS, 'voters.filter(id => named.has(id)).length > Math.ceil(voters.length / 2)']],
    caughtBy: ['two-of-three'],
    says: /No leader among/,
  },
  'Q-first-voters': {
    mistake: 'counts the first voters for ever, which does harm only when they change in lab 13b',
    harms: 'data',
    edits: [['{voters} = server.configuration', '{voters} = server.firstConfiguration']],
    caughtBy: ['grows-and-shrinks'],
    says: /2 of 4 voters/,
  },
  'Q-votes-as-in-lab-5': {
    mistake: 'still counts the votes against all machines',
    harms: 'data',
    edits: [[WINS, 'state.votesGranted.size > server.servers.length / 2']],
    caughtBy: ['spare-votes', 'two-of-three'],
    says: /leads term 1 with votes from only|No leader among/,
  },
  'Q-counts-refusals': {
    mistake: 'counts a refusal as a vote',
    harms: 'data',
    edits: [['  if (!results.voteGranted) return;\n', '']],
    caughtBy: ['false-votes'],
    says: /S1 leads term 2 with votes from only/,
  },
  'Q-counts-old-votes': {
    mistake: 'counts a vote of an earlier term',
    harms: 'data',
    edits: [[' || results.term !== state.currentTerm', '']],
    caughtBy: ['false-votes'],
    says: /S1 leads term 2 with votes from only/,
  },
  'Q-misses-later-term': {
    mistake: 'does not look at the term of a refused vote',
    harms: 'progress',
    edits: [['  observeTerm(server, results.term);\n', '']],
    caughtBy: ['false-votes'],
    says: /S1 has currentTerm 2 — it must be 7/,
  },
  'Q-forgets-own-log': {
    mistake: 'does not count the leader\'s own copy of an entry',
    harms: 'progress',
    edits: [[IS_STORED, 'isQuorum(server, followers)']],
    caughtBy: ['two-of-three', 'uneven-copies'],
    says: /No commit of index|has commitIndex \d+ — it must be/,
  },
  'Q-commits-as-in-lab-4': {
    mistake: 'still counts the copies against all machines',
    harms: 'data',
    edits: [[IS_STORED, 'followers.length + 1 > server.servers.length / 2']],
    caughtBy: ['spare-copies', 'two-of-three'],
    says: /1 of 3 voters|No commit of index/,
  },
  'Q-commits-earlier-terms': {
    mistake: 'commits an entry of an earlier term by counting its copies',
    harms: 'data',
    edits: [[' || state.log.termAt(index) !== state.currentTerm', '']],
    caughtBy: ['earlier-term'],
    says: /an entry of term 1, by counting replicas/,
  },
  'Q-only-the-last-entry': {
    mistake: 'commits nothing until a quorum stores the leader\'s whole log',
    harms: 'progress',
    edits: [[', ...others.map(id => state.matchIndex[id] ?? 0)]', ']']],
    caughtBy: ['uneven-copies'],
    says: /has commitIndex 2 — it must be 3/,
  },
});
