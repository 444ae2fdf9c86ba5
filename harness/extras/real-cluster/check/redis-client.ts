/**
 * A Redis client that writes down what it was answered: it asks once, and never again by itself.
 *
 * Read next: answers.ts; load.ts, which knows what to ask.
 */
import type {KvInput, KvOutput} from '../../../linearizability/kv-model';
import type {ServerId} from '../../../raft/messages';
import type {ServerAddress} from '../redis/command';
import {RedisConnection} from '../redis/redis-connection';
import type {RedisAnswer} from '../redis/redis-connection';
import type {Answer, Answers} from './answers';
import type {PaddedValues} from './padded-values';

export interface RedisClientParts {
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly answers: Answers;
  readonly values: PaddedValues;
  /** How a history names a server; by its id if absent. */
  nameOf?(server: ServerId): string;
}

export class RedisClient {
  private connection: RedisConnection | undefined;

  /** @param server to which it talks until it is told another one. */
  constructor(
    readonly name: string, private readonly parts: RedisClientParts, private server: ServerId,
  ) {}

  /** Many may be asked at once: they share the connection. */
  ask(input: KvInput, withinMs: number): Promise<Answer> {
    const {answers, addresses} = this.parts;
    const {server} = this;
    if (this.connection?.isOver !== false) {
      this.connection = new RedisConnection(addresses[server]!);
    }
    const {connection} = this;
    return answers.record(this.name, input, async () => {
      const tooLate = setTimeout(() => connection.end(), withinMs);
      const reply = await connection.ask(this.wordsOf(input));
      clearTimeout(tooLate);
      return this.meaningOf(reply, input, server);
    });
  }

  /** To the server that leads, as a refusal named it, or to any other one. */
  turnTo(server: ServerId): void {
    if (server === this.server) return;
    this.end();
    this.server = server;
  }

  serverAt(port: number | undefined): ServerId | undefined {
    return Object.entries(this.parts.addresses).find(([, address]) => address.port === port)?.[0];
  }

  end(): void {
    this.connection?.end();
    this.connection = undefined;
  }

  private wordsOf(input: KvInput): readonly string[] {
    const {values} = this.parts;
    const {key} = input;
    switch (input.op) {
      case 'get': return ['GET', key];
      case 'set': return ['SET', key, values.onWire(input.value)];
      case 'delete': return ['DEL', key];
      case 'append': return ['APPEND', key, input.value];
      case 'compareAndSet': return input.expected === null
        ? ['SETNX', key, values.onWire(input.value)]
        : ['CAS', key, values.onWire(input.expected), values.onWire(input.value)];
    }
  }

  private meaningOf(reply: RedisAnswer, {op}: KvInput, server: ServerId): Answer {
    if (reply === undefined) return {kind: 'unknown'};
    if (typeof reply === 'object' && reply !== null) return refusalOf(reply.error);
    const name = this.parts.nameOf?.(server) ?? server;
    return {kind: 'done', server: name, output: this.outputOf(reply, op)};
  }

  private outputOf(reply: string | number | null, op: KvInput['op']): KvOutput {
    switch (op) {
      case 'get': return typeof reply === 'string' ? this.parts.values.inHistory(reply) : reply;
      case 'set': return null;
      case 'append': return reply;
      default: return reply === 1;
    }
  }
}

/** Two errors say that nothing was done; any other leaves it open. */
function refusalOf(error: string): Answer {
  const [, port] = /^MOVED \d+ [^:]+:(\d+)$/.exec(error) ?? [];
  if (port !== undefined) return {kind: 'refused', port: Number(port)};
  return {kind: error.startsWith('CLUSTERDOWN') ? 'refused' : 'unknown'};
}
