/**
 * Clients that use a few shards of real groups, while these move and servers fall.
 *
 * Some are the subject's own ShardClient, whose answers get lost: only a session tells what was
 * done already. Some are plain Redis clients, which ask once. Two ask the groups themselves and
 * care for no configuration: one stays with a group as long as that serves it, and one tries the
 * other group each time.
 * Read next: moves.ts; ../../check/answers.ts, which judges.
 */
import {setTimeout as wait} from 'node:timers/promises';
import type {KvInput, KvOutput} from '../../../../linearizability/kv-model';
import {Chance} from '../../../../world/chance';
import type {Answer} from '../../check/answers';
import {Answers} from '../../check/answers';
import {PaddedValues} from '../../check/padded-values';
import {RedisClient} from '../../check/redis-client';
import {AskingBox} from '../asking-box';
import type {ClusterOfGroups} from '../cluster-of-groups';
import {GroupLinks} from '../group-links';
import type {GroupId} from '../groups';
import {shardOfKey} from '../slots';
import {Exchanges} from './exchanges';
import {soon, expectWithin} from './in-time';
import type {Waiting} from './who-waits';

const SESSION_CLIENTS = 6;
const REDIS_PATIENCE_MS = 3_000;
const READ_ALL_WITHIN_MS = 30_000;
const LAST_ANSWERS_WITHIN_MS = 30_000;
const PROGRESS_WITHIN_MS = 60_000;
const LONG_MS = 5_000;
const PAUSE_MS = 10;
/** Probabilities that an answer to a client with sessions gets lost. */
const LOSS = {always: 0.002, whileMoving: 0.5};

export interface LoadOptions {
  readonly cluster: Pick<ClusterOfGroups, 'addresses' | 'groups'>;
  /** The folder with the clients' code. */
  readonly subject: string;
  /** Clients use these. */
  readonly shards: readonly number[];
  readonly seed: number;
}

/** The subject's client has thrown an error, for example. */
export class ClientStopped extends Error {
  override readonly name = 'ClientStopped';
}

export class ShardsLoad {
  readonly answers = new Answers();
  readonly exchanges = new Exchanges(() => this.answers.nowMs());
  /** Keys differ from round to round, so that no history of a key gets long. */
  round = 0;
  /** While this shard moves, answers to clients with sessions get lost. */
  moving: number | undefined;
  private readonly links: GroupLinks;
  private readonly chance: Chance;
  private readonly keys = new Set<string>();
  /** Every text that was appended, and whether its client was told that it is there. */
  private readonly appended = new Map<string, {readonly key: string; isAcknowledged: boolean}>();
  private readonly boxes: AskingBox[] = [];
  private reader: AskingBox | undefined;
  /** Operations of clients with sessions that have no answer yet. */
  private readonly underWay =
    new Map<string, {readonly sinceMs: number; readonly input: KvInput}>();
  private running: readonly Promise<void>[] = [];
  private isOver = false;
  private count = 0;
  private failure: Error | undefined;
  /** Rejects if the code of a client has stopped, which then never answers. */
  private readonly stopped: Promise<never>;
  private stop!: (failure: Error) => void;

  constructor(private readonly options: LoadOptions) {
    this.links = new GroupLinks(options.cluster.groups);
    this.chance = new Chance(options.seed, 'clients');
    this.stopped = new Promise((_, reject) => { this.stop = reject; });
    // It may stop when nobody waits for an answer.
    this.stopped.catch(() => undefined);
  }

  async begin(): Promise<void> {
    const names = Array.from({length: SESSION_CLIENTS}, (_, n) => `K${n + 1}`);
    const boxes = await Promise.all(names.map(name => this.box(name)));
    const running = [
      ...boxes.map((box, n) => this.runSession(names[n]!, box)),
      ...this.options.shards.map((shard, n) => this.runRedis(`R${n + 1}`, shard)),
      this.runDirect('D1', true), this.runDirect('D2', false),
    ];
    this.running = running.map(one => one.catch((error: Error) => { this.failure ??= error; }));
  }

  /** @throws ClientStopped if the code of a client has thrown an error, for example. */
  expectWell(): void {
    if (this.failure !== undefined) throw this.failure;
  }

  /** Waits for what was asked last. @throws TooSlow */
  async end(): Promise<void> {
    this.isOver = true;
    await soon(Promise.all(this.running), 'the last answers to clients', LAST_ANSWERS_WITHIN_MS);
    this.expectWell();
  }

  /** Waits for so many more answers. @throws TooSlow */
  async moreAnswers(count: number): Promise<void> {
    const enough = this.answers.count + count;
    await expectWithin(PROGRESS_WITHIN_MS, `the ${enough}th answer`, () => {
      this.expectWell();
      return this.answers.count >= enough;
    });
  }

  /** Clients with sessions that have waited for long. */
  waiting(): readonly Waiting[] {
    const beforeMs = this.answers.nowMs() - LONG_MS;
    return [...this.underWay].filter(([, {sinceMs}]) => sinceMs <= beforeMs)
      .map(([client, {sinceMs, input}]) => ({client, sinceMs, shard: shardOfKey(input.key)}));
  }

  /** Ends at once, whatever is under way. */
  abandon(): void {
    this.isOver = true;
    this.links.end();
    for (const box of this.boxes) box.end();
  }

  /** Reads every key of these shards, and counts in them what was appended. @throws TooSlow */
  readAll(shards: readonly number[] = this.options.shards): Promise<readonly string[]> {
    const keys = [...this.keys].filter(key => shards.includes(shardOfKey(key)));
    return soon(this.read(keys), 'the answers to reads of all keys', READ_ALL_WITHIN_MS);
  }

