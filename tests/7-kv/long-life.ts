/**
 * What a long life costs a log and a service: memory, and work that grows with the state.
 *
 * No clock is read. Memory is what is left after a collection; work is how often values are looked
 * at (harness/guests/long-life).
 * Read next: b-07-cost.spec.ts, c-06-go-4b.spec.ts.
 */
import {userOf} from '../../harness/world/lab-failure';
import type {LifeCalls} from '../../harness/guests/long-life/long-life-guest';
import type {ConnectionCalls} from '../../harness/guests/long-life/many-connections-guest';
import {LabFailure} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import {explainLeak, liveLong} from '../6-timing/long-life';

function live<Name extends keyof LifeCalls>(
  scene: Pick<Scene, 'world' | 'addBox'>, name: Name, given: LifeCalls[Name],
): Promise<unknown> {
  return liveLong(scene, {program: 'longLife', name, given});
}

/** A log that is always cut soon stays small. @throws LabFailure */
export async function expectForgetfulLog(scene: Pick<Scene, 'world' | 'addBox'>): Promise<void> {
  const entries = 10_000;
  const given = {entries, characters: 1_000};
  if (await live(scene, 'log', given) !== true) return;
  throw new LabFailure({
    kind: 'contract', rule: 'log-forgets-what-it-discards',
    claim: `RaftLog keeps most of ${entries} entries in memory after discardThrough — the ` +
      'entries that a snapshot covers must be freed.',
    facts: [
      {who: 'the test', what: `appended ${entries} entries of 1,000 characters each`},
      {who: '', what: 'and discarded them, 50 at a time: 10 MB in all'},
      {who: 'the log', what: 'held on to more than a quarter of that at the end'},
    ],
    why: {
      source: '§7, Figure 12',
      text: 'A log grows with every command of every client. Snapshots are meant to keep it ' +
        'short. A server that only moves lastIncludedIndex eventually runs out of memory.',
    },
    code: [],
    hint: 'After discardThrough, what still refers to the entries up to lastIncludedIndex?',
    functions: ['log.discardThrough'],
    ...await explainLeak(scene, {
      name: 'log', given, work: `${entries} entries were appended and discarded`,
      functionsFor: () => ['log.discardThrough'],
    }),
  });
}

const SERVICE_FILES = new Map([['KvServer', 'kv-server'], ['KvStore', 'kv-store']]);

/** A client that asks again and again leaves one session, not a thousand answers. */
export async function expectForgottenRequests(
  scene: Pick<Scene, 'world' | 'addBox'>,
): Promise<void> {
  const requests = 20_000;
  const given = {requests, bytesMost: 400_000};
  if (await live(scene, 'requests', given) !== true) return;
  throw new LabFailure({
    kind: 'contract', rule: 'service-forgets-old-requests',
    claim: `KvServer still holds data for each of ${requests} answered requests from one client ` +
      '— it must keep only a client\'s last request.',
    facts: [
      {who: 'the test', what: `set one key ${requests} times, as one client, one after the other`},
      {who: 'service', what: 'has grown by more than 20 bytes of memory for each of them'},
    ],
    why: {
      source: '§8',
      text: 'A client sends its next request only after it gets an answer, so an earlier request ' +
        'can only be a late copy. A server that remembers them all eventually runs out of ' +
        'memory, and its snapshots grow too.',
    },
    code: [],
    hint: 'What is added for each request, and where is it removed?',
    functions: ['kv-store.apply', 'kv-server.handleRequest', 'kv-server.apply'],
    ...await explainLeak(scene, {
      name: 'requests', given, work: `${requests} requests`,
      functionsFor: ({className, field}) => {
        const file = SERVICE_FILES.get(className);
        return file === undefined ? [] : [`${file}.apply`, userOf(file, field)];
      },
    }),
  });
}

const STATE = {keys: 200, entries: 200};

