/**
 * Direct tests of step 6. Each call is repeated, because retryAfterMs may use random numbers.
 *
 * Read next: ../05-progress.spec.ts.
 */
import type * as Paxos from '#solution/paxos/paxos';
import {
  anyValueThat, between, directCase, directTest,
} from '../../../harness/guests/direct/direct-test';

const RETRY_AFTER = 'paxos/paxos.retryAfterMs';
const REPEATS = 20;
const SLOWEST_ACCEPT_MS = 2_000;

export const tests = [
  directTest({
    step: 6, name: 'direct-delay-range', calls: RETRY_AFTER,
    title: 'retryAfterMs returns from 1 to 60,000 ms, however many attempts have failed',
    why: {
      result: 'A ballot needs some time. But a server that was cut off for an hour must still ' +
        'try again within a minute.',
    },
  }, [1, 2, 5, 10, 20, 100, 2_000], (run, attempt) => {
    const paxos = run.load<typeof Paxos>('paxos/paxos');
    for (let repeat = 0; repeat < REPEATS; repeat++) {
      run.expect('result', run.call(paxos, 'retryAfterMs', attempt), between(1, 60_000));
    }
  }),

  directCase({
    step: 6, name: 'direct-first-delay', calls: RETRY_AFTER,
    title: 'retryAfterMs gives the first ballot less than a second',
    why: {
      result: 'If the messages of the first ballot are lost, the second ballot must still end ' +
        'within a second.',
    },
  }, run => {
    const paxos = run.load<typeof Paxos>('paxos/paxos');
    for (let repeat = 0; repeat < REPEATS; repeat++) {
      run.expect('result', run.call(paxos, 'retryAfterMs', 1), between(1, 1_000));
    }
  }),

  directCase({
    step: 6, name: 'direct-long-enough', calls: RETRY_AFTER,
    title: 'retryAfterMs gives some later ballot more than two seconds',
    why: {
      'the longest delay': 'An Accept may take two seconds to arrive. A ballot with less time ' +
        'can never succeed.',
    },
  }, run => {
    const paxos = run.load<typeof Paxos>('paxos/paxos');
    const delaysMs = run.act('retryAfterMs(attempt) for the attempts 1 to 200', () =>
      Array.from({length: 200}, (_, n) => paxos.retryAfterMs(n + 1)));
    run.expect('the longest delay', Math.max(...delaysMs), anyValueThat(
      `more than ${SLOWEST_ACCEPT_MS}`, delayMs => Number(delayMs) > SLOWEST_ACCEPT_MS));
  }),
];
