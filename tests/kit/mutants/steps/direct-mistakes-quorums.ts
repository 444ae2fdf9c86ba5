/**
 * Mistakes that a direct test of lab 13a must catch, and that its stories need not see.
 *
 * Read next: direct-mistakes.ts, which explains the fields.
 */
import type {DirectMistake} from './direct-mistakes';

const QUORUM = {lab: 13, file: 'members/quorum.ts'};
const PRE_VOTE = {lab: 13, file: 'members/pre-vote.ts'};
const CHECK_QUORUM = {lab: 13, file: 'members/check-quorum.ts'};

const COUNTS = 'voters.filter(voter => named.has(voter))';

export const QUORUM_MISTAKES: readonly DirectMistake[] = [
  {
    ...QUORUM, mistake: 'counts a voter that is named twice as two', harms: 'nothing',
    test: 'direct-named-twice', edits: [
      ['new Set(ids)', '[...ids]'], [COUNTS, 'named.filter(id => voters.includes(id))'],
    ],
    says: 'the result is true — it must be false', why: 'its sender is still one voter',
  },
  {
    ...QUORUM, mistake: 'always names its own server', harms: 'nothing',
    test: 'direct-counts-itself', edits: [['new Set(ids)', 'new Set([server.self, ...ids])']],
    says: 'the result is true — it must be false', why: 'This server counts like any other',
  },
  {
    ...QUORUM, mistake: 'walks through the named servers once for each voter', harms: 'nothing',
    test: 'direct-any-iterable', edits: [
      ['  const named = new Set(ids);\n', ''], ['named.has(voter)', '[...ids].includes(voter)'],
    ],
    says: 'the result is false — it must be true', why: 'take any iterable',
  },
  {
    ...QUORUM, mistake: 'counts votes on a follower', harms: 'data', test: 'direct-late-votes',
    edits: [['state.role !== \'candidate\'', 'state.role === \'leader\'']],
    says: 'role is \'leader\' — it must be \'follower\'', why: 'has given up its election',
  },
  {
    ...QUORUM, mistake: 'lowers commitIndex to what a quorum is known to store', harms: 'progress',
    test: 'direct-keeps-commit', edits: [['index <= state.commitIndex || ', '']],
    says: 'commitIndex is 1 — it must be 3', why: 'stays committed',
  },
  {
    ...QUORUM, mistake: 'takes the number of entries for the last index', harms: 'progress',
    test: 'direct-commits-after-snapshot',
    edits: [['if (index <= state', 'if (index > state.log.entriesFrom(' +
      'state.log.lastIncludedIndex + 1).length) continue;\n    if (index <= state']],
    says: 'commitIndex is 5 — it must be 7', why: 'An index is no position',
  },
  {
    ...PRE_VOTE, mistake: 'calls itself a candidate during a trial', harms: 'progress',
    test: 'direct-trial-is-free',
    edits: [['new Set([self]);', 'new Set([self]);\n    this.server.state.role = \'candidate\';']],
    says: 'role is \'candidate\' — it must be \'follower\'', why: 'must leave no trace',
  },
  {
    ...PRE_VOTE, mistake: 'gives up a trial at the first no', harms: 'progress',
    test: 'direct-outlasts-a-no',
    edits: [['voteGranted) return;', 'voteGranted) return void (this.supporters = undefined);']],
    says: 'standForElection is 0 — it must be 1', why: 'The others can elect without it',
  },
  {
    ...PRE_VOTE, mistake: 'starts with a trial that it has never begun', harms: 'nothing',
    test: 'direct-no-trial',
    edits: [['Set<ServerId> | undefined;', 'Set<ServerId> | undefined = new Set();']],
    says: 'standForElection is 1 — it must be 0', why: 'After a restart',
  },
  {
    ...CHECK_QUORUM, mistake: 'listens only to the first two followers',
    harms: 'progress', test: 'direct-take-turns',
    edits: [['this.answered.add(from);', 'if (this.server.others.indexOf(from) < 2) ' +
      'this.answered.add(from);']],
    says: 'server.stepDown is 1 — it must be 0', why: 'need not be the same two',
  },
];
