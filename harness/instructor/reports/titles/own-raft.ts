/**
 * The titles of mistakes that break the rules of lab 12.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const OWN_RAFT_TITLES = {
  'all-apply-the-same': 'The servers do not all apply the same command at an index',
  'applied-indexes-rise': 'A server applies an index twice or out of order',
  'applies-nothing-of-a-later-term':
    'A server applies a command from a term that it has not entered',
  'applies-what-a-majority-synced': 'A server applies a command before a majority has it on disk',
  'applies-what-reached-a-majority': 'A server applies a command that has not reached a majority',
  'applies-where-it-was-promised':
    'A server applies a command at an index that start did not return',
  'beaten-candidate-follows': 'A candidate does not become a follower when it hears the winner',
  'deserved-votes-elect': 'A candidate does not win although it is entitled to enough votes',
  'former-leader-times-out': 'A leader that has stepped down never starts an election again',
  'former-leader-waits': 'A leader that has stepped down starts an election at once',
  'heard-leader-stays': 'A leader is challenged or replaced although everybody can hear it',
  'keeps-the-contract-of-lab-12': 'A server returns or reports a value that the contract forbids',
  'leader-gives-out-new-indexes': 'The leader gives a new command an index that is already taken',
  'leader-has-a-majority-in-its-term': 'A server leads a term that no majority has entered',
  'leader-has-what-was-applied': 'The leader puts a new command at an index that is committed',
  'leader-sends-to-everybody': 'The leader sends a follower nothing for too long',
  'meets-the-target': 'The servers miss a target for speed or cost',
  'old-elections-end': 'Servers that hear from nobody send too many messages',
  'old-leaders-unseat-nobody': 'The leader steps down for a request from an earlier term',
  'only-a-leader-starts': 'A server takes a command although it is not the leader',
  'random-timeouts-in-range': 'A server\'s election timeouts are out of range or too much alike',
  'reported-term-only-grows': 'A server goes back to an earlier term',
  'restores-nothing-older': 'A server restores a snapshot older than what it has applied',
  'restores-what-was-handed-over':
    'A server restores a snapshot that no service took at that index',
  'snapshot-frees-the-disk': 'A server\'s disk stays too full after a snapshot',
  'takes-up-a-later-term': 'A server stays in its term after it hears of a later one',
  'term-survives-a-crash': 'A server restarts in an earlier term than one it has answered in',
  'waits-a-whole-timeout': 'A server starts an election before its timeout has passed',
};
