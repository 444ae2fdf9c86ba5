/**
 * The rules that the tests of labs 3 to 5 check.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';
import {FOLLOWER, PROGRESS_WRITERS, TERM_OBSERVERS, VOTE_COUNTERS} from './shared';

export const HANDLER_RULES = {
  'accepts-from-the-beginning': {harm: 'progress', functions: FOLLOWER},
  'accepts-what-matches': {harm: 'progress', functions: FOLLOWER},
  'adopts-later-terms': {harm: 'progress', functions: TERM_OBSERVERS},
  'answers-in-its-term': {harm: 'nothing', functions: FOLLOWER},
  'answers-its-leader': {harm: 'progress', functions: FOLLOWER},
  'confirms-what-the-request-named': {
    harm: 'data', functions: FOLLOWER,
    cases: [{form: /^too low$/, harm: 'progress', when: 'the follower confirms too little'}],
  },
  'counts-successes-of-its-term': {harm: 'progress', functions: ['commit.advanceCommitIndex']},
  'entries-leave-no-gap': {harm: 'data', functions: FOLLOWER},
  'few-append-entries': {harm: 'nothing'},
  'follows-in-a-later-term': {harm: 'progress', functions: TERM_OBSERVERS},
  'forgets-what-belongs-to-a-term': {
    harm: 'nothing',
    functions: ['terms.becomeFollower', 'replication.receiveAppendEntriesResults'],
  },
  'hears-from-its-leader': {harm: 'progress', functions: FOLLOWER},
  'hints-are-true': {harm: 'progress', functions: FOLLOWER},
  'hints-only-with-a-refusal': {harm: 'nothing', functions: FOLLOWER},
  'holds-what-the-leader-sent': {harm: 'data', functions: FOLLOWER},
  'keeps-what-it-acknowledged': {harm: 'data', functions: FOLLOWER},
  'late-refusals-change-nothing': {
    harm: 'nothing', functions: ['replication.receiveAppendEntriesResults'],
  },
  'match-index-by-successes': {harm: 'progress', functions: PROGRESS_WRITERS},
  'names-what-it-refuses': {harm: 'progress', functions: FOLLOWER},
  'new-leader-begins-with-a-guess': {harm: 'nothing', functions: ['replication.initializeLeader']},
  'next-index-by-refusals': {harm: 'progress', functions: PROGRESS_WRITERS},
  'one-vote-for-each-term': {
    harm: 'progress', functions: ['terms.becomeFollower'],
    cases: [
      {form: /votedFor S .* null$/, harm: 'data', when: 'a vote is forgotten within its term'},
    ],
  },
  'own-network-carries-raft': {
    harm: 'data',
    cases: [{form: /^threw /, harm: 'progress', when: 'the network throws an error'}],
  },
  'refuses-an-earlier-leader': {harm: 'data', functions: FOLLOWER},
  'refuses-entries-without-a-match': {harm: 'data', functions: FOLLOWER},
  'refuses-heartbeats-without-a-match': {harm: 'data', functions: FOLLOWER},
  'remembers-the-leader-of-its-term': {
    harm: 'nothing',
    functions: ['terms.becomeFollower', 'replication.handleAppendEntries'],
  },
  'sends-all-entries': {harm: 'nothing'},
  'sends-from-next-index-on': {harm: 'progress', functions: PROGRESS_WRITERS},
  'stays-what-it-is': {harm: 'progress', functions: TERM_OBSERVERS},
  'applies-all-that-is-committed': {
    harm: 'progress', causes: ['entry'], functions: ['commit.takeCommitted'],
  },
  'follower-learns-what-is-committed': {
    harm: 'progress', functions: ['commit.learnCommitIndex'],
    cases: [{form: /^too far$/, harm: 'data', when: 'the follower commits too much'}],
  },
  'leader-commits-in-time': {
    harm: 'progress', causes: ['entry'], functions: ['commit.advanceCommitIndex'],
  },
  'possible-winner': {harm: 'progress'},
  'asks-only-for-missing-votes': {harm: 'nothing'},
  'counts-votes': {harm: 'progress', functions: VOTE_COUNTERS},
  'keeps-its-vote-for-itself': {harm: 'data', functions: ['election.becomeCandidate']},
  'resets-its-election-timer': {harm: 'progress', functions: ['election.handleRequestVote']},
  'resets-its-timer-when-it-stands': {harm: 'progress', functions: ['election.becomeCandidate']},
  'sends-as-an-elected-leader': {harm: 'data'},
  'some-leader-stays': {harm: 'progress'},
  'voter-answers-by-the-rules': {
    harm: 'progress', functions: ['election.handleRequestVote'],
    cases: [
      {form: /^voted for$/, harm: 'data', when: 'a vote is given that must be refused'},
      {form: /^repeated /, harm: 'nothing', when: 'a true vote of a later term is repeated'},
    ],
  },
} satisfies RuleRows;