/** Counts a service's looks at values that no entry changes. Undefined if they are few enough. */
export async function findTooManyLooks(
  scene: Pick<Scene, 'world' | 'addBox'>,
): Promise<{readonly looks: number; readonly most: number} | undefined> {
  const looks = Number(await live(scene, 'state', STATE) ?? 0);
  const most = STATE.keys * STATE.entries / 10;
  return looks > most ? {looks, most} : undefined;
}

/** An entry costs what it changes, however much else is stored. @throws LabFailure */
export async function expectUntouchedState(scene: Pick<Scene, 'world' | 'addBox'>): Promise<void> {
  const found = await findTooManyLooks(scene);
  if (found === undefined) return;
  const {keys, entries, looks, most} = {...STATE, ...found};
  throw new LabFailure({
    kind: 'cost', rule: 'service-leaves-other-keys-alone',
    claim: `Too many accesses to stored values: ${looks}, at most ${most} allowed for ${entries} ` +
      `writes to one key, in a store with ${keys} other keys.`,
    facts: [
      {who: 'the test', what: `stored ${keys} keys, and then set another one ${entries} times`},
      {who: 'the disk', what: 'held far less than snapshotBytes, so no snapshot was due'},
    ],
    why: {
      source: '§7',
      text: 'A state may be large. A server that copies or measures all of it at every entry ' +
        'gets slower with each key, and a cluster is as slow as its servers.',
    },
    code: [],
    hint: 'Does apply call KvStore.snapshot, or measure the state, even when no snapshot is due?',
    functions: ['kv-server.apply', 'kv-store.apply'],
  });
}

/** A transport forgets connections that are over. @throws LabFailure */
export async function expectForgottenConnections(
  scene: Pick<Scene, 'world' | 'addBox'>,
): Promise<void> {
  const connections = 2_000;
  const given = {connections, characters: 5_000} satisfies ConnectionCalls['kept'];
  if (await liveLong(scene, {program: 'manyConnections', name: 'kept', given}) !== true) return;
  throw new LabFailure({
    kind: 'contract', rule: 'transport-forgets-connections',
    claim: `Transport keeps most of ${connections} closed connections in memory — it must forget ` +
      'a connection once it has ended.',
    facts: [
      {who: 'the test', what: `opened ${connections} connections to S1, one after the other`},
      {who: '', what: 'each carried an introduction and a message, and then closed'},
      {who: 'S1', what: 'held on to more than a quarter of them at the end'},
    ],
    why: {
      source: 'labs/7-kv/d-runtime.md, "Before you start"',
      text: 'A server that restarts again and again opens a new connection each time. If the ' +
        'others keep the old ones, they eventually run out of memory.',
    },
    code: [],
    hint: 'Where do you store a connection that you accept, and what removes it in onClose?',
    functions: ['transport.Transport'],
    ...await explainLeak(scene, {
      name: 'kept', given, work: `${connections} connections have ended`,
      // Each accepted connection gets a decoder. The field would also lead to close().
      functionsFor: () => [userOf('transport', 'FrameDecoder'), 'transport.Transport'],
    }),
  });
}

/** Entries that are applied in one input, while the disk stays as it is. @throws LabFailure */
export async function expectFewSnapshots(scene: Pick<Scene, 'world' | 'addBox'>): Promise<void> {
  const entries = 300;
  const count = Number(await live(scene, 'snapshots', {entries}) ?? 0);
  const most = entries / 3;
  if (count <= most) return;
  throw new LabFailure({
    kind: 'cost', rule: 'snapshots-pay-for-themselves',
    claim: `Too many snapshots: ${count}, at most ${most} allowed for ${entries} entries that ` +
      'are applied in a row.',
    facts: [
      {who: 'the disk', what: 'held more than snapshotBytes, as it does after a long absence'},
      {who: 'the test', what: `applied ${entries} entries, and the disk was not written meanwhile`},
    ],
    why: {
      source: '§7',
      text: 'storedBytes drops only when the kit writes the snapshot, and it may apply many ' +
        'entries before that. A server that ignores this copies its whole state for each of them.',
    },
    code: [],
    hint: 'How does your server know that it has already handed over a snapshot that is not on ' +
      'the disk yet?',
    functions: ['kv-server.apply'],
  });
}
