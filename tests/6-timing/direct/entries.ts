/**
 * Direct tests of when a leader sends entries. They count how often an entry is sent, so a leader
 * may also send new entries to a busy follower, as long as it repeats none.
 *
 * Paper: §5.3.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import {
  ENTRIES_SLACK_MS, INTERVAL_MS, SETTINGS, expectAtMost, expectHeartbeats, expectSentOnce,
  gapsBetween, requestsTo, requestsWithEntry, startLeader, startServer,
} from './running';

const APPENDED = 'timing.entriesAppended';
const BEGAN = 'timing.leadershipBegan';
const RECEIVED = 'timing.resultsReceived';

/** The time may be counted from the heartbeat before the entries. */
const RESEND_MS_MIN = SETTINGS.rpcTimeoutMs - INTERVAL_MS;
const RESEND_MS_MAX = SETTINGS.rpcTimeoutMs + 2 * INTERVAL_MS;

async function append(run: CaseRun, leader: RunningServer, command: string): Promise<void> {
  leader.append(command);
  await run.wait(ENTRIES_SLACK_MS);
}

/** Starts a leader that has sent the entry 'x' to this follower, and has no answer to it. */
async function startWithBusy(run: CaseRun, follower: string): Promise<RunningServer> {
  const leader = await startLeader(run);
  leader.letAnswer([follower], 'nothing');
  await append(run, leader, 'x');
  return leader;
}

/** Lets S2 answer the first request that carried 'x'. A leader that sent none fails elsewhere. */
async function answerEntry(run: CaseRun, leader: RunningServer, verb: string): Promise<void> {
  const [request] = requestsWithEntry(leader, 'S2', 'x');
  if (request !== undefined) {
    run.act(`S2 ${verb}: resultsReceived('S2')`, () => leader.answer(request));
  }
  await run.wait(ENTRIES_SLACK_MS);
}

export const tests = [
  directCase({
    step: 4, name: 'direct-sends-at-once', calls: APPENDED,
    title: 'entriesAppended sends new entries at once, even if a heartbeat is unanswered',
    why: 'A client is waiting for the command. Only a request with entries makes a follower busy.',
  }, async run => {
    const leader = await startLeader(run, {self: 'S2', servers: 4});
    leader.letAnswer(['S3'], 'nothing');
    await run.wait(INTERVAL_MS);
    await append(run, leader, 'x');
    for (const to of leader.server.others) expectSentOnce(run, leader, {command: 'x', to});
  }),

  directTest({
    step: 4, name: 'direct-skips-busy', calls: APPENDED, alsoCalls: [RECEIVED],
    title: 'entriesAppended repeats no entry to a busy follower, and still sends to the others',
    why: 'server.sendAppendEntries sends everything from nextIndex on. Without this rule, the ' +
      'first of a hundred commands is sent a hundred times.',
  }, [{busy: 'S2', free: 'S3'}, {busy: 'S3', free: 'S2'}], async (run, {busy, free}) => {
    const leader = await startWithBusy(run, busy);
    await append(run, leader, 'y');
    expectSentOnce(run, leader, {command: 'x', to: busy});
    expectSentOnce(run, leader, {command: 'y', to: free});
  }),

  directCase({
    step: 4, name: 'direct-busy-heartbeats', calls: BEGAN, alsoCalls: [APPENDED],
    title: 'leadershipBegan starts heartbeats that repeat lost entries only after rpcTimeoutMs',
    why: 'Until then the follower is busy, and gets only server.sendHeartbeat. After that time ' +
      'the entries are sent again, which makes it busy again.',
  }, async run => {
    const leader = await startWithBusy(run, 'S2');
    const fromMs = leader.nowMs;
    await run.wait(2 * RESEND_MS_MAX);
    expectHeartbeats(run, leader, fromMs);
    const gaps = gapsBetween(requestsWithEntry(leader, 'S2', 'x').map(({atMs}) => atMs));
    const [firstMs = Infinity] = gaps;
    const wrongMs = firstMs > RESEND_MS_MAX ? firstMs : gaps.find(gapMs => gapMs < RESEND_MS_MIN);
    if (wrongMs === undefined) return;
    run.failInWords({
      name: 'the entry \'x\'',
      actual: wrongMs === Infinity ? 'not sent again' : `sent again after ${Math.ceil(wrongMs)} ms`,
      expected: `sent to S2 again after about ${SETTINGS.rpcTimeoutMs} ms`,
    });
  }),

  directCase({
    step: 4, name: 'direct-stays-busy', calls: RECEIVED, alsoCalls: [BEGAN],
    title: 'resultsReceived keeps a follower busy if it has only answered a heartbeat',
    why: 'That answer does not move nextIndex. The entries may still be on their way.',
  }, async run => {
    const leader = await startLeader(run);
    leader.letAnswer(['S2'], 'only heartbeats');
    leader.append('x');
    await run.wait(RESEND_MS_MIN - ENTRIES_SLACK_MS);
    expectSentOnce(run, leader, {command: 'x', to: 'S2'});
  }),

  directCase({
    step: 4, name: 'direct-sends-waiting', calls: RECEIVED,
    title: 'resultsReceived sends the entries that have waited, once for each answer that is new',
    why: 'Commands that came while the follower was busy must not wait for the next heartbeat. ' +
      'The network may deliver an answer twice, and the copy does not move nextIndex.',
  }, async run => {
    const leader = await startWithBusy(run, 'S2');
    leader.append('y');
    await answerEntry(run, leader, 'accepts \'x\'');
    expectSentOnce(run, leader, {command: 'y', to: 'S2'});
    await answerEntry(run, leader, 'accepts \'x\' a second time');
    expectSentOnce(run, leader, {command: 'y', to: 'S2'});
  }),

  directCase({
    step: 4, name: 'direct-after-refusal', calls: RECEIVED,
    title: 'resultsReceived sends earlier entries at once when a follower has refused',
    why: 'A refusal moves nextIndex back, so it ends the busy time too.',
  }, async run => {
    const leader = startServer(run, {lastIndexByFollower: {S2: 1}});
    leader.letAnswer(['S2'], 'nothing');
    leader.winElection();
    await append(run, leader, 'x');
    await answerEntry(run, leader, 'refuses \'x\'');
    if (requestsWithEntry(leader, 'S2', '2/1').length > 0) return;
    run.failInWords({name: 'the entry at index 2', actual: 'not sent', expected: 'sent to S2'});
  }),

  directCase({
    step: 4, name: 'direct-nothing-to-send', calls: RECEIVED,
    title: 'resultsReceived sends no request to a follower that has every entry',
    why: 'Each request brings another answer, so the two servers would never stop talking.',
  }, async run => {
    const leader = await startLeader(run);
    const fromMs = leader.nowMs;
    await append(run, leader, 'x');
    const count = requestsTo(leader, 'S2', fromMs).length;
    // A leader may also tell the follower at once that the entry is committed.
    expectAtMost(run, 'the number of requests to S2', {count, max: 4});
  }),
];
