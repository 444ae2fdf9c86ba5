/**
 * Direct tests of reads. The student's Timing runs too, because a read may wait for its heartbeats.
 *
 * Paper: §8.
 */
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import type {RunningServer} from '../../../harness/guests/direct/running-server';
import {
  ALLOWED, PENDING, REFUSED, beginRead, expectSoon, expectStatus, watchRead,
} from './read-promises';
import {
  INTERVAL_MS, SLACK_MS, expectAtMost, leadAgain, makeBusy, requestsTo, requestsWithEntry,
  startLeader, startServer,
} from './running';

const READ = 'reads.read';
const BEGAN = 'reads.leadershipBegan';
const ENDED = 'reads.leadershipEnded';
const ANSWERED = 'reads.roundAnswered';
const APPLIED = 'reads.entriesApplied';

const WITH_READS = {hasReads: true};
const READS_IN_A_ROW = 20;

const IS_SAFE = {
  status: ALLOWED,
  why: 'A majority answers every request, and the state machine has every committed entry. The ' +
    'read has nothing else to wait for, and its client waits until it is allowed.',
};
const IS_ALONE = {
  status: ALLOWED,
  why: 'The leader counts itself. In a cluster of one that is a majority, and no answer ever ' +
    'comes.',
};

function explainMinority(servers: number, silentCount: number): string {
  const answering = servers - silentCount;
  const count = `${answering} of ${servers} servers, which is not more than half.`;
  if (answering === 1) return `No follower has answered this round. The leader alone is ${count}`;
  return `One follower has answered this round, and counts once. With the leader that is ${count}`;
}

/** Starts a leader that has answered one read, so an entry of its term is applied. */
async function startAfterRead(run: CaseRun, servers = 3): Promise<RunningServer> {
  const leader = await startLeader(run, {...WITH_READS, servers});
  await run.setUp('a leader that has allowed one read', () =>
    expectSoon(run, [beginRead(run, leader)], {status: ALLOWED}));
  return leader;
}

