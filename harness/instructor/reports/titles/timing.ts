/**
 * The titles of mistakes that break the rules of lab 6.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const TIMING_TITLES = {
  'applies-by-majority-only': 'A server applies a command that no majority can have stored',
  'commands-follow-each-other': 'A command does not get the next index in the log',
  'election-timer-starts-afresh':
    'A server starts an election too early or too late after a message',
  'few-messages': 'The servers send too many messages, entries or bytes',
  'few-timers-ring': 'A server fires more and more timers as it runs',
  'heartbeats-at-once': 'A new leader does not send its first heartbeats at once',
  'heartbeats-in-time': 'The leader leaves a follower without a heartbeat for too long',
  'leader-allows-reads': 'A leader with a majority refuses a read, or steps down during it',
  'leader-is-never-silent': 'The leader stays silent until a follower starts an election',
  'leader-keeps-its-commands': 'An index holds a different command than the leader put there',
  'leader-stays': 'The leader keeps changing while the servers agree on commands',
  'nobody-stands-beside-a-leader': 'A server starts an election although it hears from the leader',
  'only-leaders-allow-reads': 'A server allows a read although it is not the leader',
  'process-lives-long': 'The process stops answering during a long run',
  'quick-commands': 'The leader takes too long to commit commands',
  'reads-add-no-entries': 'The leader adds entries to its log for reads',
  'reads-are-answered': 'A server does not allow or refuse a read in time',
  'reads-are-forgotten': 'The leader keeps answered reads in memory',
  'reads-wait-side-by-side': 'The leader leaves a read unanswered when several are waiting',
  'timeouts-are-drawn-anew': 'A server waits about the same time before every election',
  'timeouts-are-spread': 'The election timeouts bunch up in a small part of their range',
  'timeouts-in-range': 'A server that hears nothing starts an election too early or too late',
};
