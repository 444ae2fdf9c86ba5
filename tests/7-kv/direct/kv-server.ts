/**
 * Direct tests of the service, on a Raft that the test plays.
 *
 * Paper: §8; §7 for snapshots.
 * Read next: played-raft.ts; kv-client.ts.
 */
import type {KvAnswer, KvCommand, ServerId} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {
  anyValueThat, between, directCase, directTest, oneOf,
} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {countHeldValues} from './held-values';
import {append, get, remove, sentBy, set, withoutSession} from './kv-commands';
import {PlayedRaft} from './played-raft';
import type {Snapshot} from './played-raft';

const MANY_CLIENTS = 2_000;
const MANY_REQUESTS = 500;
const SNAPSHOT_BYTES = 1_000;
/** A policy may wait for some entries before it takes a snapshot. */
const ENTRIES_BEFORE_SNAPSHOT = 40;

const WRITE = sentBy('ann', 1, append('x', 'a'));
const READ = sentBy('reader', 1, get('x'));

const NO_OUTCOME = anyValueThat('a refusal, or no answer',
  answer => (answer as KvAnswer | undefined)?.ok !== true);

function newLeader(run: CaseRun): PlayedRaft {
  run.given('S1 is the leader of term 1, and its store is empty');
  return new PlayedRaft(run);
}

function newFollower(run: CaseRun, leaderId: ServerId | null): PlayedRaft {
  run.given(`S1 is a follower in term 1, raft.leaderId is ${leaderId}, and its store is empty`);
  const raft = new PlayedRaft(run);
  raft.leaderId = leaderId;
  return raft;
}

function expectSilence(run: CaseRun, answer: KvAnswer | undefined): void {
  if (answer === undefined) return;
  run.expect('the answer so far', answer, anyValueThat('none', () => false));
}

function expectRefusal(run: CaseRun, answer: unknown, leaderHint: ServerId | null): void {
  if (answer !== undefined) run.expect('the answer', answer, oneOf({ok: false, leaderHint}));
}

/** S1 loses its term, and the entries that it had not committed. */
async function loseLeadership(run: CaseRun, raft: PlayedRaft): Promise<void> {
  raft.leaderId = null;
  raft.term++;
  raft.uncommitted = [];
  run.call(raft.service, 'leadershipEnded');
  await raft.settle();
}