export const tests = [
  directCase({
    step: 5, name: 'direct-no-op', calls: BEGAN,
    title: 'leadershipBegan appends the command null in each term, or leaves it to the first read',
  }, async run => {
    const leader = startServer(run, WITH_READS);
    const {state} = leader.server;
    leader.winElection();
    for (const leadsAgain of [false, true]) {
      if (leadsAgain) {
        // A new leader needs no such entry if it knows that its whole log is committed.
        leader.letAnswer(['S2', 'S3'], 'only heartbeats');
        leader.append('x');
        await leadAgain(run, leader);
      }
      beginRead(run, leader);
      await run.wait(SLACK_MS);
      run.expect('log.lastTerm', state.log.lastTerm, state.currentTerm,
        'A new leader knows what is committed only once an entry of its own term is committed.');
      run.expect('the last command', state.log.entryAt(state.log.lastIndex)?.command, null,
        'Every state machine skips the command null. It would try to perform any other.');
    }
  }),

  directTest({
    step: 5, name: 'direct-read-refused', calls: READ,
    title: 'read resolves to false on a server that does not lead',
  }, ['follower', 'candidate'], async (run, role) => {
    const running = startServer(run, WITH_READS);
    if (role === 'candidate') run.call(running.server, 'startElection');
    await expectSoon(run, [beginRead(run, running)], {
      status: REFUSED,
      why: 'A server that does not lead may be out of date. After false, the client asks another.',
    });
  }),

  directTest({
    step: 5, name: 'direct-read-allowed', calls: READ, alsoCalls: [ANSWERED, APPLIED],
    title: 'read resolves to true within 3 intervals, and adds no entry to the log',
  }, [3, 1], async (run, servers) => {
    const leader = await startLeader(run, {...WITH_READS, servers});
    const {log} = leader.server.state;
    const allowed = servers === 1 ? IS_ALONE : IS_SAFE;
    await expectSoon(run, [beginRead(run, leader)], allowed);
    const {lastIndex} = log;
    await expectSoon(run, [beginRead(run, leader)], allowed);
    run.expect('log.lastIndex', log.lastIndex, lastIndex,
      'One entry per term is enough. An entry for each read costs a write on every disk.');
    run.expect('the number of requests from S1 to itself', requestsTo(leader, 'S1').length, 0,
      'server.servers includes the leader, which counts itself without a request.');
  }),

  // A count that is off by one cannot make a majority of five out of the leader alone.
  directCase({
    step: 5, name: 'direct-read-new-answers', calls: READ, alsoCalls: [ANSWERED],
    title: 'read waits for new answers, even if an earlier read has been confirmed',
  }, async run => {
    const leader = await startAfterRead(run, 5);
    leader.letAnswer(leader.server.others, 'nothing');
    await expectSoon(run, [beginRead(run, leader)], {
      status: PENDING,
      why: 'The followers answered for an earlier read, but none of them has answered since this ' +
        'read arrived. Answers to an earlier round must not count for a new one.',
    });
  }),

  directTest({
    step: 5, name: 'direct-read-majority', calls: ANSWERED, alsoCalls: [READ],
    title: 'roundAnswered confirms a read when more than half of the servers follow the leader',
  }, [
    {servers: 2, silent: ['S2']},
    {servers: 4, silent: ['S3', 'S4']},
    {servers: 5, silent: ['S2', 'S3', 'S5']},
  ], async (run, {servers, silent}) => {
    const leader = await startAfterRead(run, servers);
    leader.letAnswer(silent, 'nothing');
    const read = beginRead(run, leader);
    await expectSoon(run, [read], {status: PENDING, why: explainMinority(servers, silent.length)});
    leader.letAnswer(silent.slice(0, 1), 'everything');
    await expectSoon(run, [read], {
      status: ALLOWED,
      why: 'With the leader itself, more than half of the servers have now answered. A read ' +
        'that waits for more is stopped by one crashed server.',
    });
  }),

  directCase({
    step: 5, name: 'direct-read-next-round', calls: READ, alsoCalls: [ANSWERED],
    title: 'read waits for a round that begins after the read has arrived',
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
    }, 'roundAnswered');
    await run.wait(SLACK_MS);
    expectStatus(run, second, {
      status: PENDING,
      why: 'An answer to an older request shows only that this server led back then. A new ' +
        'leader may have committed a write since, so the read must wait for a new round.',
    });
    leader.letAnswer(['S2', 'S3'], 'everything');
    await expectSoon(run, [first, second], {
      status: ALLOWED,
      why: 'Both followers answer again. A read that arrived during a round needs the next one, ' +
        'and waits forever if nobody begins it.',
    });
  }),

  directCase({
    step: 5, name: 'direct-reads-share', calls: READ, alsoCalls: [ANSWERED],
    title: 'read lets the reads that arrive during a round share the next one',
  }, async run => {
    const leader = await startAfterRead(run);
    const sentBefore = leader.sent.length;
    const reads = run.act('read(), 50 times', () => Array.from({length: 50}, (_, position) =>
      watchRead(leader, `the promise of read number ${position + 1}`)));
    await expectSoon(run, reads, IS_SAFE);
    const count = Math.max(...reads.map(({sentCount = 0}) => sentCount)) - sentBefore;
    expectAtMost(run, 'the number of requests for these reads', {
      count, max: 20,
      why: 'A round costs one request to each follower. That is too much to pay for each read.',
    });
  }),

  directCase({
    step: 5, name: 'direct-read-skips-busy', calls: READ, alsoCalls: [ANSWERED],
    title: 'read begins its rounds without sending a busy follower its entries again',
  }, async run => {
    const leader = await startAfterRead(run);
    await makeBusy(run, leader, {follower: 'S2'});
    await run.act(`read(), ${READS_IN_A_ROW} times, 2 ms apart`, async () => {
      for (let count = 0; count < READS_IN_A_ROW; count++) {
        watchRead(leader, 'the promise of read()');
        await run.settle(2);
      }
    });
    expectAtMost(run, 'the number of requests that carried \'x\' to S2', {
      count: requestsWithEntry(leader, 'S2', 'x').length, max: 3,
      why: 'A round needs only server.sendHeartbeat. With server.sendAppendEntries, each read ' +
        'sends a slow or crashed follower everything that it lacks, which may be the whole log.',
    });
  }),

  directTest({
    step: 5, name: 'direct-read-own-entry', calls: READ, alsoCalls: [BEGAN, ANSWERED],
    title: 'read waits until an entry of the leader\'s current term is committed',
  }, [false, true], async (run, hasLedBefore) => {
    const leader = hasLedBefore ? await startAfterRead(run) : startServer(run, WITH_READS);
    leader.letAnswer(['S2', 'S3'], 'only heartbeats');
    if (hasLedBefore) {
      leader.append('x');
      await leadAgain(run, leader);
    } else {
      leader.winElection();
    }
    await expectSoon(run, [beginRead(run, leader)], {
      status: PENDING,
      why: 'A leader waits until an entry of its own term is committed. ' + (hasLedBefore
        ? 'This server leads again, and the entry of its earlier term does not count.'
        : 'Until then, an earlier leader may have committed entries that are not applied here.'),
    });
  }),

  directCase({
    step: 5, name: 'direct-read-applied', calls: APPLIED, alsoCalls: [READ, ANSWERED],
    title: 'entriesApplied allows a confirmed read once an entry of the leader\'s term is applied',
  }, async run => {
    const leader = startServer(run, WITH_READS);
    leader.applyUpTo(1);
    leader.winElection();
    const read = beginRead(run, leader);
    await expectSoon(run, [read], {
      status: PENDING,
      why: 'The client reads the state machine, and not the log. So a read waits until the ' +
        'committed entries are applied.',
    });
    leader.applyUpTo(Infinity);
    await expectSoon(run, [read], {
      status: ALLOWED,
      why: 'A majority has confirmed this read, and its entries are now applied. It waits ' +
        'forever unless something checks it again.',
    });
  }),

  // In a larger cluster, the answers to the next heartbeats would hide a skipped read.
  directCase({
    step: 5, name: 'direct-reads-all-applied', calls: APPLIED, alsoCalls: [READ],
    title: 'entriesApplied allows every read that is safe, in one call',
  }, async run => {
    const leader = startServer(run, {...WITH_READS, servers: 1, log: '1'});
    const reads = await run.setUp('three reads that wait for the state machine', async () => {
      leader.applyUpTo(0);
      leader.winElection();
      const waiting = ['first', 'second', 'third'].map(place =>
        beginRead(run, leader, `the promise of the ${place} read()`));
      await expectSoon(run, waiting, {status: PENDING});
      return waiting;
    });
    leader.applyUpTo(Infinity);
    await expectSoon(run, reads, {
      status: ALLOWED,
      why: 'In a cluster of one no answer comes, so a read that this call skips waits forever. A ' +
        'loop skips items if you remove others from its array while it runs.',
    });
  }),

  directTest({
    step: 5, name: 'direct-reads-ended', calls: ENDED, alsoCalls: [READ],
    title: 'leadershipEnded resolves every waiting read to false',
  }, ['a majority', 'the state machine'], async (run, waitsFor) => {
    const leader = startServer(run, WITH_READS);
    const reads = await run.setUp(`two reads that wait for ${waitsFor}`, async () => {
      if (waitsFor === 'a majority') leader.letAnswer(['S2', 'S3'], 'nothing');
      else leader.applyUpTo(1);
      leader.winElection();
      const waiting = ['first', 'second'].map(place =>
        beginRead(run, leader, `the promise of the ${place} read()`));
      await expectSoon(run, waiting, {status: PENDING});
      return waiting;
    });
    leader.stepDown();
    await expectSoon(run, reads, {
      status: REFUSED,
      why: 'A server that no longer leads can allow no read, and its clients must learn that. A ' +
        'read may be waiting for this round, for the next one, or for the state machine.',
    });
  }),

  directCase({
    step: 5, name: 'direct-reads-lead-again', calls: ENDED, alsoCalls: [BEGAN, READ],
    title: 'leadershipEnded ends an unfinished round, so that a later term starts afresh',
  }, async run => {
    const leader = await startAfterRead(run);
    leader.letAnswer(['S2', 'S3'], 'nothing');
    beginRead(run, leader);
    await run.wait(SLACK_MS);
    leader.letAnswer(['S2', 'S3'], 'everything');
    await leadAgain(run, leader);
    await run.wait(INTERVAL_MS);
    leader.letAnswer(['S2', 'S3'], 'nothing');
    const read = beginRead(run, leader);
    await expectSoon(run, [read], {
      status: PENDING,
      why: 'Nobody has answered since this read arrived, so it must wait. A server that leads ' +
        'again has the same Reads object, and answers from its earlier term must not count.',
    });
    leader.letAnswer(['S2', 'S3'], 'everything');
    await expectSoon(run, [read], {
      status: ALLOWED,
      why: 'A server that leads again has the same Reads object. If a round of its earlier term ' +
        'is still open, no new one begins, and the read waits forever.',
    });
  }),
];
