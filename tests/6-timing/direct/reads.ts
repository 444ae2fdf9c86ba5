/**
 * Direct tests of reads. The student's Timing runs too, because a read may wait for its heartbeats.
 *
 * Paper: §8.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {anyValueThat, directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {
  INTERVAL_MS, SLACK_MS, expectAtMost, leadAgain, requestsTo, startLeader, startServer,
} from './running';

const READ = 'reads.read';
const BEGAN = 'reads.leadershipBegan';
const ENDED = 'reads.leadershipEnded';
const ANSWERED = 'reads.roundAnswered';
const APPLIED = 'reads.entriesApplied';

const READ_MS_MAX = 3 * INTERVAL_MS;
const WITH_READS = {hasReads: true};

const PENDING = 'still pending';
const ALLOWED = 'resolved to true';
const REFUSED = 'resolved to false';

interface Read {
  readonly name: string;
  status: string;
  /** The number of messages that the server had sent when it answered. */
  sentCount?: number;
}

function beginRead(run: CaseRun, running: RunningServer, name = 'the promise of read()'): Read {
  return run.act('read()', () => watchRead(running, name));
}

function watchRead(running: RunningServer, name: string): Read {
  const read: Read = {name, status: PENDING};
  void Promise.resolve(running.reads.read()).then(value => {
    read.status = `resolved to ${asCode(value)}`;
    read.sentCount = running.sent.length;
  });
  return read;
}

function expectStatus(run: CaseRun, {name, status}: Read, expected: string): void {
  if (status !== expected) run.failInWords({name, actual: status, expected});
}

/** Gives the reads all the time that the page allows, and then checks them. */
async function expectSoon(run: CaseRun, reads: readonly Read[], expected: string): Promise<void> {
  await run.wait(READ_MS_MAX);
  for (const read of reads) expectStatus(run, read, expected);
}

/** Starts a leader that has had time to answer one read, so an entry of its term is applied. */
async function startAfterRead(run: CaseRun, servers = 3): Promise<RunningServer> {
  const leader = await startLeader(run, {...WITH_READS, servers});
  beginRead(run, leader);
  await run.wait(READ_MS_MAX);
  return leader;
}

