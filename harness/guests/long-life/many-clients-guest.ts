/**
 * A program that gives a student's service thousands of clients, and a student's client thousands
 * of operations. Raft below the service is played, and so are the client's servers.
 *
 * Promises: code that waits for a timer gets the answer null, because no time passes here.
 * Read next: long-work.ts; tests/7-kv/c-extremes.ts, which asks.
 */
import type {Json, KvAnswer, KvCommand, KvRequest, RaftService, Service} from '#raft';
import {KvClient} from '#solution/kv-client';
import {KvServer} from '#solution/kv-server';
import type {Guest, GuestContext} from '../../host/guest';
import {answerLongCalls, holdsSoon} from './long-work';
import {RisingSerials} from './rising-serials';

const LIMIT_BYTES = 100_000_000;
/** A service may apply this many entries with a full disk before it hands over a snapshot. */
const ENTRIES_UNTIL_SNAPSHOT = 10;
/** This many entries are one step. Its counted limit stops a service that copies all its keys. */
const ENTRIES_PER_STRETCH = 2_000;
/** Played requests are no effects, so the limit of a client's box does not see them. */
const REQUESTS_MAX = 500;

export function boot(context: GuestContext): Guest {
  const service = new PlayedService(context);
  return answerLongCalls(context, {
    serve: ({first, last}: {readonly first: number; readonly last: number}) => {
      for (let client = first; client <= last; client++) service.applyFirstCommand(client);
      return {};
    },
    retry: ({client}: {readonly client: number}) => {
      service.applyFirstCommand(client);
      return service.read(`key ${client}`);
    },
    readKey: ({client}: {readonly client: number}) => service.read(`key ${client}`),
    restore: () => service.restartFromSnapshot(),
    perform: ({count}: {readonly count: number}) => performMany(count, context),
  });
}

class PlayedService {
  private index = 0;
  private storedBytes = 1_000;
  private snapshot: {readonly index: number; readonly text: string} | undefined;
  private server: Service;

  constructor(private readonly context: GuestContext) {
    this.server = new KvServer(this.newRaft());
  }

  /** Each client appends 'a' to a key of its own. */
  applyFirstCommand(client: number): void {
    this.apply({
      session: {clientId: `client ${client}`, serial: 1},
      operation: {op: 'append', key: `key ${client}`, value: 'a'},
    });
  }

  async read(key: string): Promise<object | null> {
    const answers: KvAnswer[] = [];
    await holdsSoon(() => false);
    this.server.handleRequest({session: null, operation: {op: 'get', key}}, answer => {
      answers.push(answer);
    });
    await holdsSoon(() => answers.length > 0);
    return answers[0]?.ok === true ? {[JSON.stringify(key)]: answers[0].outcome} : null;
  }

  /** Fills the disk until a snapshot is handed over, and gives that to a new service. */
  async restartFromSnapshot(): Promise<object | null> {
    this.snapshot = undefined;
    this.storedBytes = 8 * LIMIT_BYTES;
    for (let entry = 0; entry < ENTRIES_UNTIL_SNAPSHOT; entry++) {
      this.apply({session: null, operation: {op: 'set', key: 'filler', value: `${entry}`}});
      if (await holdsSoon(() => this.snapshot !== undefined)) break;
    }
    return this.restart();
  }

  private restart(): object | null {
    const {snapshot, context} = this;
    if (snapshot === undefined) return null;
    const loaded = context.loadAgain('#solution/kv-server') as {readonly KvServer: typeof KvServer};
    this.index = snapshot.index;
    this.storedBytes = snapshot.text.length;
    this.server = new loaded.KvServer(this.newRaft());
    this.server.restore(snapshot.index, JSON.parse(snapshot.text) as Json);
    return {};
  }

  private apply(command: KvCommand): void {
    if (this.index % ENTRIES_PER_STRETCH === 0) this.context.progress?.();
    this.server.apply(++this.index, 1, command);
  }

  private newRaft(): RaftService {
    const storedBytes = (): number => this.storedBytes;
    return {
      self: 'S1', leaderId: 'S1', snapshotBytes: LIMIT_BYTES,
      get storedBytes() { return storedBytes(); },
      submit: () => null, read: () => Promise.resolve(true), log: () => undefined,
      takeSnapshot: (index, data) => { this.snapshot = {index, text: JSON.stringify(data)}; },
    };
  }
}

/** A server answers each request at once. Stops at the first serial that does not rise. */
async function performMany(count: number, {progress, halt}: GuestContext): Promise<object | null> {
  const requests: KvRequest[] = [];
  const client = new KvClient({
    self: 'C1', servers: ['S1'], requestTimeoutMs: 200, log: () => undefined,
    send: (_to, message) => {
      if (message.type !== 'KvRequest' || requests.push(message) <= REQUESTS_MAX) return;
      const flood = new Error(`sent more than ${REQUESTS_MAX} requests without waiting`);
      halt?.(Object.assign(flood, {name: 'Flood'}));
    },
  });
  const serials = new RisingSerials();
  for (let operation = 1; operation <= count; operation++) {
    progress?.();
    const done = client.append('x', 'a');
    if (requests.length === 0 && !await holdsSoon(() => requests.length > 0)) return null;
    const {clientId, serial} = requests.splice(0)[0]!;
    const serialBefore = serials.note({clientId, serial});
    if (serialBefore !== undefined) return {operation, serial, serialBefore};
    // Results never arrive in the input that sent the request.
    await null;
    client.receive('S1', {clientId, serial, ok: true, outcome: operation});
    await done;
  }
  return {};
}
