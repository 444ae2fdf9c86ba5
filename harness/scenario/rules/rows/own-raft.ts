/**
 * The rules of lab 12.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';

export const OWN_RAFT_RULES = {
  'all-apply-the-same': {
    title: 'The servers do not all apply the same command at an index',
    harm: 'data', isDamage: true,
  },
  'applied-indexes-rise': {
    title: 'A server applies an index twice or out of order',
    harm: 'data',
  },
  'applies-nothing-of-a-later-term': {
    title: 'A server applies a command from a term that it has not entered',
    harm: 'data',
  },
  'applies-what-a-majority-synced': {
    title: 'A server applies a command before a majority has it on disk',
    harm: 'data',
  },
  'applies-what-reached-a-majority': {
    title: 'A server applies a command that has not reached a majority',
    harm: 'data',
  },
  'applies-where-it-was-promised': {
    title: 'A server applies a command at an index that start did not return',
    harm: 'data',
  },
  'beaten-candidate-follows': {
    title: 'A candidate does not become a follower when it hears the winner',
    harm: 'nothing',
  },
  'deserved-votes-elect': {
    title: 'A candidate does not win although it is entitled to enough votes',
    harm: 'nothing',
  },
  'former-leader-times-out': {
    title: 'A leader that has stepped down never starts an election again',
    harm: 'nothing',
  },
  'former-leader-waits': {
    title: 'A leader that has stepped down starts an election at once',
    harm: 'nothing',
  },
  'heard-leader-stays': {
    title: 'A leader is challenged or replaced although everybody can hear it',
    harm: 'progress',
  },
  'keeps-the-contract-of-lab-12': {
    title: 'A server returns or reports a value that the contract forbids',
    harm: 'progress',
  },
  'leader-gives-out-new-indexes': {
    title: 'The leader gives a new command an index that is already taken',
    harm: 'data',
  },
  'leader-has-a-majority-in-its-term': {
    title: 'A server leads a term that no majority has entered',
    harm: 'data',
  },
  'leader-has-what-was-applied': {
    title: 'The leader puts a new command at an index that is committed',
    harm: 'data', isDamage: true,
  },
  'leader-sends-to-everybody': {
    title: 'The leader sends a follower nothing for too long',
    harm: 'nothing',
  },
  'meets-the-target': {
    title: 'The servers miss a target for speed or cost',
    harm: 'nothing',
  },
  'old-elections-end': {
    title: 'Servers that hear from nobody send too many messages',
    harm: 'progress',
  },
  'old-leaders-unseat-nobody': {
    title: 'The leader steps down for a request from an earlier term',
    harm: 'nothing',
  },
  'only-a-leader-starts': {
    title: 'A server takes a command although it is not the leader',
    harm: 'data',
  },
  'program-repeats': {
    title: 'The program answers the same inputs differently in a second run',
    harm: 'progress',
  },
  'program-speaks-the-protocol': {
    title: 'The program does not answer as the kit\'s protocol requires',
    harm: 'progress',
  },
  'random-timeouts-in-range': {
    title: 'A server\'s election timeouts are out of range or too much alike',
    harm: 'nothing',
  },
  'reported-term-only-grows': {
    title: 'A server goes back to an earlier term',
    harm: 'data',
  },
  'restores-nothing-older': {
    title: 'A server restores a snapshot older than what it has applied',
    harm: 'data',
  },
  'restores-what-was-handed-over': {
    title: 'A server restores a snapshot that no service took at that index',
    harm: 'data',
  },
  'snapshot-frees-the-disk': {
    title: 'A server\'s disk stays too full after a snapshot',
    harm: 'progress',
  },
  'takes-up-a-later-term': {
    title: 'A server stays in its term after it hears of a later one',
    harm: 'nothing',
  },
  'term-survives-a-crash': {
    title: 'A server restarts in an earlier term than one it has answered in',
    harm: 'data',
  },
  'waits-a-whole-timeout': {
    title: 'A server starts an election before its timeout has passed',
    harm: 'nothing',
  },
} satisfies RuleRows;
