/**
 * Direct tests of a leader's timers.
 *
 * Paper: §5.2.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase} from '../../../harness/guests/direct/direct-test';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import {
  INTERVAL_MS, SETTINGS, SLACK_MS, expectAtMost, expectElectionTimeout, expectHeartbeats, leadAgain,
  requestsTo, requestsWithEntry, startLeader, startServer,
} from './running';

const BEGAN = 'timing.leadershipBegan';
const ENDED = 'timing.leadershipEnded';
const INTERVALS = 12;

/** Checks the requests of the next intervals: no long gap, and not too many. */
async function expectSteadyHeartbeats(run: CaseRun, leader: RunningServer): Promise<void> {
  const fromMs = leader.nowMs;
  await run.wait(INTERVALS * INTERVAL_MS);
  expectHeartbeats(run, leader, fromMs);
  for (const follower of leader.server.others) {
    const count = requestsTo(leader, follower, fromMs).length;
    const name = `the number of requests to ${follower} in ${INTERVALS} intervals`;
    expectAtMost(run, name, {count, max: 1.5 * INTERVALS});
  }
}

export const tests = [
  directCase({
    step: 3, name: 'direct-tells-at-once', calls: BEGAN,
    title: 'leadershipBegan sends AppendEntries to every other server at once',
    why: 'The other election timers are still running. setInterval calls its function for the ' +
      'first time only after one interval.',
  }, async run => {
    const leader = startServer(run, {self: 'S2', servers: 4});
    leader.winElection();
    await run.wait(SLACK_MS + 1);
    const receivers = leader.server.servers.filter(name => requestsTo(leader, name).length > 0);
    run.expect('the list of receivers', receivers, leader.server.others);
  }),

  directCase({
    step: 3, name: 'direct-heartbeats', calls: BEGAN,
    title: 'leadershipBegan starts one heartbeat per interval, also to a follower that is silent',
    why: 'A follower that hears nothing starts an election. The interval is ' +
      'server.settings.heartbeatIntervalMs, and it is not the same in every test.',
  }, async run => {
    const leader = await startLeader(run);
    leader.letAnswer(['S2'], 'nothing');
    await expectSteadyHeartbeats(run, leader);
  }),

  directCase({
    step: 3, name: 'direct-heartbeats-carry', calls: BEGAN,
    title: 'leadershipBegan starts heartbeats that bring a follower the entries that it lacks',
    why: 'server.sendAppendEntries sends those entries. server.sendHeartbeat never does.',
  }, async run => {
    const leader = await startLeader(run, {lastIndexByFollower: {S2: 1}});
    await run.wait(3 * INTERVAL_MS);
    if (requestsWithEntry(leader, 'S2', '2/1').length > 0) return;
    run.failInWords({name: 'the entry at index 2', actual: 'not sent', expected: 'sent to S2'});
  }),

  directCase({
    step: 3, name: 'direct-timer-after-leading', calls: ENDED,
    title: 'leadershipEnded starts a new election timer',
    why: 'A leader has no election timer, and stepping down does not start one. This server may ' +
      'be the only one that can win the next election.',
  }, async run => {
    const leader = await startLeader(run);
    await run.wait(2 * SETTINGS.electionTimeoutMs);
    leader.stepDown();
    await expectElectionTimeout(run, leader);
  }),

  directCase({
    step: 3, name: 'direct-leads-again', calls: ENDED, alsoCalls: [BEGAN],
    title: 'leadershipEnded stops the heartbeats, and the next leadershipBegan starts them again',
    why: 'A server that leads again has the same Timing object. A heartbeat timer that is left ' +
      'from an earlier term doubles its messages.',
  }, async run => {
    const leader = await startLeader(run);
    await leadAgain(run, leader);
    await run.wait(SLACK_MS + 1);
    await expectSteadyHeartbeats(run, leader);
  }),
];
