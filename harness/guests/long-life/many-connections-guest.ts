/**
 * A program that opens thousands of connections to a student's Transport in a single input, ends
 * each of them, and says whether they are kept.
 *
 * Each has said who speaks and brought a message, and is heavy, so that one kept is noticed.
 * Read next: kept-memory.ts; tests/7-kv/long-life.ts, which asks.
 */
import type {Connection} from '#raft';
import {Transport} from '#solution/transport';
import type {Guest, GuestContext} from '../../host/guest';
import {findGrownField} from './grown-field';
import type {Workload} from './grown-field';
import {bytesKeptBy} from './kept-memory';
import {answerLongCalls} from './long-work';

export interface ConnectionCalls {
  readonly kept: {readonly connections: number; readonly characters: number};
}

const TURNS = 5;
const BYTES_MAX = 10_000;
const FRAMES = Buffer.concat([{from: 'S2'}, 'hello'].map(message => {
  const text = Buffer.from(JSON.stringify(message));
  const length = Buffer.alloc(4);
  length.writeUInt32BE(text.length);
  return Buffer.concat([length, text]);
}));

export function boot(context: GuestContext): Guest {
  const {progress = () => undefined} = context;
  return answerLongCalls(context, {
    kept: (given: ConnectionCalls['kept']) => keepsConnections(given, progress),
    keptField: (given: ConnectionCalls['kept']) =>
      findGrownField(transportWorkload(given), given.connections, progress),
  });
}

async function keepsConnections(
  given: ConnectionCalls['kept'], progress: () => void,
): Promise<boolean> {
  const {connections, characters} = given;
  const {subject: transport, work} = transportWorkload(given);
  const bytes = await bytesKeptBy(() => work(connections), progress);
  transport.close();
  return bytes > connections * characters / 4;
}

function transportWorkload({characters}: ConnectionCalls['kept']): Workload<Transport> {
  let accept: (connection: Connection) => void = () => undefined;
  const transport = new Transport({
    self: 'S1', servers: ['S1', 'S2'], reconnectMs: 50, queuedBytesMax: BYTES_MAX,
    frameBytesMax: BYTES_MAX, deliver: () => undefined,
    sockets: {
      listen: listener => { accept = listener; },
      connect: () => Promise.reject(new Error('S2 refuses')),
    },
  });
  const filling = 'x'.repeat(characters);
  const work = async (times: number): Promise<void> => {
    for (let n = 0; n < times; n++) {
      // Text of its own, and not a view of the filling.
      const connection = new ShortConnection(JSON.parse(JSON.stringify(`${n} ${filling}`)));
      accept(connection);
      for (let turn = 0; turn < TURNS; turn++) await null;
      connection.live();
      for (let turn = 0; turn < TURNS; turn++) await null;
    }
  };
  return {subject: transport, work};
}

class ShortConnection implements Connection {
  readonly bytesQueued = 0;
  private hears: (bytes: Uint8Array) => void = () => undefined;
  private isClosed = false;
  private readonly ends: (() => void)[] = [];

  constructor(readonly weight: string) {}

  write(): void {
    // The other side does not read.
  }

  close(): void {
    this.isClosed = true;
  }

  onBytes(listener: (bytes: Uint8Array) => void): void {
    this.hears = listener;
  }

  onClose(listener: () => void): void {
    this.ends.push(listener);
  }

  /** The other server speaks and hangs up. */
  live(): void {
    if (!this.isClosed) this.hears(Uint8Array.from(FRAMES));
    for (const listener of this.ends) listener();
  }
}
