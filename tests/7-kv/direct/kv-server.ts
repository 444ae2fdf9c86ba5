/**
 * Direct tests of the service, on a Raft that the test plays.
 *
 * Paper: §8; §7 for snapshots.
 * Read next: played-raft.ts; kv-client.ts.
 */
import type {KvAnswer, KvCommand, ServerId} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {
  anyValueThat, directCase, directTest, oneOf,
} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {countHeldValues, expectFewValues} from './held-values';
import {append, get, remove, sentBy, set, withoutSession} from './kv-commands';
import {expectPlainJson} from './plain-json';
import {PlayedRaft} from './played-raft';
import type {Snapshot} from './played-raft';

/** The graded test of step 7 has this many clients too, and the same limit on their work. */
const MANY_CLIENTS = 12_000;
const CLIENTS_PER_STRETCH = 2_000;
const MANY_REQUESTS = 500;
const SNAPSHOT_BYTES = 1_000;
/** A policy may wait for some entries before it takes a snapshot. */
const ENTRIES_BEFORE_SNAPSHOT = 40;

const WRITE = sentBy('ann', 1, append('x', 'a'));
const READ = sentBy('reader', 1, get('x'));

const NOT_COMMITTED = 'An entry that is not committed can still be replaced by another leader.';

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

function expectRefusal(run: CaseRun, answer: KvAnswer | undefined, hint: ServerId | null): void {
  if (answer === undefined) return;
  run.expect('the answer', answer, oneOf({ok: false, leaderHint: hint}), answer?.ok === true
    ? 'A server that does not lead cannot know this outcome.'
    : 'A refusal has leaderHint: raft.leaderId. The client asks that server next, and without a ' +
      'name it must try them all.');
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
  }, [WRITE, withoutSession(set('x', 'a'))], async (run, command) => {
    const raft = newLeader(run);
    const asked = await raft.request(command);
    run.expect('the number of calls to raft.submit', raft.uncommitted.length, 1,
      'A write reaches the other servers only as an entry, and one entry is enough.');
    raft.expectSilence(asked, NOT_COMMITTED);
  }),

  directCase({
    step: 3, name: 'direct-write-answered', calls: 'kv-server.apply',
    alsoCalls: ['kv-server.handleRequest'],
    title: 'KvServer.apply answers each waiting write with the outcome of its own entry',
  }, async run => {
    const raft = newLeader(run);
    raft.apply(null);
    const writes = [
      {asked: await raft.submitWrite(sentBy('ann', 1, append('x', 'ab'))), outcome: 2},
      {asked: await raft.request(sentBy('bob', 1, remove('y'))), outcome: false},
      {asked: await raft.request(withoutSession(set('y', 'a'))), outcome: null},
      {asked: await raft.request(withoutSession(append('z', ''))), outcome: 0},
    ];
    for (const [position, {asked, outcome}] of writes.entries()) {
      const name = `the answer to request ${position + 1}`;
      run.expect(name, asked.answer, NO_OUTCOME, NOT_COMMITTED);
      await raft.commitNext();
      raft.expectAnswer(name, asked.answer, {
        outcome,
        why: 'A write gets the outcome that the store returns for its own entry.',
        whyAtAll: 'The entry of this write is applied, and its client is waiting. null, false ' +
          'and 0 are outcomes too.',
      });
    }
  }),

  directCase({
    step: 3, name: 'direct-answered-is-forgotten', calls: 'kv-server.apply',
    title: 'KvServer.apply forgets a request once it has answered it',
  }, async run => {
    const raft = newLeader(run);
    let answerCount = 0;
    run.act(`handleRequest(…), for ${MANY_REQUESTS} writes`, () => {
      for (let request = 0; request < MANY_REQUESTS; request++) {
        raft.service.handleRequest(withoutSession(set('x', 'a')), () => answerCount++);
      }
    });
    await raft.settle();
    run.act('apply(…), for each of their entries', () => {
      for (const command of raft.uncommitted.splice(0)) raft.applySilently(command);
    });
    await raft.settle();
    run.setUp('requests that have been answered', () => {
      if (answerCount > 0) return;
      run.failInWords({name: 'respond', actual: 'not called', expected: 'called'});
    });
    expectFewValues(run, {
      name: 'your KvServer', count: countHeldValues(raft.service, new Set([raft])),
      after: `${MANY_REQUESTS} answered requests`, max: MANY_REQUESTS / 2,
      why: 'A server that keeps every request runs out of memory.',
    });
  }),

  directCase({
    step: 3, name: 'direct-follower-applies', calls: 'kv-server.apply',
    alsoCalls: ['kv-server.handleRequest'],
    title: 'KvServer.apply gives every write to the store, even on a follower, and skips null',
  }, async run => {
    const raft = newFollower(run, 'S2');
    raft.apply(WRITE);
    raft.apply(null);
    raft.apply(withoutSession(append('x', 'b')));
    raft.becomeLeader();
    await run.setUp('a leader that answers a read', () =>
      raft.expectOutcome(sentBy('bob', 1, get('y')), null));
    await raft.expectOutcome(READ, 'ab',
      'No request waits on a follower, but it may be the next leader. So it applies every write.');
  }),

  directCase({
    step: 3, name: 'direct-read', calls: 'kv-server.handleRequest', alsoCalls: ['kv-server.apply'],
    title: 'handleRequest waits for raft.read(), and only then reads the store',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.request(READ);
    run.expect('the number of calls to raft.submit', raft.uncommitted.length, 0,
      'A read changes nothing, so it needs no entry.');
    const mayLack = 'Until raft.read() resolves, the store may lack writes that other clients ' +
      'have seen.';
    raft.expectSilence(asked, mayLack);

    raft.apply(WRITE);
    await raft.resolveReads(true);
    raft.expectAnswer('the answer', asked.answer, {outcome: 'a', why: mayLack});
  }),

  directCase({
    step: 3, name: 'direct-read-denied', calls: 'kv-server.handleRequest',
    title: 'handleRequest returns no value if raft.read() resolves to false',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.beginRead(READ);
    raft.leaderId = null;
    await raft.resolveReads(false);
    run.expect('the answer', asked.answer, NO_OUTCOME,
      'Another server may lead by now, and may have changed the value.');
  }),

  directTest({
    step: 3, name: 'direct-refusal', calls: 'kv-server.handleRequest',
    title: 'handleRequest names the leader when it refuses, or null if it knows none',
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
  }, async run => {
    const raft = newLeader(run);
    raft.apply(sentBy('ann', 1, remove('x')));
    raft.apply(sentBy('bob', 1, append('x', 'a')));
    const isRetry = 'This request has been applied. Its first answer may have been lost, so the ' +
      'client needs the same outcome again.';
    const isNew = 'This serial is new, so the request is no retry.';
    await raft.expectOutcome(sentBy('ann', 1, remove('x')), false, isRetry);
    await raft.expectOutcome(sentBy('bob', 1, append('x', 'a')), 1, isRetry);
    await raft.expectOutcome(sentBy('bob', 2, append('x', 'a')), 2, isNew);
    await raft.expectOutcome(sentBy('bob', 3, get('x')), 'aa', isNew);
  }),
];

