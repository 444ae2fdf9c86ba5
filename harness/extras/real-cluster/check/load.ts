/**
 * The clients of a cluster that is being checked.
 *
 * Some follow the leader. Some read and stay with one server, whoever leads: only they can show
 * that a deposed leader answers. Two are the subject's own clients of lab 7c, which ask again (§8).
 * Read next: questions.ts; faults.ts, which decides what the servers suffer meanwhile.
 */
import {setTimeout as wait} from 'node:timers/promises';
import type {KvInput} from '../../../linearizability/kv-model';
import type {ServerId} from '../../../raft/messages';
import {Chance} from '../../../world/chance';
import type {Answer} from './answers';
import {awakeMs, within} from './check-clock';
import type {Questions} from './questions';
import {RedisClient} from './redis-client';
import type {RedisClientParts} from './redis-client';
import type {SessionClient} from './session-client';

const WRITERS = 6;
const READERS_A_SERVER = 2;
/** A client gives up then. A busy machine takes its time, and a server that stands still longer. */
const PATIENCE_MS = 2_500;
const READERS_PATIENCE_MS = 8_000;
const READ_EVERY_MS = 30;
const PAUSE_MS_MOST = 10;
/** Some writes come many at a time, down one connection. */
const TOGETHER = {probability: 0.05, most: 10};

export interface LoadParts extends RedisClientParts {
  readonly questions: Questions;
  readonly seed: number;
  readonly sessions: readonly SessionClient[];
  leader(): ServerId | undefined;
}

export class Load {
  private readonly servers: readonly ServerId[];
  private readonly chance: Chance;
  private readonly readers: readonly {readonly server: ServerId; readonly client: RedisClient}[];
  private isOver = false;
  private running: readonly Promise<void>[] = [];

  constructor(private readonly parts: LoadParts) {
    this.servers = Object.keys(parts.addresses);
    this.chance = new Chance(parts.seed, 'clients');
    this.readers = this.servers.flatMap((server, n) =>
      Array.from({length: READERS_A_SERVER}, (_, m) => ({
        server, client: new RedisClient(`R${READERS_A_SERVER * n + m + 1}`, parts, server),
      })));
  }

  begin(): void {
    this.running = [
      ...Array.from({length: WRITERS}, (_, n) => this.write(`C${n + 1}`)),
      ...this.parts.sessions.map(client => this.append(client)),
      this.read(),
    ];
  }

  async end(): Promise<void> {
    this.isOver = true;
    for (const client of this.parts.sessions) client.end();
    for (const {client} of this.readers) client.end();
    await Promise.all(this.running);
  }

  /** Waits until so many more writes were answered, but not for ever. */
  async moreWrites(count: number, withinMs: number): Promise<void> {
    const {answers} = this.parts;
    const enough = answers.writes + count;
    await within(withinMs, () => answers.writes >= enough);
  }

  /** Writes a new key, and waits until the write is acknowledged. */
  async writeNewKey(withinMs: number): Promise<void> {
    await this.askAll([this.parts.questions.writtenOnce()], withinMs);
  }

  /** All who stay with this server ask it something. */
  readAt(server: ServerId): void {
    const {questions} = this.parts;
    for (const reader of this.readers) {
      if (reader.server === server) void reader.client.ask(questions.lately(), READERS_PATIENCE_MS);
    }
  }

  /** Asks whoever leads all of this at once, and again what was not answered. */
  async askAll(inputs: readonly KvInput[], withinMs: number): Promise<boolean> {
    const until = awakeMs() + withinMs;
    let left = inputs;
    while (left.length > 0 && awakeMs() < until) {
      const leader = this.parts.leader();
      if (leader !== undefined) {
        const client = new RedisClient('auditor', this.parts, leader);
        const asked = await Promise.all(left.map(async input =>
          ({input, answer: await client.ask(input, READERS_PATIENCE_MS)})));
        client.end();
        left = asked.filter(({answer}) => answer.kind !== 'done').map(({input}) => input);
      }
      if (left.length > 0) await wait(READ_EVERY_MS);
    }
    return left.length === 0;
  }

  private async write(name: string): Promise<void> {
    const {questions} = this.parts;
    const client = new RedisClient(name, this.parts, this.chance.pick(this.servers));
    while (!this.isOver) {
      const inputs = [questions.next()];
      if (this.chance.happens(TOGETHER.probability)) {
        const more = this.chance.between(1, TOGETHER.most);
        inputs.push(...Array.from({length: more}, () => questions.writtenOnce()));
      }
      const answers = await Promise.all(inputs.map(async input => {
        const answer = await client.ask(input, PATIENCE_MS);
        if (answer.kind === 'done') questions.answered(input, answer.output);
        return answer;
      }));
      await this.follow(client, answers[0]!);
    }
    client.end();
  }

  private async follow(client: RedisClient, answer: Answer): Promise<void> {
    const named = answer.kind === 'refused' ? client.serverAt(answer.port) : undefined;
    if (answer.kind !== 'done') client.turnTo(named ?? this.chance.pick(this.servers));
    await wait(this.chance.between(0, PAUSE_MS_MOST) +
      (answer.kind === 'done' || named !== undefined ? 0 : READ_EVERY_MS));
  }

  private async append(client: SessionClient): Promise<void> {
    while (!this.isOver) {
      await client.ask(this.parts.questions.growing());
      await wait(this.chance.between(0, PAUSE_MS_MOST));
    }
  }

  /** The next question does not wait for an answer. */
  private async read(): Promise<void> {
    while (!this.isOver) {
      for (const server of this.servers) this.readAt(server);
      await wait(READ_EVERY_MS);
    }
  }
}
