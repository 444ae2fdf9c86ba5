/**
 * Direct tests of when a leader sends entries. They count how often an entry is sent, so a leader
 * may also send new entries to a busy follower, as long as it repeats none.
 *
 * Paper: §5.3.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {RunningServer, SentMessage} from '../../../harness/guests/direct/running-server';
import {
  ENTRIES_SLACK_MS, INTERVAL_MS, SETTINGS, expectAtMost, expectHeartbeats, expectNotRepeated,
  expectSent, gapsBetween, makeBusy, noteSetting, requestsTo, requestsWithEntry, startLeader,
  startServer,
} from './running';

const APPENDED = 'timing.entriesAppended';
const BEGAN = 'timing.leadershipBegan';
const RECEIVED = 'timing.resultsReceived';

/** A repeat that comes somewhat early costs only a few messages. */
const RESEND_MS_MIN = SETTINGS.rpcTimeoutMs / 2;
const RESEND_MS_MAX = SETTINGS.rpcTimeoutMs + 2 * INTERVAL_MS;

const CLIENT_WAITS = 'A client is waiting for the command, so it must not wait for the next ' +
  'heartbeat. A follower that has answered every request is not busy.';
const SENDS_EVERYTHING = 'server.sendAppendEntries sends everything from nextIndex on. If a busy ' +
  'follower gets that too, the first of a hundred commands is sent a hundred times.';

async function append(run: CaseRun, leader: RunningServer, command: string): Promise<void> {
  leader.append(command);
  await run.wait(ENTRIES_SLACK_MS);
}

async function answer(
  run: CaseRun, leader: RunningServer, {request, verb}: {request: SentMessage; verb: string},
): Promise<void> {
  run.act(`S2 ${verb}: resultsReceived('S2')`, () => leader.answer(request));
  await run.wait(ENTRIES_SLACK_MS);
}

function gapsBetweenRepeats(leader: RunningServer): readonly number[] {
  return gapsBetween(requestsWithEntry(leader, 'S2', 'x').map(({atMs}) => atMs));
}

function failOnRepeat(run: CaseRun, gapMs: number, why: string): never {
  run.failInWords({
    name: 'the entry \'x\'',
    actual: gapMs === Infinity ? 'not sent again' : `sent again after ${Math.ceil(gapMs)} ms`,
    expected: `sent to S2 again after about ${SETTINGS.rpcTimeoutMs} ms`, why,
  });
}