const exactlyOnceTests = [
  directCase({
    step: 4, name: 'direct-twice-in-the-log', calls: 'kv-server.apply',
    title: 'KvServer.apply performs a command once, even if it is in the log twice',
  }, async run => {
    const raft = newFollower(run, 'S2');
    raft.apply(WRITE);
    raft.apply(WRITE);
    raft.becomeLeader();
    await raft.expectOutcome(READ, 'a', 'Two leaders can each submit the same request before ' +
      'either has applied it. The append must still happen exactly once.');
  }),

  directCase({
    step: 4, name: 'direct-every-session', calls: 'kv-store.apply',
    title: 'KvStore.apply keeps a session, however many other clients come',
    work: `a store with ${MANY_CLIENTS} clients`,
  }, async run => {
    const raft = newLeader(run);
    raft.apply(WRITE);
    run.act(`${MANY_CLIENTS} other clients set y`, () => {
      for (let client = 0; client < MANY_CLIENTS; client++) {
        if (client % CLIENTS_PER_STRETCH === 0) run.beginLongWork?.();
        raft.applySilently(sentBy(`guest${client}`, 1, set('y', 'b')));
      }
    }, 'apply');
    const why = 'A retry can come at any time. Without its session, it is performed again.';
    await raft.expectOutcome(WRITE, 1, why);

    const newest = sentBy('zoe', 1, append('z', 'a'));
    raft.apply(newest);
    await raft.expectOutcome(newest, 1, why);
  }),
];