const requestTests = [
  directTest({
    step: 3, name: 'direct-write', calls: 'kv-server.handleRequest',
    title: 'handleRequest submits a write, and does not answer it yet',
    why: 'An entry that is not committed can still be replaced by another leader.',
  }, [WRITE, withoutSession(set('x', 'a'))], async (run, command) => {
    const raft = newLeader(run);
    const asked = await raft.request(command);
    run.expect('the number of calls to raft.submit', raft.uncommitted.length, 1);
    expectSilence(run, asked.answer);
  }),

  directCase({
    step: 3, name: 'direct-write-answered', calls: 'kv-server.apply',
    alsoCalls: ['kv-server.handleRequest'],
    title: 'KvServer.apply answers each waiting write with the outcome of its own entry',
  }, async run => {
    const raft = newLeader(run);
    raft.apply(null);
    const writes = [
      {asked: await raft.request(sentBy('ann', 1, append('x', 'ab'))), outcome: 2},
      {asked: await raft.request(sentBy('bob', 1, remove('y'))), outcome: false},
      {asked: await raft.request(withoutSession(set('y', 'a'))), outcome: null},
      {asked: await raft.request(withoutSession(append('z', ''))), outcome: 0},
    ];
    for (const [position, {asked, outcome}] of writes.entries()) {
      run.expect(`the answer to request ${position + 1}`, asked.answer, NO_OUTCOME);
      await raft.commitNext();
      run.expect(`the answer to request ${position + 1}`, asked.answer, oneOf({ok: true, outcome}));
    }
  }),

  directCase({
    step: 3, name: 'direct-answered-is-forgotten', calls: 'kv-server.apply',
    title: 'KvServer.apply forgets a request once it has answered it',
    why: 'A server that keeps every request runs out of memory.',
  }, async run => {
    const raft = newLeader(run);
    run.act(`handleRequest, then apply, for ${MANY_REQUESTS} writes`, () => {
      for (let request = 0; request < MANY_REQUESTS; request++) {
        raft.service.handleRequest(withoutSession(set('x', 'a')), () => undefined);
      }
    });
    await raft.settle();
    for (const command of raft.uncommitted.splice(0)) raft.applySilently(command);
    await raft.settle();
    const count = countHeldValues(raft.service, new Set([raft]));
    run.expect('the number of values in the server', count, between(0, MANY_REQUESTS / 2));
  }),

  directCase({
    step: 3, name: 'direct-follower-applies', calls: 'kv-server.apply',
    alsoCalls: ['kv-server.handleRequest'],
    title: 'KvServer.apply gives every write to the store, even on a follower, and skips null',
    why: 'No request waits on a follower, but it may be the next leader.',
  }, async run => {
    const raft = newFollower(run, 'S2');
    raft.apply(WRITE);
    raft.apply(null);
    raft.apply(withoutSession(append('x', 'b')));
    raft.becomeLeader();
    await raft.expectOutcome(READ, 'ab');
  }),

  directCase({
    step: 3, name: 'direct-read', calls: 'kv-server.handleRequest', alsoCalls: ['kv-server.apply'],
    title: 'handleRequest waits for raft.read(), and only then reads the store',
    why: 'Until raft.read() resolves, the store may lack writes that other clients have seen.',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.request(READ);
    run.expect('the number of calls to raft.submit', raft.uncommitted.length, 0);
    expectSilence(run, asked.answer);

    raft.apply(WRITE);
    await raft.resolveReads(true);
    run.expect('the answer', asked.answer, oneOf({ok: true, outcome: 'a'}));
  }),

  directCase({
    step: 3, name: 'direct-read-denied', calls: 'kv-server.handleRequest',
    title: 'handleRequest returns no value if raft.read() resolves to false',
    why: 'Another server leads by now, and may have changed the value.',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.request(READ);
    raft.leaderId = null;
    await raft.resolveReads(false);
    run.expect('the answer', asked.answer, NO_OUTCOME);
  }),

  directTest({
    step: 3, name: 'direct-refusal', calls: 'kv-server.handleRequest',
    title: 'handleRequest names the leader when it refuses, or null if it knows none',
    why: 'The client asks the named server next. Without a name it must try them all.',
  }, ['S2', null], async (run, leaderId) => {
    const raft = newFollower(run, leaderId);
    for (const command of [WRITE, READ]) {
      const asked = await raft.request(command);
      expectRefusal(run, asked.answer, leaderId);
    }
  }),

  directCase({
    step: 3, name: 'direct-retry', calls: 'kv-server.handleRequest', alsoCalls: ['kv-server.apply'],
    title: 'handleRequest answers a retry with the first outcome, and a new serial with a new one',
    why: 'The first answer may have been lost, so the client needs it again.',
  }, async run => {
    const raft = newLeader(run);
    raft.apply(sentBy('ann', 1, remove('x')));
    raft.apply(sentBy('bob', 1, append('x', 'a')));
    await raft.expectOutcome(sentBy('ann', 1, remove('x')), false);
    await raft.expectOutcome(sentBy('bob', 1, append('x', 'a')), 1);
    await raft.expectOutcome(sentBy('bob', 2, append('x', 'a')), 2);
    await raft.expectOutcome(sentBy('bob', 3, get('x')), 'aa');
  }),
];

const exactlyOnceTests = [
  directCase({
    step: 4, name: 'direct-twice-in-the-log', calls: 'kv-server.apply',
    title: 'KvServer.apply performs a command once, even if it is in the log twice',
    why: 'Two leaders can each submit the same request before either has applied it.',
  }, async run => {
    const raft = newFollower(run, 'S2');
    raft.apply(WRITE);
    raft.apply(WRITE);
    raft.becomeLeader();
    await raft.expectOutcome(READ, 'a');
  }),

  directCase({
    step: 4, name: 'direct-every-session', calls: 'kv-store.apply',
    title: 'KvStore.apply keeps a session, however many other clients come',
    why: 'A retry can come at any time. Without its session, it is performed again.',
  }, async run => {
    const raft = newLeader(run);
    raft.apply(WRITE);
    run.act(`${MANY_CLIENTS} other clients set y`, () => {
      for (let client = 0; client < MANY_CLIENTS; client++) {
        raft.applySilently(sentBy(`guest${client}`, 1, set('y', 'b')));
      }
    });
    await raft.expectOutcome(WRITE, 1);
  }),
];

const leaderChangeTests = [
  directCase({
    step: 5, name: 'direct-leadership-ended', calls: 'kv-server.leadershipEnded',
    title: 'leadershipEnded gives no outcome to a waiting write',
    why: 'The entry of that write may never be committed.',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.request(WRITE);
    await loseLeadership(run, raft);
    expectRefusal(run, asked.answer, null);
  }),

  directCase({
    step: 5, name: 'direct-another-entry', calls: 'kv-server.apply',
    title: 'KvServer.apply does not answer a write with the outcome of another leader\'s entry',
    why: 'A new leader can put another entry at the same index. Only index and term together ' +
      'name an entry.',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.request(WRITE);
    await loseLeadership(run, raft);
    raft.leaderId = 'S2';
    raft.apply(sentBy('bob', 1, append('y', 'abc')));
    await raft.settle();
    run.expect('the answer to ann', asked.answer, NO_OUTCOME);
  }),

  directTest({
    step: 5, name: 'direct-leads-again', calls: 'kv-server.leadershipEnded',
    title: 'leadershipEnded forgets the waiting requests, so that a later retry is answered',
    why: 'This server may lead again. The entry that the first request waited for is gone.',
  }, [{command: WRITE, outcome: 1}, {command: READ, outcome: null}], async (run, row) => {
    const raft = newLeader(run);
    await raft.request(row.command);
    await loseLeadership(run, raft);
    await raft.resolveReads(false);
    raft.apply(null);
    raft.becomeLeader();
    await raft.expectOutcome(row.command, row.outcome);
  }),
];