export const tests = [
  directCase({
    step: 5, name: 'direct-no-op', calls: BEGAN,
    title: 'leadershipBegan appends the command null in each term, or leaves it to the first read',
    why: 'A new leader knows what is committed only once an entry of its own term is committed.',
  }, async run => {
    const leader = startServer(run, WITH_READS);
    const {state} = leader.server;
    leader.winElection();
    for (const leadsAgain of [false, true]) {
      if (leadsAgain) await leadAgain(run, leader);
      beginRead(run, leader);
      await run.wait(SLACK_MS);
      run.expect('log.lastTerm', state.log.lastTerm, state.currentTerm);
      run.expect('the last command', state.log.entryAt(state.log.lastIndex)?.command, null);
    }
  }),

  directTest({
    step: 5, name: 'direct-read-refused', calls: READ,
    title: 'read resolves to false on a server that does not lead',
    why: 'Such a server may be out of date. The client then asks another one.',
  }, ['follower', 'candidate'], async (run, role) => {
    const running = startServer(run, WITH_READS);
    if (role === 'candidate') run.call(running.server, 'startElection');
    await expectSoon(run, [beginRead(run, running)], REFUSED);
  }),

  directTest({
    step: 5, name: 'direct-read-allowed', calls: READ, alsoCalls: [ANSWERED, APPLIED],
    title: 'read resolves to true within 3 intervals, and adds no entry to the log',
    why: 'A read waits only for a majority to answer a new round, and for the state machine. ' +
      'The leader counts itself, so in a cluster of one it needs no answer.',
  }, [1, 3], async (run, servers) => {
    const leader = await startLeader(run, {...WITH_READS, servers});
    const {log} = leader.server.state;
    await expectSoon(run, [beginRead(run, leader)], ALLOWED);
    const {lastIndex} = log;
    await expectSoon(run, [beginRead(run, leader)], ALLOWED);
    run.expect('log.lastIndex', log.lastIndex, lastIndex);
    run.expect('the number of requests from S1 to itself', requestsTo(leader, 'S1').length, 0);
  }),

  directTest({
    step: 5, name: 'direct-read-majority', calls: ANSWERED, alsoCalls: [READ],
    title: 'roundAnswered confirms a read when more than half of the servers follow the leader',
    why: 'Without a majority, the other servers may have elected a new leader. The leader counts ' +
      'itself, and a follower counts once, however often it answers.',
  }, [
    {servers: 2, silent: ['S2']},
    {servers: 4, silent: ['S3', 'S4']},
    {servers: 5, silent: ['S2', 'S3', 'S5']},
  ], async (run, {servers, silent}) => {
    const leader = await startAfterRead(run, servers);
    leader.letAnswer(silent, 'nothing');
    const read = beginRead(run, leader);
    await expectSoon(run, [read], PENDING);
    leader.letAnswer(silent.slice(0, 1), 'everything');
    await expectSoon(run, [read], ALLOWED);
  }),

  directCase({
    step: 5, name: 'direct-read-next-round', calls: READ, alsoCalls: [ANSWERED],
    title: 'read waits for a round that begins after the read has arrived',
    why: 'An answer to an older request shows only that this server led back then. A new leader ' +
      'may have committed a write since.',
  }, async run => {
    const leader = await startAfterRead(run);
    leader.letAnswer(['S2', 'S3'], 'nothing');
    const sentBefore = leader.sent.length;
    const first = beginRead(run, leader, 'the promise of the earlier read()');
    await run.wait(INTERVAL_MS);
    const olderRequests = leader.sent.slice(sentBefore);
    const second = beginRead(run, leader, 'the promise of the last read()');
    run.act('S2 and S3 answer only the requests from before the last read()', () => {
      for (const request of olderRequests) leader.answer(request);
    });
    await run.wait(SLACK_MS);
    expectStatus(run, second, PENDING);
    leader.letAnswer(['S2', 'S3'], 'everything');
    await expectSoon(run, [first, second], ALLOWED);
  }),

  directCase({
    step: 5, name: 'direct-reads-share', calls: READ, alsoCalls: [ANSWERED],
    title: 'read lets the reads that arrive during a round share the next one',
    why: 'A round costs one request to each follower. That is too much to pay for each read.',
  }, async run => {
    const leader = await startAfterRead(run);
    const sentBefore = leader.sent.length;
    const reads = run.act('read(), 50 times', () => Array.from({length: 50}, (_, position) =>
      watchRead(leader, `the promise of read number ${position + 1}`)));
    await expectSoon(run, reads, ALLOWED);
    const count = Math.max(...reads.map(({sentCount = 0}) => sentCount)) - sentBefore;
    expectAtMost(run, 'the number of requests for these reads', {count, max: 20});
  }),

  directTest({
    step: 5, name: 'direct-read-own-entry', calls: READ, alsoCalls: [BEGAN, ANSWERED],
    title: 'read waits until an entry of the leader\'s current term is committed',
    why: 'Until then, an earlier leader may have committed entries that are not applied here.',
  }, [false, true], async (run, hasLedBefore) => {
    const leader = hasLedBefore ? await startAfterRead(run) : startServer(run, WITH_READS);
    leader.letAnswer(['S2', 'S3'], 'only heartbeats');
    if (hasLedBefore) {
      leader.append('x');
      await leadAgain(run, leader);
    } else {
      leader.winElection();
    }
    await expectSoon(run, [beginRead(run, leader)], PENDING);
  }),

  directCase({
    step: 5, name: 'direct-read-applied', calls: APPLIED, alsoCalls: [READ, ANSWERED],
    title: 'entriesApplied allows a confirmed read once an entry of the leader\'s term is applied',
    why: 'The client reads the state machine, and not the log. So committed is not enough.',
  }, async run => {
    const leader = startServer(run, WITH_READS);
    leader.applyUpTo(1);
    leader.winElection();
    const read = beginRead(run, leader);
    await expectSoon(run, [read], PENDING);
    leader.applyUpTo(Infinity);
    await expectSoon(run, [read], ALLOWED);
  }),

  directTest({
    step: 5, name: 'direct-reads-ended', calls: ENDED, alsoCalls: [READ],
    title: 'leadershipEnded resolves every waiting read to false',
    why: 'Otherwise these clients wait forever. A read may be waiting for this round, for the ' +
      'next one, or for the state machine.',
  }, ['a majority', 'the state machine'], async (run, waitsFor) => {
    const leader = startServer(run, WITH_READS);
    if (waitsFor === 'a majority') leader.letAnswer(['S2', 'S3'], 'nothing');
    else leader.applyUpTo(1);
    leader.winElection();
    const reads = ['first', 'second'].map(place =>
      beginRead(run, leader, `the promise of the ${place} read()`));
    await run.wait(READ_MS_MAX);
    leader.stepDown();
    await expectSoon(run, reads, REFUSED);
  }),

  directCase({
    step: 5, name: 'direct-reads-lead-again', calls: ENDED, alsoCalls: [BEGAN, READ],
    title: 'leadershipEnded ends an unfinished round, and currentRound keeps counting from it',
    why: 'A server that leads again has the same Reads object. If the old round is still open, ' +
      'no new one begins. If its number comes back, old answers confirm a new read.',
  }, async run => {
    const leader = await startAfterRead(run);
    leader.letAnswer(['S2', 'S3'], 'nothing');
    beginRead(run, leader);
    await run.wait(SLACK_MS);
    const oldRound = leader.reads.currentRound();
    leader.letAnswer(['S2', 'S3'], 'everything');
    await leadAgain(run, leader);
    run.expect('currentRound()', leader.reads.currentRound(),
      anyValueThat(`at least ${oldRound}`, round => Number(round) >= oldRound));
    await run.wait(INTERVAL_MS);
    await expectSoon(run, [beginRead(run, leader)], ALLOWED);
  }),
];