const leaderChangeTests = [
  directCase({
    step: 5, name: 'direct-leadership-ended', calls: 'kv-server.leadershipEnded',
    title: 'leadershipEnded gives no outcome to a waiting write',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.submitWrite(WRITE);
    await loseLeadership(run, raft);
    expectRefusal(run, asked.answer, null);
  }),

  directCase({
    step: 5, name: 'direct-another-entry', calls: 'kv-server.apply',
    title: 'KvServer.apply does not answer a write with the outcome of another leader\'s entry',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.submitWrite(WRITE);
    await loseLeadership(run, raft);
    raft.leaderId = 'S2';
    raft.apply(sentBy('bob', 1, append('y', 'abc')));
    await raft.settle();
    run.expect('the answer to ann', asked.answer, NO_OUTCOME, 'A new leader can put another ' +
      'entry at the same index. Only index and term together name an entry.');
  }),

  directTest({
    step: 5, name: 'direct-leads-again', calls: 'kv-server.leadershipEnded',
    title: 'leadershipEnded forgets the waiting requests, so that a later retry is answered',
  }, [{command: WRITE, outcome: 1}, {command: READ, outcome: null}], async (run, row) => {
    const raft = newLeader(run);
    await (row.command === READ ? raft.beginRead(READ) : raft.submitWrite(WRITE));
    await loseLeadership(run, raft);
    await raft.resolveReads(false);
    raft.apply(null);
    raft.becomeLeader();
    raft.expectAnswer('the answer to the retry', await raft.perform(row.command), {
      outcome: row.outcome,
      whyAtAll: 'This server leads again. What the first request waited for will never come, so ' +
        'the retry must not wait for it too.',
    });
  }),
];

/** Applies a command many times, while the disk grows from `storedBytes` on. */
async function applyMany(run: CaseRun, raft: PlayedRaft, command: KvCommand): Promise<void> {
  const {snapshotBytes, storedBytes} = raft;
  run.given(`raft.snapshotBytes is ${snapshotBytes}, and raft.storedBytes is ${storedBytes}`);
  run.act(`apply(…), ${ENTRIES_BEFORE_SNAPSHOT} times with ${asCode(command)}`, () => {
    for (let entry = 0; entry < ENTRIES_BEFORE_SNAPSHOT; entry++) {
      raft.storedBytes++;
      raft.applySilently(command);
    }
  });
  await raft.settle();
}

function noteDisk(run: CaseRun, {snapshotBytes, storedBytes}: PlayedRaft): void {
  run.noteSettings({snapshotBytes, storedBytes});
}

/** Lets a server apply entries until a snapshot is long overdue, and returns its last one. */
async function fillDisk(run: CaseRun, raft: PlayedRaft, command: KvCommand): Promise<Snapshot> {
  raft.snapshotBytes = SNAPSHOT_BYTES;
  raft.storedBytes = 8 * SNAPSHOT_BYTES;
  await applyMany(run, raft, command);
  if (raft.snapshots.length === 0) noteDisk(run, raft);
  const isSome = anyValueThat('at least 1', count => count !== 0);
  run.expect('the number of calls to raft.takeSnapshot', raft.snapshots.length, isSome,
    'raft.storedBytes is far above the limit. Without snapshots, the log fills the disk.');
  expectPlainJson(run, raft.lastSnapshotData, 'the data for raft.takeSnapshot');
  return raft.snapshots.at(-1)!;
}