/** Applies a command many times, while the disk grows from `storedBytes` on. */
async function applyMany(run: CaseRun, raft: PlayedRaft, command: KvCommand): Promise<void> {
  const {snapshotBytes, storedBytes} = raft;
  run.given(`raft.snapshotBytes is ${snapshotBytes}, and raft.storedBytes is ${storedBytes}`);
  run.act(`apply, ${ENTRIES_BEFORE_SNAPSHOT} times with ${asCode(command)}`, () => {
    for (let entry = 0; entry < ENTRIES_BEFORE_SNAPSHOT; entry++) {
      raft.storedBytes++;
      raft.applySilently(command);
    }
  });
  await raft.settle();
}

/** Lets a server apply entries until a snapshot is long overdue, and returns its last one. */
async function fillDisk(run: CaseRun, raft: PlayedRaft, command: KvCommand): Promise<Snapshot> {
  raft.snapshotBytes = SNAPSHOT_BYTES;
  raft.storedBytes = 8 * SNAPSHOT_BYTES;
  await applyMany(run, raft, command);
  const isSome = anyValueThat('at least 1', count => count !== 0);
  run.expect('the number of calls to raft.takeSnapshot', raft.snapshots.length, isSome);
  return raft.snapshots.at(-1)!;
}

const snapshotTests = [
  directTest({
    step: 7, name: 'direct-no-snapshot', calls: 'kv-server.apply',
    title: 'KvServer.apply takes no snapshot far below the limit, or if the limit is null',
    why: 'Each snapshot copies the whole state. Note that 5000 > null is true in JavaScript.',
  }, [
    {snapshotBytes: null, storedBytes: 5_000}, {snapshotBytes: 100_000, storedBytes: 5_000},
  ], async (run, disk) => {
    const raft = Object.assign(newLeader(run), disk);
    await applyMany(run, raft, withoutSession(set('x', 'a')));
    run.expect('the number of calls to raft.takeSnapshot', raft.snapshots.length, 0);
  }),

  directCase({
    step: 7, name: 'direct-snapshot-due', calls: 'kv-server.apply',
    title: 'KvServer.apply takes a snapshot above the limit, even on a follower',
    why: 'Without snapshots, the log grows until the disk is full.',
  }, async run => {
    await fillDisk(run, newFollower(run, 'S2'), withoutSession(set('x', 'a')));
  }),

  directTest({
    step: 7, name: 'direct-server-restores', calls: 'kv-server.restore',
    alsoCalls: ['kv-server.apply'],
    title: 'KvServer.restore replaces the keys and the sessions, even if no key is left',
    why: 'This server never sees the entries that the snapshot covers.',
  }, [
    {first: sentBy('ann', 1, set('x', 'old')), second: sentBy('ann', 2, remove('x'))},
    {first: withoutSession(set('x', 'old')), second: withoutSession(remove('x'))},
  ], async (run, {first, second}) => {
    const raft = newFollower(run, 'S2');
    raft.apply(first);
    run.given(`S2 has applied the entry of S1, then ${asCode(second)}, and took a snapshot`);
    const silentRun = run.withoutStory();
    const other = new PlayedRaft(silentRun);
    other.apply(first);
    other.apply(second);
    const snapshot = await fillDisk(silentRun, other, withoutSession(remove('y')));

    raft.restore(snapshot);
    raft.becomeLeader();
    await raft.expectOutcome(READ, null);
    if (second.session !== null) await raft.expectOutcome(second, true);
  }),

  directCase({
    step: 7, name: 'direct-snapshot-index', calls: 'kv-server.apply',
    alsoCalls: ['kv-server.restore'],
    title: 'KvServer.apply gives takeSnapshot the index of the last entry in the saved state',
    why: 'After a restore, the entries after that index are applied. With another index, an ' +
      'entry is applied twice or never.',
  }, async run => {
    const snapshot = await fillDisk(run, newFollower(run, 'S2'), withoutSession(append('x', 'a')));
    const restarted = new PlayedRaft(run.withoutStory());
    restarted.restore(snapshot);
    const answer = await restarted.perform(READ);
    const value = answer?.ok === true ? answer.outcome : null;
    // The test before this one reports a restore that brings nothing back.
    if (typeof value !== 'string') return;
    const appendCount = value.length;
    run.expect(`the index of a snapshot with ${appendCount} appends`, snapshot.index, appendCount);
  }),
];

export const tests = [...requestTests, ...exactlyOnceTests, ...leaderChangeTests, ...snapshotTests];