export const tests = [
  directCase({
    step: 4, name: 'direct-sends-at-once', calls: APPENDED, alsoCalls: [RECEIVED],
    title: 'entriesAppended sends new entries at once, or as soon as a heartbeat is answered',
  }, async run => {
    const leader = await startLeader(run, {self: 'S2', servers: 4});
    const fromMs = leader.nowMs;
    leader.letAnswer(['S3'], 'nothing');
    await run.wait(INTERVAL_MS);
    await append(run, leader, 'x');
    for (const to of ['S1', 'S4']) expectSent(run, leader, {command: 'x', to, why: CLIENT_WAITS});
    // A leader may have only one request to a follower under way, even if that is a heartbeat.
    if (requestsWithEntry(leader, 'S3', 'x').length === 0) {
      const heartbeats = requestsTo(leader, 'S3', fromMs);
      run.act('S3 answers its heartbeats: resultsReceived(\'S3\')', () => {
        for (const heartbeat of heartbeats) leader.answer(heartbeat);
      });
      await run.wait(ENTRIES_SLACK_MS);
      expectSent(run, leader, {command: 'x', to: 'S3', why: CLIENT_WAITS});
    }
    for (const to of leader.server.others) {
      expectNotRepeated(run, leader, {command: 'x', to, why: SENDS_EVERYTHING});
    }
  }),

  directCase({
    step: 4, name: 'direct-answer-frees', calls: RECEIVED, alsoCalls: [APPENDED],
    title: 'resultsReceived frees a follower that has answered, so that it gets the next entry',
  }, async run => {
    const leader = await startLeader(run);
    await append(run, leader, 'x');
    await append(run, leader, 'y');
    expectSent(run, leader, {
      command: 'y', to: 'S2',
      why: 'S2 has accepted the entry before this one, so it is no longer busy.',
    });
  }),

  directTest({
    step: 4, name: 'direct-skips-busy', calls: APPENDED, alsoCalls: [RECEIVED],
    title: 'entriesAppended repeats no entry to a busy follower, and still sends to the others',
  }, [{busy: 'S2', free: 'S3'}, {busy: 'S3', free: 'S2'}], async (run, {busy, free}) => {
    const leader = await startLeader(run);
    await makeBusy(run, leader, {follower: busy});
    await append(run, leader, 'y');
    expectNotRepeated(run, leader, {command: 'x', to: busy, why: SENDS_EVERYTHING});
    expectSent(run, leader, {
      command: 'y', to: free,
      why: `${free} has answered everything, so it is not busy. One slow follower must not ` +
        'delay the others.',
    });
    expectNotRepeated(run, leader, {command: 'y', to: free, why: SENDS_EVERYTHING});
  }),

  directTest({
    step: 4, name: 'direct-busy-heartbeats', calls: BEGAN, alsoCalls: [APPENDED],
    title: 'leadershipBegan starts heartbeats that repeat lost entries only after rpcTimeoutMs',
  }, ['nothing', 'only heartbeats'] as const, async (run, answering) => {
    const leader = await startLeader(run);
    await makeBusy(run, leader, {follower: 'S2', answering});
    const fromMs = leader.nowMs;
    noteSetting(run, 'rpcTimeoutMs');
    await run.wait(2 * RESEND_MS_MAX);
    expectHeartbeats(run, leader, fromMs);
    const gaps = gapsBetweenRepeats(leader);
    // A leader may keep its entries from a follower that answers nothing at all.
    if (answering === 'nothing') {
      const shortestMs = Math.min(...gaps);
      if (shortestMs >= RESEND_MS_MIN) return;
      failOnRepeat(run, shortestMs, 'Until rpcTimeoutMs is over, the follower is busy, and gets ' +
        'only server.sendHeartbeat. Each repeat makes it busy again.');
    }
    const [firstMs = Infinity] = gaps;
    if (firstMs <= RESEND_MS_MAX) return;
    failOnRepeat(run, firstMs, 'The request or its answer may be lost. So a follower is busy for ' +
      'at most rpcTimeoutMs, and then it gets the entries again.');
  }),

  directCase({
    step: 4, name: 'direct-stays-busy', calls: RECEIVED, alsoCalls: [BEGAN],
    title: 'resultsReceived keeps a follower busy if it has only answered a heartbeat',
  }, async run => {
    const leader = await startLeader(run);
    await makeBusy(run, leader, {follower: 'S2', answering: 'only heartbeats'});
    noteSetting(run, 'rpcTimeoutMs');
    await run.wait(RESEND_MS_MIN - 2 * ENTRIES_SLACK_MS);
    expectNotRepeated(run, leader, {
      command: 'x', to: 'S2',
      why: 'The answer to a heartbeat does not move nextIndex. The entries may still be on their ' +
        'way.',
    });
  }),

  directCase({
    step: 4, name: 'direct-sends-waiting', calls: RECEIVED,
    title: 'resultsReceived sends the entries that have waited, once for each answer that is new',
  }, async run => {
    const leader = await startLeader(run);
    await makeBusy(run, leader, {follower: 'S2'});
    const request = requestsWithEntry(leader, 'S2', 'x')[0]!;
    leader.append('y');
    await answer(run, leader, {request, verb: 'accepts \'x\''});
    expectSent(run, leader, {
      command: 'y', to: 'S2',
      why: 'Commands that came while the follower was busy must not wait for the next heartbeat.',
    });
    expectNotRepeated(run, leader, {command: 'y', to: 'S2', why: SENDS_EVERYTHING});
    await answer(run, leader, {request, verb: 'accepts \'x\' a second time'});
    expectNotRepeated(run, leader, {
      command: 'y', to: 'S2',
      why: 'The network may deliver an answer twice. The copy does not move nextIndex, so the ' +
        'follower stays busy.',
    });
  }),

  directCase({
    step: 4, name: 'direct-after-refusal', calls: RECEIVED,
    title: 'resultsReceived sends earlier entries at once when a follower has refused',
  }, async run => {
    const leader = startServer(run, {lastIndexByFollower: {S2: 1}});
    const request = await run.setUp('a request that S2 can refuse', async () => {
      leader.letAnswer(['S2'], 'nothing');
      leader.winElection();
      await append(run, leader, 'x');
      // A leader may send only heartbeats until it knows where the logs match.
      const sent = requestsWithEntry(leader, 'S2', 'x')[0] ?? requestsTo(leader, 'S2')[0];
      if (sent !== undefined) return sent;
      return run.failInWords({name: 'a request to S2', actual: 'not sent', expected: 'sent'});
    });
    leader.letAnswer(['S2'], 'everything');
    await answer(run, leader, {request, verb: 'refuses that request'});
    expectSent(run, leader, {
      command: '2/1', to: 'S2',
      why: 'S2 lacks this entry, at index 2. A refusal moves nextIndex back, so it ends the busy ' +
        'time too.',
    });
  }),

  directCase({
    step: 4, name: 'direct-nothing-to-send', calls: RECEIVED,
    title: 'resultsReceived sends no request to a follower that has every entry',
  }, async run => {
    const leader = await startLeader(run);
    const fromMs = leader.nowMs;
    await append(run, leader, 'x');
    const count = requestsTo(leader, 'S2', fromMs).length;
    // A leader may also tell the follower at once that the entry is committed.
    expectAtMost(run, 'the number of requests to S2', {
      count, max: 4,
      why: 'Each request brings another answer, so the two servers would never stop talking.',
    });
  }),
];
