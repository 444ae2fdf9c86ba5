/**
 * Direct tests of the election timer.
 *
 * Paper: §5.2.
 */
import type {TimingRules} from '#raft';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {
  SETTINGS, SLACK_MS, electionTimes, expectAtMost, expectElectionTimeout, explainTimeout,
  gapsBetween, noteElectionTimeout, noteSetting, startServer,
} from './running';

const RESETS = 'timing.electionTimerReset';
const SHORT_SETTINGS = {heartbeatIntervalMs: 30, electionTimeoutMs: 200, rpcTimeoutMs: 90};
const TIMEOUT_MS = SETTINGS.electionTimeoutMs;

export const tests = [
  directCase({
    step: 2, name: 'first-electiontimerreset', calls: 'timing.electionTimerReset', isFirst: true,
    title: 'electionTimerReset sets a timer that starts an election',
  }, async run => {
    let elections = 0;
    const server = run.server({currentTerm: 2}, {
      resetElectionTimer: () => timing.electionTimerReset(),
      startElection: () => elections++,
    });
    const {Timing} = run.load<{Timing: new (server: object) => TimingRules}>('timing');
    const timing: TimingRules = new Timing(server);
    try {
      timing.start();
    } catch (error) {
      if ((error as Error).name !== 'NotWritten') throw error;
    }
    run.call(timing, 'electionTimerReset');
    noteElectionTimeout(run, server.settings.electionTimeoutMs);
    await run.wait(3 * server.settings.electionTimeoutMs);
    if (elections > 0) return;
    run.failInWords({
      name: 'server.startElection', actual: 'not called', expected: 'called',
      why: 'A server that hears from no leader must start an election.',
    });
  }),

  directTest({
    step: 2, name: 'direct-start', calls: 'timing.start', alsoCalls: [RESETS],
    title: 'start sets an election timer that runs out after T to 2T',
  }, [SETTINGS, SHORT_SETTINGS], (run, settings) =>
    expectElectionTimeout(run, startServer(run, {settings}),
      'A server that has just started may never hear from a leader. It must then stand by 2T.')),

  directCase({
    step: 2, name: 'direct-restarts-timer', calls: RESETS,
    title: 'electionTimerReset stops the old timer, and waits for T to 2T again',
  }, async run => {
    const follower = startServer(run);
    const expectNoElection = (): void =>
      run.expect('the number of elections', electionTimes(follower, -Infinity).length, 0);
    await run.setUp('a follower whose timer has run for less than T', async () => {
      noteElectionTimeout(run);
      await run.wait(TIMEOUT_MS - 1);
      expectNoElection();
    });
    for (let resets = 0; resets < 5; resets++) {
      run.act('electionTimerReset()', () => follower.server.resetElectionTimer());
      noteElectionTimeout(run);
      await run.wait(TIMEOUT_MS - 1);
      run.because('Each message from the leader resets the timer. If an old timer can still run ' +
        'out, or the new one is below T, the server unseats a working leader.', expectNoElection);
    }
    run.act('electionTimerReset()', () => follower.server.resetElectionTimer());
    await expectElectionTimeout(run, follower);
  }),

  directCase({
    step: 2, name: 'direct-new-timeouts', calls: RESETS,
    title: 'electionTimerReset picks a new random timeout from T to 2T each time',
  }, async run => {
    const candidate = startServer(run);
    run.given('nobody answers, so each election resets the timer');
    const fromMs = candidate.nowMs;
    noteElectionTimeout(run);
    await run.wait(24 * TIMEOUT_MS);
    const times = [fromMs, ...electionTimes(candidate, fromMs)];
    run.setUp('a first election', () => {
      if (times.length > 1) return;
      run.failInWords({name: 'the election', actual: 'not started', expected: 'started'});
    });
    const timeouts = gapsBetween(times).map(Math.floor);
    const longestMs = Math.max(...timeouts, candidate.nowMs - times.at(-1)!);
    const shortestMs = Math.min(...timeouts);
    const expected = `from ${TIMEOUT_MS} to ${2 * TIMEOUT_MS} ms`;
    if (shortestMs < TIMEOUT_MS) {
      const why = explainTimeout(shortestMs, TIMEOUT_MS);
      run.failInWords({name: 'the shortest timeout', actual: `${shortestMs} ms`, expected, why});
    }
    if (longestMs > 2 * TIMEOUT_MS + SLACK_MS) {
      const why = explainTimeout(longestMs, TIMEOUT_MS);
      run.failInWords({name: 'the longest timeout', actual: `${longestMs} ms`, expected, why});
    }
    const laterTimeouts = timeouts.slice(1);
    if (Math.max(...laterTimeouts) - Math.min(...laterTimeouts) >= TIMEOUT_MS / 8) return;
    run.failInWords({
      name: 'the timeout', actual: `about ${laterTimeouts[0]} ms each time`,
      expected: `random, ${expected}`,
      why: 'Two servers with the same timeout start their elections together and split the ' +
        'votes, again and again.',
    });
  }),

  directCase({
    step: 2, name: 'direct-asks-again', calls: RESETS,
    title: 'electionTimerReset lets a candidate ask a server again only after rpcTimeoutMs',
  }, async run => {
    const candidate = startServer(run);
    run.given('nobody answers');
    noteElectionTimeout(run);
    noteSetting(run, 'rpcTimeoutMs');
    const waitMs = 10 * TIMEOUT_MS;
    // A voter gets one request per election, and one per rpcTimeoutMs. An early one does no harm.
    const max = waitMs / TIMEOUT_MS + waitMs / SETTINGS.rpcTimeoutMs;
    const name = (voter: string): string => `the number of requests to ${voter}`;
    const why = 'Until rpcTimeoutMs is over, the answer may still be on its way. A candidate ' +
      'need not ask again at all.';
    await candidate.waitWithin(waitMs, {name, max, why});
    for (const voter of candidate.server.others) {
      const count = candidate.sent.filter(({to}) => to === voter).length;
      expectAtMost(run, name(voter), {count, max, why});
    }
  }),
];
