/**
 * Made mutants of lab 13a that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

const ENDS = 'const ends = [state.log.lastIndex, ...others.map(id => stat…';

export const groups: readonly Group[] = [
  {
    file: 'members/quorum.ts', reason: 'guarded',
    because: 'Every quorum has a follower in it, whose matchIndex is tried too.',
    guard: {file: 'harness/raft/members.ts', text: 'There are always at least two.'},
    survivors: {
      advanceCommitIndex: [
        ['lastIncludedIndex for lastIndex', ENDS],
        ['lastIncludedTerm for lastIndex', ENDS],
        ['lastTerm for lastIndex', ENDS],
      ],
    },
  },
  {
    file: 'members/quorum.ts', reason: 'no difference',
    because: 'It sets commitIndex to the value that it has.',
    survivors: {
      advanceCommitIndex: [
        ['<= to <', 'if (index <= state.commitIndex || state.log.termAt(index) !…'],
      ],
    },
  },
  {
    file: 'members/pre-vote.ts', reason: 'allowed',
    because: 'It says no for one more millisecond, and the lab leaves that instant open.',
    sentence: {
      file: 'skeleton/members/pre-vote.ts', text: 'has not heard a leader for electionTimeoutMs',
    },
    survivors: {
      'PreVote.handlePreVote': [
        ['< to <=', 'const hearsLeader = Date.now() - this.leaderHeardAtMs < set…'],
      ],
    },
  },
  {
    file: 'members/pre-vote.ts', reason: 'guarded',
    because: 'The election raises currentTerm, so no further answer of that trial counts.',
    guard: {file: 'reference/members/pre-vote.ts', text: 'results.nextTerm !== server.state'},
    survivors: {'PreVote.receivePreVoteResults': [['left out', 'this.supporters = undefined;']]},
  },
  {
    file: 'members/check-quorum.ts', reason: 'allowed',
    because: 'Answers of an earlier term pass only the first check, so it waits two timeouts.',
    sentence: {file: 'skeleton/members/check-quorum.ts', text: 'and for at most two.'},
    survivors: {'CheckQuorum.leadershipBegan': [['left out', 'this.answered.clear();']]},
  },
];