const snapshotTests = [
  directTest({
    step: 7, name: 'direct-no-snapshot', calls: 'kv-server.apply',
    title: 'KvServer.apply takes no snapshot far below the limit, or if the limit is null',
  }, [
    {snapshotBytes: null, storedBytes: 5_000}, {snapshotBytes: 100_000, storedBytes: 5_000},
  ], async (run, disk) => {
    const raft = Object.assign(newLeader(run), disk);
    await applyMany(run, raft, withoutSession(set('x', 'a')));
    noteDisk(run, raft);
    run.expect('the number of calls to raft.takeSnapshot', raft.snapshots.length, 0,
      disk.snapshotBytes === null
        ? 'null means that no snapshot is wanted. Note that 5000 > null is true in JavaScript.'
        : 'Each snapshot copies the whole state, and the disk is far below its limit.');
  }),

  directCase({
    step: 7, name: 'direct-snapshot-due', calls: 'kv-server.apply',
    title: 'KvServer.apply takes a snapshot above the limit, even on a follower',
  }, async run => {
    await fillDisk(run, newFollower(run, 'S2'), withoutSession(set('x', 'a')));
  }),

  directTest({
    step: 7, name: 'direct-server-restores', calls: 'kv-server.restore',
    alsoCalls: ['kv-server.apply'],
    title: 'KvServer.restore replaces the keys and the sessions, even if no key is left',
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
    await raft.expectOutcome(READ, null,
      'An entry in the snapshot has deleted x, and this server never sees that entry.');
    if (second.session === null) return;
    await raft.expectOutcome(second, true, 'An entry in the snapshot has performed this request. ' +
      'Only the snapshot\'s sessions know its outcome.');
  }),

  directCase({
    step: 7, name: 'direct-restore-gives-no-outcome', calls: 'kv-server.restore',
    title: 'KvServer.restore gives no outcome to a write whose entry was replaced',
  }, async run => {
    const raft = newLeader(run);
    const asked = await raft.submitWrite(WRITE);
    run.given('S2 has put other writes at the same indexes, and took a snapshot');
    const silentRun = run.withoutStory();
    const other = new PlayedRaft(silentRun);
    const snapshot = await fillDisk(silentRun, other, withoutSession(set('y', 'b')));

    await loseLeadership(run, raft);
    raft.leaderId = 'S2';
    raft.restore(snapshot);
    await raft.settle();
    run.expect('the answer to ann', asked.answer, NO_OUTCOME, 'A snapshot that covers the index ' +
      'of a write need not include that write. Another leader may have replaced its entry.');
  }),

  directCase({
    step: 7, name: 'direct-snapshot-index', calls: 'kv-server.apply',
    alsoCalls: ['kv-server.restore'],
    title: 'KvServer.apply gives takeSnapshot the index of the last entry in the saved state',
  }, async run => {
    const snapshot = await run.setUp('a snapshot', () =>
      fillDisk(run, newFollower(run, 'S2'), withoutSession(append('x', 'a'))));
    const restarted = new PlayedRaft(run.withoutStory());
    restarted.restore(snapshot);
    const answer = await restarted.perform(READ);
    const value = answer?.ok === true ? answer.outcome : null;
    // The test of restore reports one that brings nothing back.
    if (typeof value !== 'string') return;
    const appendCount = value.length;
    run.expect(`the index of a snapshot with ${appendCount} appends`, snapshot.index, appendCount,
      'After a restore, the entries after that index are applied. With another index, an entry ' +
        'is applied twice or never.');
  }),
];

export const tests = [...requestTests, ...exactlyOnceTests, ...leaderChangeTests, ...snapshotTests];
