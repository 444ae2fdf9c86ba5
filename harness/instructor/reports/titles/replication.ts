/**
 * The titles of mistakes that break the rules of lab 3.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const REPLICATION_TITLES = {
  'accepts-from-the-beginning':
    'A follower refuses a request that starts at the beginning of the log',
  'accepts-what-matches': 'A follower refuses a request that matches its log',
  'adopts-later-terms': 'A server is in the wrong term after a message',
  'answers-in-its-term': 'A follower answers AppendEntries with the wrong term',
  'answers-its-leader': 'A follower does not answer its leader\'s AppendEntries',
  'confirms-what-the-request-named': 'A follower answers with the wrong matchIndex',
  'counts-successes-of-its-term':
    'The leader\'s matchIndex differs from what was confirmed in its term',
  'entries-leave-no-gap': 'The leader leaves a gap in the entries that it sends',
  'few-append-entries': 'The leader sends too many requests, entries or bytes to a follower',
  'follows-in-a-later-term': 'A candidate or leader does not step down when it must',
  'forgets-what-belongs-to-a-term': 'A server keeps state from a role that it no longer has',
  'hears-from-its-leader': 'A server mishandles its election timer when it gets AppendEntries',
  'hints-are-true': 'A follower refuses with the wrong conflictTerm or conflictIndex',
  'hints-only-with-a-refusal': 'A follower does not refuse a request that does not match its log',
  'holds-what-the-leader-sent': 'A follower holds the wrong entries after an AppendEntries',
  'keeps-what-it-acknowledged': 'A follower loses entries that it has acknowledged',
  'late-refusals-change-nothing':
    'The leader has the wrong nextIndex for a follower that has caught up',
  'match-index-by-successes': 'The leader has the wrong matchIndex after a follower\'s answer',
  'names-what-it-refuses': 'A follower\'s refusal names the wrong prevLogIndex',
  'new-leader-begins-with-a-guess': 'A new leader starts with the wrong nextIndex or matchIndex',
  'next-index-by-refusals': 'The leader has the wrong nextIndex after a follower\'s answer',
  'one-vote-for-each-term': 'A server has the wrong votedFor after a message',
  'own-network-carries-raft': 'The student\'s network fails when it carries Raft\'s messages',
  'refuses-an-earlier-leader': 'A follower accepts AppendEntries from an earlier term',
  'refuses-entries-without-a-match': 'A follower accepts entries that do not match its log',
  'refuses-heartbeats-without-a-match':
    'A follower accepts a heartbeat that does not match its log',
  'remembers-the-leader-of-its-term': 'A server has the wrong leaderId after a message',
  'sends-all-entries': 'The leader sends only some of the entries from nextIndex on',
  'sends-from-next-index-on':
    'The leader builds the wrong AppendEntries for a follower\'s nextIndex',
  'stays-what-it-is': 'A candidate or leader steps down for no reason',
};
