/**
 * The rules that the tests of labs 3 to 5 check.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';
import {FOLLOWER, PROGRESS_WRITERS, TERM_OBSERVERS, VOTE_COUNTERS} from './shared';

export const HANDLER_RULES = {
  'accepts-from-the-beginning': {
    title: 'A follower refuses a request that starts at the beginning of the log',
    harm: 'progress', functions: FOLLOWER,
  },
  'accepts-what-matches': {
    title: 'A follower refuses a request that matches its log',
    harm: 'progress', functions: FOLLOWER,
  },
  'adopts-later-terms': {
    title: 'A server is in the wrong term after a message',
    harm: 'progress', functions: TERM_OBSERVERS,
  },
  'answers-in-its-term': {
    title: 'A follower answers AppendEntries with the wrong term',
    harm: 'nothing', functions: FOLLOWER,
  },
  'answers-its-leader': {
    title: 'A follower does not answer its leader\'s AppendEntries',
    harm: 'progress', functions: FOLLOWER,
  },
  'confirms-what-the-request-named': {
    title: 'A follower answers with the wrong matchIndex',
    harm: 'data', functions: FOLLOWER,
    cases: [{form: /^too low$/, harm: 'progress', when: 'the follower confirms too little'}],
  },
  'counts-successes-of-its-term': {
    title: 'The leader\'s matchIndex differs from what was confirmed in its term',
    harm: 'progress', functions: ['commit.advanceCommitIndex'],
  },
  'entries-leave-no-gap': {
    title: 'The leader leaves a gap in the entries that it sends',
    harm: 'data', functions: FOLLOWER,
  },
  'few-append-entries': {
    title: 'The leader sends too many requests, entries or bytes to a follower',
    harm: 'nothing', reports: 'limit',
  },
  'follows-in-a-later-term': {
    title: 'A candidate or leader does not step down when it must',
    harm: 'progress', functions: TERM_OBSERVERS,
  },
  'forgets-what-belongs-to-a-term': {
    title: 'A server keeps state from a role that it no longer has',
    harm: 'nothing',
    functions: ['terms.becomeFollower', 'replication.receiveAppendEntriesResults'],
  },
  'hears-from-its-leader': {
    title: 'A server mishandles its election timer when it gets AppendEntries',
    harm: 'progress', functions: FOLLOWER,
  },
  'hints-are-true': {
    title: 'A follower refuses with the wrong conflictTerm or conflictIndex',
    harm: 'progress', functions: FOLLOWER,
  },
  'hints-only-with-a-refusal': {
    title: 'A follower does not refuse a request that does not match its log',
    harm: 'nothing', functions: FOLLOWER,
  },
  'holds-what-the-leader-sent': {
    title: 'A follower holds the wrong entries after an AppendEntries',
    harm: 'data', functions: FOLLOWER,
  },
  'keeps-what-it-acknowledged': {
    title: 'A follower loses entries that it has acknowledged',
    harm: 'data', functions: FOLLOWER,
  },
  'late-refusals-change-nothing': {
    title: 'The leader has the wrong nextIndex for a follower that has caught up',
    harm: 'nothing', functions: ['replication.receiveAppendEntriesResults'],
  },
  'match-index-by-successes': {
    title: 'The leader has the wrong matchIndex after a follower\'s answer',
    harm: 'progress', functions: PROGRESS_WRITERS,
  },
  'names-what-it-refuses': {
    title: 'A follower\'s refusal names the wrong prevLogIndex',
    harm: 'progress', functions: FOLLOWER,
  },
  'new-leader-begins-with-a-guess': {
    title: 'A new leader starts with the wrong nextIndex or matchIndex',
    harm: 'nothing', functions: ['replication.initializeLeader'],
  },
  'next-index-by-refusals': {
    title: 'The leader has the wrong nextIndex after a follower\'s answer',
    harm: 'progress', functions: PROGRESS_WRITERS,
  },
  'one-vote-for-each-term': {
    title: 'A server has the wrong votedFor after a message',
    harm: 'progress', functions: ['terms.becomeFollower'],
    cases: [
      {form: /votedFor S .* null$/, harm: 'data', when: 'a vote is forgotten within its term'},
    ],
  },
  'own-network-carries-raft': {
    title: 'The student\'s network fails when it carries Raft\'s messages',
    harm: 'data',
    cases: [
      {form: /^threw /, harm: 'progress', when: 'the network throws an error'},
      {form: /^never rests$/, harm: 'progress', when: 'the messages never end'},
    ],
  },
  'refuses-an-earlier-leader': {
    title: 'A follower accepts AppendEntries from an earlier term',
    harm: 'data', functions: FOLLOWER,
  },
  'refuses-entries-without-a-match': {
    title: 'A follower accepts entries that do not match its log',
    harm: 'data', functions: FOLLOWER,
  },
  'refuses-heartbeats-without-a-match': {
    title: 'A follower accepts a heartbeat that does not match its log',
    harm: 'data', functions: FOLLOWER,
  },
  'remembers-the-leader-of-its-term': {
    title: 'A server has the wrong leaderId after a message',
    harm: 'nothing',
    functions: ['terms.becomeFollower', 'replication.handleAppendEntries'],
  },
  'sends-all-entries': {
    title: 'The leader sends only some of the entries from nextIndex on',
    harm: 'nothing',
  },
  'sends-from-next-index-on': {
    title: 'The leader builds the wrong AppendEntries for a follower\'s nextIndex',
    harm: 'progress', functions: PROGRESS_WRITERS,
  },
  'stays-what-it-is': {
    title: 'A candidate or leader steps down for no reason',
    harm: 'progress', functions: TERM_OBSERVERS,
  },
  'applies-all-that-is-committed': {
    title: 'A server does not apply exactly the committed entries',
    harm: 'progress', causes: ['entry'], functions: ['commit.takeCommitted'],
  },
  'follower-learns-what-is-committed': {
    title: 'A follower commits too much or too little',
    harm: 'progress', functions: ['commit.learnCommitIndex'],
    cases: [{form: /^too far$/, harm: 'data', when: 'the follower commits too much'}],
  },
  'leader-commits-in-time': {
    title: 'The leader\'s commitIndex does not match what a majority stores',
    harm: 'progress', causes: ['entry'], functions: ['commit.advanceCommitIndex'],
  },
  'possible-winner': {
    title: 'A server\'s log is not up to date enough to win when it should be',
    harm: 'progress',
  },
  'asks-only-for-missing-votes': {
    title: 'A candidate does not ask again for a vote that it still lacks',
    harm: 'nothing',
  },
  'counts-votes': {
    title: 'A candidate ends up in the wrong role for the votes it got',
    harm: 'progress', functions: VOTE_COUNTERS,
  },
  'keeps-its-vote-for-itself': {
    title: 'A server votes for a rival after it has voted for itself',
    harm: 'data', functions: ['election.becomeCandidate'],
  },
  'resets-its-election-timer': {
    title: 'A server resets its election timer wrongly, or fails to reset it',
    harm: 'progress', functions: ['election.handleRequestVote'],
  },
  'resets-its-timer-when-it-stands': {
    title: 'A candidate does not reset its timer when it starts an election',
    harm: 'progress', functions: ['election.becomeCandidate'],
  },
  'sends-as-an-elected-leader': {
    title: 'A server acts as leader with votes from only a minority',
    harm: 'data',
  },
  'some-leader-stays': {
    title: 'The servers hold election after election without a stable leader',
    harm: 'progress',
  },
  'voter-answers-by-the-rules': {
    title: 'A server gives the wrong answer to a request for its vote',
    harm: 'progress', functions: ['election.handleRequestVote'],
    cases: [
      {form: /^voted for$/, harm: 'data', when: 'a vote is given that must be refused'},
      {form: /^repeated /, harm: 'nothing', when: 'a true vote of a later term is repeated'},
    ],
  },
} satisfies RuleRows;