  private async read(keys: readonly string[]): Promise<readonly string[]> {
    const reader = this.reader ??= await this.box('reader');
    const wrong: string[] = [];
    for (const key of keys) {
      const value = await this.perform('reader', reader, {op: 'get', key}) as string | null;
      if (!key.startsWith('log')) continue;
      for (const [text, {key: own, isAcknowledged}] of this.appended) {
        if (own !== key) continue;
        const times = (value ?? '').split(text).length - 1;
        if (times > 1) wrong.push(`${text} was appended ${times} times to ${key}`);
        if (times === 0 && isAcknowledged) wrong.push(`${text} is not in ${key}`);
      }
    }
    return wrong;
  }

  private async box(self: string): Promise<AskingBox> {
    const box = new AskingBox({
      self, program: 'client-program.ts', subject: this.options.subject,
      links: this.links, log: () => undefined,
      asks: (to, question) => this.exchanges.asked(self, to, question),
      answered: (question, answer) => this.exchanges.answered(question, answer),
      loses: () => self !== 'reader' && this.chance.happens(
        this.moving === undefined ? LOSS.always : LOSS.whileMoving),
      failed: line => {
        this.failure ??= new ClientStopped(line);
        this.stop(this.failure);
      },
    });
    this.boxes.push(box);
    return box.start();
  }

  private async runSession(name: string, box: AskingBox): Promise<void> {
    while (!this.isOver) {
      const shard = this.moving ?? this.chance.pick(this.options.shards);
      await this.perform(name, box, this.next(name, shard));
    }
  }

  private async perform(name: string, box: AskingBox, input: KvInput): Promise<KvOutput> {
    this.underWay.set(name, {sinceMs: this.answers.nowMs(), input});
    const given = {shard: shardOfKey(input.key), operation: input};
    const answer = await this.answers.record(name, input, async () => {
      const output = await Promise.race([box.call('perform', given), this.stopped]) as KvOutput;
      return {kind: 'done', output, ...this.servedBy(name)};
    });
    this.underWay.delete(name);
    this.settled(input);
    return answer.kind === 'done' ? answer.output : null;
  }

  private async runRedis(name: string, shard: number): Promise<void> {
    const {addresses, groups} = this.options.cluster;
    const servers = Object.keys(addresses);
    const nameOf = (server: string): string =>
      `${server} of ${groups.find(group => server in group.addresses)!.id}`;
    const client = new RedisClient(
      name, {addresses, answers: this.answers, values: new PaddedValues(), nameOf}, servers[0]!);
    while (!this.isOver) {
      const input = this.next(name, shard);
      const answer = await client.ask(input, REDIS_PATIENCE_MS);
      if (answer.kind === 'done') {
        this.settled(input);
      } else {
        const port = answer.kind === 'refused' ? answer.port : undefined;
        client.turnTo(client.serverAt(port) ?? this.chance.pick(servers));
        if (port === undefined) await wait(PAUSE_MS);
      }
    }
    client.end();
  }

  /** @param isLoyal it leaves a group only when that refuses. */
  private async runDirect(name: string, isLoyal: boolean): Promise<void> {
    const {groups} = this.options.cluster;
    const turns = new Map<number, number>();
    while (!this.isOver) {
      const shard = this.moving ?? this.chance.pick(this.options.shards);
      const turn = turns.get(shard) ?? 0;
      const answer = await this.askDirectly(name, groups[turn % groups.length]!.id, shard);
      if (answer.kind !== 'done' || !isLoyal) turns.set(shard, turn + 1);
      if (answer.kind !== 'done') await wait(PAUSE_MS);
    }
  }

  private async askDirectly(name: string, group: GroupId, shard: number): Promise<Answer> {
    const input = this.next(name, shard);
    const answer = await this.answers.record(name, input, async () => {
      const question = {type: 'Do', shard, session: null, operation: input} as const;
      this.exchanges.asked(name, group, question);
      const reply = await this.links.ask(group, question);
      if (reply?.type !== 'Done') return {kind: 'unknown'};
      this.exchanges.answered(question, reply);
      return reply.ok ? {kind: 'done', output: reply.outcome, server: group} : {kind: 'refused'};
    });
    if (answer.kind === 'done') this.settled(input);
    return answer;
  }

  private servedBy(client: string): {readonly server?: GroupId} {
    const group = this.exchanges.lastToServe(client);
    return group === undefined ? {} : {server: group};
  }

  private settled(input: KvInput): void {
    if (input.op === 'append') this.appended.get(input.value)!.isAcknowledged = true;
  }

  private next(name: string, shard: number): KvInput {
    const value = `${name}.${++this.count};`;
    const draw = this.chance.fraction();
    if (draw < 0.5) {
      const key = this.keyIn(shard, 'log');
      this.appended.set(value, {key, isAcknowledged: false});
      return {op: 'append', key, value};
    }
    if (draw < 0.6) return {op: 'get', key: this.keyIn(shard, 'log')};
    const key = this.keyIn(shard, 'x');
    if (draw < 0.75) return {op: 'get', key};
    if (draw < 0.9) return {op: 'set', key, value};
    if (draw < 0.95) return {op: 'delete', key};
    return {op: 'compareAndSet', key, expected: null, value};
  }

  private keyIn(shard: number, kind: string): string {
    for (let n = 0; ; n++) {
      const key = `${kind}${this.round}.${n}`;
      if (shardOfKey(key) !== shard) continue;
      this.keys.add(key);
      return key;
    }
  }
}
