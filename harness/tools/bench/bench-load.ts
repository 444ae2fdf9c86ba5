/**
 * Clients that ask a real cluster as fast as it answers, one question under way each.
 *
 * Promises: costs little itself, and about the same for the kit's cluster and for etcd: requests
 * are bytes made beforehand, replies are only counted.
 * Read next: bench-cluster.ts.
 */
import net from 'node:net';
import RedisParser from 'redis-parser';
import {EtcdClient, etcdGet, etcdSet} from './etcd-client';

const KEYS = 1_000;
const VALUE = 'v'.repeat(256);

export type LoadOp = 'set' | 'get' | 'incr';

export interface LoadOptions {
  readonly port: number;
  readonly op: LoadOp;
  readonly clients: number;
  /** Whether etcd listens at the port; else it is the kit's cluster. */
  readonly isEtcd?: boolean;
}

export interface LoadResult {
  readonly count: number;
  readonly aSecond: number;
  /** Latencies in ms. */
  readonly p50: number;
  readonly p99: number;
  readonly longest: number;
}

/** One connection that asks the same kind of question again and again. */
interface LoadClient {
  /** Rejects if the question is refused. */
  ask(): Promise<unknown>;
  close(): void;
}

export class LoadClients {
  private readonly clients: readonly LoadClient[];

  constructor({port, op, clients, isEtcd = false}: LoadOptions) {
    const make = isEtcd ? etcdClients(port, op) : redisClients(port, op);
    this.clients = Array.from({length: clients}, make);
  }

  /** All ask, again and again. @throws Error if any is refused. */
  async runFor(ms: number): Promise<LoadResult> {
    const began = performance.now();
    const until = began + ms;
    const each = await Promise.all(this.clients.map(client => latenciesUntil(client, until)));
    const latencies = each.flat();
    latencies.sort((a, b) => a - b);
    const tookMs = performance.now() - began;
    const at = (part: number): number => latencies[Math.floor(part * latencies.length)] ?? 0;
    const {length: count} = latencies;
    return {
      count, aSecond: count / tookMs * 1000, p50: at(0.5), p99: at(0.99),
      longest: latencies.at(-1) ?? 0,
    };
  }

  /** One question of one client; false if it was refused or not answered. */
  async once(): Promise<boolean> {
    try {
      await this.clients[0]!.ask();
      return true;
    } catch {
      return false;
    }
  }

  close(): void {
    for (const client of this.clients) client.close();
  }
}

/** How often the server at this port has synced its file. */
export async function syncsOf(port: number): Promise<number> {
  const client = new RedisClient(port);
  const info = await client.ask(encode(['INFO', 'persistence'])) as string;
  client.close();
  return Number(/records_syncs:(\d+)/.exec(info)?.[1]);
}

/** Returns the latencies of all its questions. */
async function latenciesUntil(client: LoadClient, untilMs: number): Promise<number[]> {
  const latencies: number[] = [];
  for (let now = performance.now(); now < untilMs;) {
    await client.ask();
    const answered = performance.now();
    latencies.push(answered - now);
    now = answered;
  }
  return latencies;
}

function redisClients(port: number, op: LoadOp): () => LoadClient {
  const requests = requestsOf(key => encode(
    op === 'set' ? ['SET', key, VALUE] : op === 'get' ? ['GET', key] : ['INCR', 'counter']));
  return () => {
    const client = new RedisClient(port);
    return {ask: () => client.ask(anyOf(requests)), close: () => client.close()};
  };
}

function etcdClients(port: number, op: LoadOp): () => LoadClient {
  if (op === 'incr') throw new Error('etcd has no INCR');
  const requests = requestsOf(key => (op === 'set' ? etcdSet(key, VALUE) : etcdGet(key)));
  return () => {
    const client = new EtcdClient(port);
    return {ask: () => client.ask(anyOf(requests)), close: () => client.close()};
  };
}

class RedisClient {
  private readonly socket: net.Socket;
  /** The one question under way. */
  private waiting: {resolve(reply: unknown): void; reject(error: Error): void} | undefined;

  constructor(port: number) {
    const parser = new RedisParser({
      returnReply: reply => this.waiting?.resolve(reply),
      returnError: error => this.waiting?.reject(error),
      returnFatalError: error => this.waiting?.reject(error),
    });
    this.socket = net.connect({host: '127.0.0.1', port}).setNoDelay(true);
    this.socket.on('data', (bytes: Buffer) => parser.execute(bytes));
    this.socket.on('error', () => undefined);
    this.socket.on('close', () => this.waiting?.reject(new Error('the connection is over')));
  }

  ask(request: Buffer): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.waiting = {resolve, reject};
      this.socket.write(request);
    });
  }

  close(): void {
    this.socket.destroy();
  }
}

/** Made once: a client that builds its requests would be measured, too. */
function requestsOf<Request>(requestFor: (key: string) => Request): readonly Request[] {
  return Array.from({length: KEYS}, (_, n) => requestFor(`key:${n}`));
}

function anyOf<Request>(requests: readonly Request[]): Request {
  return requests[Math.floor(Math.random() * requests.length)]!;
}

function encode(words: readonly string[]): Buffer {
  return Buffer.from(`*${words.length}\r\n` +
    words.map(word => `$${word.length}\r\n${word}\r\n`).join(''));
}
