/**
 * Direct tests of a leader's timers.
 *
 * Paper: §5.2.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase} from '../../../harness/guests/direct/direct-test';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import {
  INTERVAL_MS, SETTINGS, SLACK_MS, expectAtMost, expectElectionTimeout, expectHeartbeats,
  expectSent, leadAgain, noteSetting, requestsTo, startLeader, startServer, stepDown,
} from './running';

const BEGAN = 'timing.leadershipBegan';
const ENDED = 'timing.leadershipEnded';
const INTERVALS = 12;

/** Checks the requests of the next intervals: no long gap, and not too many. */
async function expectSteadyHeartbeats(
  run: CaseRun, leader: RunningServer, why: string,
): Promise<void> {
  const fromMs = leader.nowMs;
  const name = (to: string): string => `the number of requests to ${to} in ${INTERVALS} intervals`;
  const max = 1.5 * INTERVALS;
  noteSetting(run, 'heartbeatIntervalMs');
  await leader.waitWithin(INTERVALS * INTERVAL_MS, {name, max, why});
  expectHeartbeats(run, leader, fromMs);
  for (const follower of leader.server.others) {
    const count = requestsTo(leader, follower, fromMs).length;
    expectAtMost(run, name(follower), {count, max, why});
  }
}

export const tests = [
  directCase({
    step: 3, name: 'direct-tells-at-once', calls: BEGAN,
    title: 'leadershipBegan sends AppendEntries to every other server at once',
  }, async run => {
    const leader = startServer(run, {self: 'S2', servers: 4});
    leader.winElection();
    await run.wait(SLACK_MS + 1);
    const receivers = leader.server.servers.filter(name => requestsTo(leader, name).length > 0);
    run.expect('the list of receivers', receivers, leader.server.others,
      receivers.includes(leader.server.self) ? 'server.servers includes the leader itself.'
        : 'The other election timers are still running. setInterval calls its function for the ' +
          'first time only after one interval.');
  }),

  directCase({
    step: 3, name: 'direct-heartbeats', calls: BEGAN,
    title: 'leadershipBegan starts one heartbeat per interval, also to a follower that is silent',
  }, async run => {
    const leader = await startLeader(run);
    leader.letAnswer(['S2'], 'nothing');
    await expectSteadyHeartbeats(run, leader,
      'One request per heartbeatIntervalMs is enough. More only load the network.');
  }),

  directCase({
    step: 3, name: 'direct-heartbeats-carry', calls: BEGAN,
    title: 'leadershipBegan starts heartbeats that bring a follower the entries that it lacks',
  }, async run => {
    const leader = await startLeader(run, {lastIndexByFollower: {S2: 1}});
    noteSetting(run, 'heartbeatIntervalMs');
    await run.wait(3 * INTERVAL_MS);
    expectSent(run, leader, {
      command: '2/1', to: 'S2',
      why: 'S2 lacks this entry, at index 2. server.sendAppendEntries sends what a follower ' +
        'lacks. server.sendHeartbeat never does.',
    });
  }),

  directCase({
    step: 3, name: 'direct-timer-after-leading', calls: ENDED,
    title: 'leadershipEnded starts a new election timer',
  }, async run => {
    const leader = await startLeader(run);
    await run.wait(2 * SETTINGS.electionTimeoutMs);
    stepDown(run, leader);
    await expectElectionTimeout(run, leader, 'A leader has no election timer, and stepping down ' +
      'does not start one. This server may be the only one that can win the next election.');
  }),

  directCase({
    step: 3, name: 'direct-leads-again', calls: ENDED, alsoCalls: [BEGAN],
    title: 'leadershipEnded stops the heartbeats, and the next leadershipBegan starts them again',
  }, async run => {
    const leader = await startLeader(run);
    await leadAgain(run, leader);
    await run.wait(SLACK_MS + 1);
    await expectSteadyHeartbeats(run, leader, 'One request per interval is enough. A server ' +
      'that leads again has the same Timing object, so a timer of its earlier term may still run.');
  }),
];
