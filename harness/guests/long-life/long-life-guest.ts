/**
 * A program that lets a student's log and service live long in a single input, and says what that
 * leaves behind, and what it costs.
 *
 * No messages, no disk and no time: only the entries, thousands of them.
 * Promises: the same code gives the same answers on every host. Where memory is asked for, the
 * answer is yes or no, with much room between the two. Nobody else runs before the answer, also
 * where the student's code waits for promises.
 * Read next: kept-memory.ts, seen-values.ts; tests/7-kv/long-life.ts, which asks.
 */
import type {KvAnswer, KvCommand, KvOperation, RaftService} from '#raft';
import {KvServer} from '#solution/kv-server';
import {KvStore} from '#solution/kv-store';
import {RaftLog} from '#solution/log';
import type {Guest, GuestContext} from '../../host/guest';
import {findGrownField} from './grown-field';
import type {Workload} from './grown-field';
import {bytesKeptBy, keepsMoreThan} from './kept-memory';
import {answerLongCalls} from './long-work';
import {SeenValues} from './seen-values';

export interface LifeCalls {
  /** A log gets entries, and forgets them soon after: whether it keeps what they weigh. */
  readonly log: {readonly entries: number; readonly characters: number};
  /** A client asks again and again for small things: whether more is kept than `bytesMost`. */
  readonly requests: {readonly requests: number; readonly bytesMost: number};
  /** How often a value is looked at by entries that change another one. */
  readonly state: {readonly keys: number; readonly entries: number};
  /** How often a state is handed over while entries are applied and the disk stays too full. */
  readonly snapshots: {readonly entries: number};
}

const CLIENT = 'C1-of-a-long-life';
/** Entries that a log holds before it forgets them. */
const HELD = 50;
/** How many promises in a row a service may wait for before it does the next thing. */
const TURNS = 5;

export function boot(context: GuestContext): Guest {
  const {progress = () => undefined} = context;
  return answerLongCalls(context, {
    log: (given: LifeCalls['log']) => keepsEntries(given, progress),
    requests: (given: LifeCalls['requests']) => keepsRequests(given, progress),
    logField: (given: LifeCalls['log']) =>
      findGrownField(logWorkload(given), given.entries, progress),
    requestsField: ({requests}: LifeCalls['requests']) =>
      findGrownField(serviceWorkload(), requests, progress),
    state: (given: LifeCalls['state']) => looksAtState(given),
    snapshots: (given: LifeCalls['snapshots']) => countSnapshots(given),
  });
}

async function keepsEntries(given: LifeCalls['log'], progress: () => void): Promise<boolean> {
  const {entries, characters} = given;
  const {work} = logWorkload(given);
  return await bytesKeptBy(() => work(entries), progress) > entries * characters / 4;
}

function logWorkload({characters}: LifeCalls['log']): Workload {
  const log = new RaftLog();
  const filling = 'x'.repeat(characters);
  let index = 0;
  const work = (times: number): void => {
    for (let n = 0; n < times; n++) {
      index++;
      // Text of its own, and not a view of the filling.
      const command = JSON.parse(JSON.stringify(`${index} ${filling}`)) as string;
      log.append({term: 1, command});
      if (index % HELD === 0) log.discardThrough(index);
    }
  };
  return {subject: log, work};
}

/** The first requests do not count: some are remembered, and that is well. */
async function keepsRequests(
  {requests, bytesMost}: LifeCalls['requests'], progress: () => void,
): Promise<boolean> {
  const {work} = serviceWorkload();
  await work(requests / 4);
  return keepsMoreThan(bytesMost, () => work(requests), progress);
}

function serviceWorkload(): Workload {
  const service = new Service();
  const work = async (times: number): Promise<void> => {
    for (let n = 0; n < times; n++) await service.ask({op: 'set', key: 'x', value: `${n}`});
  };
  return {subject: service.server, work};
}

function looksAtState({keys, entries}: LifeCalls['state']): number {
  const service = new Service();
  const seen = new SeenValues(KvStore, keys);
  for (let n = 0; n < keys; n++) {
    const set = (value: string): void => service.apply({op: 'set', key: `key ${n}`, value});
    try {
      set(seen.make());
    } catch {
      // It takes nothing but text. Then only copies of the whole state are seen.
      set('a value');
    }
  }
  const before = seen.looks;
  for (let n = 0; n < entries; n++) service.apply({op: 'set', key: 'x', value: `${n}`});
  return seen.looks - before;
}

function countSnapshots({entries}: LifeCalls['snapshots']): number {
  const service = new Service({snapshotBytes: 1_000, storedBytes: 9_000});
  for (let n = 0; n < entries; n++) service.apply({op: 'set', key: 'x', value: `${n}`});
  return service.snapshots;
}

/** A disk that is never full. */
const ROOMY = {snapshotBytes: 1_000_000_000, storedBytes: 1_000};

/** A student's service on top of a leader that commits at once, and whose disk never changes. */
class Service {
  snapshots = 0;
  readonly server: KvServer;
  private index = 0;
  private serial = 0;

  constructor(disk: Pick<RaftService, 'snapshotBytes' | 'storedBytes'> = ROOMY) {
    this.server = new KvServer({
      ...disk, self: 'S1', leaderId: 'S1',
      submit: () => ({index: ++this.index, term: 1}),
      read: () => Promise.resolve(true),
      takeSnapshot: () => { this.snapshots++; }, log: () => undefined,
    });
  }

  /** The only client asks, and has been answered when this resolves. */
  async ask(operation: KvOperation): Promise<void> {
    const [command, before] = [this.commandOf(operation), this.index];
    this.server.handleRequest(command, (_answer: KvAnswer) => undefined);
    for (let turn = 0; turn < TURNS && this.index === before; turn++) await null;
    if (this.index === before) this.index++;
    this.server.apply(this.index, 1, command);
    for (let turn = 0; turn < TURNS; turn++) await null;
  }

  /** An entry that another server has submitted. */
  apply(operation: KvOperation): void {
    this.server.apply(++this.index, 1, this.commandOf(operation));
  }

  private commandOf(operation: KvOperation): KvCommand {
    return {session: {clientId: CLIENT, serial: ++this.serial}, operation};
  }
}
