/**
 * The rules of labs 8 to 10 and 13: global snapshots, Paxos, MapReduce and changes of members.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';

export const ELECTIVE_RULES = {
  'marker-comes-first': {
    title: 'A server sends tokens ahead of a snapshot\'s marker',
    harm: 'data',
  },
  'marker-of-a-known-snapshot': {
    title: 'A server sends a marker for a snapshot that has not reached it',
    harm: 'progress',
  },
  'no-token-is-lost': {
    title: 'A server ends up with the wrong number of tokens',
    harm: 'data', isDamage: true,
  },
  'one-marker-on-a-link': {
    title: 'A server sends the same marker twice on one link',
    harm: 'nothing',
  },
  'one-part-of-a-server': {
    title: 'A server finishes the same snapshot twice',
    harm: 'progress',
  },
  'part-has-its-tokens-at-the-cut': {
    title: 'A snapshot records the wrong number of tokens for a server',
    harm: 'data',
  },
  'part-has-what-was-under-way': {
    title: 'A snapshot records the wrong messages for a link',
    harm: 'data',
  },
  'part-of-a-known-snapshot': {
    title: 'A server finishes a snapshot that has not reached it',
    harm: 'data',
  },
  'part-waits-for-all-markers': {
    title: 'A server finishes a snapshot before all markers have arrived',
    harm: 'data',
  },
  'snapshot-comes-to-an-end': {
    title: 'A global snapshot never completes',
    harm: 'progress',
  },
  'acceptor-answers': {
    title: 'An acceptor gives the wrong answer to a Prepare or an Accept',
    harm: 'progress',
  },
  'asks-after-promises-of-a-majority': {
    title: 'A proposer asks for a value without promises from a majority',
    harm: 'data',
  },
  'asks-for-the-right-value': {
    title: 'A proposer sends the wrong Accept, sends it too early, or sends none',
    harm: 'progress',
  },
  'ballots-come-to-a-value': {
    title: 'A proposer learns no value although nobody competes with it',
    harm: 'progress',
  },
  'keeps-its-promise': {
    title: 'An acceptor takes part in a ballot that it promised to refuse',
    harm: 'data',
  },
  'learns-by-majority': {
    title: 'A proposer announces a value too early, or not at all',
    harm: 'data',
    cases: [{form: /^never$/, harm: 'progress', when: 'a chosen value is not announced'}],
  },
  'learns-no-value-too-early': {
    title: 'A server learns a value before any can be chosen',
    harm: 'data',
    cases: [
      {form: /^unprepared$/, harm: 'progress', when: 'a majority has accepted that value'},
    ],
  },
  'learns-what-is-chosen': {
    title: 'A server learns a value that is not chosen',
    harm: 'data',
  },
  'new-ballot-number': {
    title: 'A proposer uses the same ballot number twice',
    harm: 'data',
  },
  'one-value-in-a-ballot': {
    title: 'A proposer asks for two values in one ballot',
    harm: 'data',
  },
  'one-value-is-chosen': {
    title: 'A ballot asks for a different value after one was chosen',
    harm: 'data', isDamage: true,
  },
  'one-value-is-learned': {
    title: 'Two different values are learned',
    harm: 'data', isDamage: true,
  },
  'own-ballot-numbers': {
    title: 'A proposer uses a ballot number that is not its own',
    harm: 'data',
  },
  'same-value-is-learned': {
    title: 'The servers settle on the wrong value',
    harm: 'data', isDamage: true,
    cases: [
      {form: /^unprepared$/, harm: 'progress', when: 'no other value was chosen before'},
    ],
  },
  'starts-later-ballots': {
    title: 'A proposer starts a ballot that is not later than one it knows of',
    harm: 'progress',
  },
  'takes-over-accepted-values': {
    title: 'A proposer does not ask for the latest accepted value',
    harm: 'data',
  },
  'tells-what-it-accepted': {
    title: 'An acceptor misreports what it has accepted',
    harm: 'data',
  },
  'value-was-proposed': {
    title: 'A proposer asks for a value that nobody proposed',
    harm: 'data',
  },
  'each-split-counts-once': {
    title: 'A reduce task does not get each split\'s pairs once and in order',
    harm: 'data',
  },
  'job-comes-to-an-end': {
    title: 'A worker returns no result for its task',
    harm: 'progress',
  },
  'keys-are-spread': {
    title: 'A reduce task gets none of the keys',
    harm: 'nothing',
  },
  'no-task-done-twice': {
    title: 'The coordinator hands out a task that is already done',
    harm: 'nothing',
  },
  'nobody-is-idle': {
    title: 'The coordinator leaves a worker idle while a task waits',
    harm: 'progress',
  },
  'one-task-at-a-time': {
    title: 'The coordinator gives a task to a worker that is busy',
    harm: 'nothing',
  },
  'partition-is-a-number': {
    title: 'A worker assigns a key to a reduce task that does not exist',
    harm: 'data',
  },
  'reduce-after-all-maps': {
    title: 'The coordinator starts a reduce task before all map tasks are done',
    harm: 'data',
  },
  'result-of-one-program': {
    title: 'The job\'s result differs from that of a sequential program',
    harm: 'data', isDamage: true,
  },
  'time-to-answer': {
    title: 'The coordinator reassigns a task before its worker\'s time is up',
    harm: 'nothing',
  },
  'workers-agree-on-partitions': {
    title: 'Workers assign the same key to different reduce tasks',
    harm: 'data',
  },
  'changes-one-voter': {
    title: 'A leader adds or removes several voters in one entry',
    harm: 'data',
  },
  'one-change-at-a-time': {
    title: 'A leader changes the members before its last change is committed',
    harm: 'data',
  },
  'changes-after-own-commit': {
    title: 'A leader changes the members before it has committed in its term',
    harm: 'data',
  },
  'snapshot-has-its-configuration': {
    title: 'A snapshot holds other members than those at its last index',
    harm: 'data',
  },
} satisfies RuleRows;
