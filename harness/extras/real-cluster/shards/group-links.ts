/**
 * How movers and clients of lab 11 reach real groups: their questions go to whoever leads a group.
 *
 * Promises: a question is asked again only if it was surely not done. Any other one is left open,
 * as on a network that loses messages. Movers and clients ask again then.
 * Read next: group-commands.ts, the other side; asking-box.ts.
 */
import crypto from 'node:crypto';
import {setTimeout as wait} from 'node:timers/promises';
import {REGISTER} from '../../../guests/shards/messages';
import type {Answer, Question} from '../../../guests/shards/messages';
import {awakeMs} from '../check/check-clock';
import type {ServerAddress} from '../redis/command';
import {RedisConnection} from '../redis/redis-connection';
import type {RedisAnswer} from '../redis/redis-connection';
import {ASK_GROUP, fromBytes, inBytes} from './group-commands';
import type {GroupAnswer, GroupQuestion} from './group-questions';
import type {GroupId, GroupServers} from './groups';

/**
 * A server that answers nothing for so long is paused, and another one may lead. Any other server
 * gives an answer after 5 s at most, if only that it knows none.
 */
const ANSWER_WITHIN_MS = 6_000;
const REDIRECTS_MOST = 10;
const AGAIN_AFTER_MS = 50;
/** A longer piece of data is sent in parts: each of them is an entry of the group's log. */
const PART_CHARACTERS = 400_000;
const MOVED = /^MOVED \d+ [^:]+:(\d+)$/;

export class GroupLinks {
  /** The server that led each group last. */
  private readonly leaders = new Map<GroupId, ServerAddress>();
  private readonly connections = new Map<ServerAddress, RedisConnection>();
  private isOver = false;
  /** The last sign that the groups are at work. */
  answeredAtMs = awakeMs();

  constructor(private readonly groups: readonly GroupServers[]) {}

  /** @param to a group, or the register. Resolves to undefined if there is no answer. */
  async ask(to: string, question: Question): Promise<Answer | undefined> {
    const group = this.groups.find(({id}) => id === (to === REGISTER ? 'G1' : to));
    if (group === undefined) return undefined;
    if (question.type === 'Install') {
      const data = Buffer.from(JSON.stringify(question.data));
      if (data.length > PART_CHARACTERS) {
        return this.installInParts(group, question, data.toString('base64'));
      }
    }
    return await this.askLeader(group, question) as Answer | undefined;
  }

  /** All connections end, and nothing more is asked. */
  end(): void {
    this.isOver = true;
    for (const connection of this.connections.values()) connection.end();
  }

  /** @param data in Base64, since each JSON around it would make a quotation mark longer. */
  private async installInParts(
    group: GroupServers, {shard, number}: Extract<Question, {type: 'Install'}>, data: string,
  ): Promise<Answer | undefined> {
    const transfer = crypto.randomUUID();
    const parts = Math.ceil(data.length / PART_CHARACTERS);
    for (let position = 0; position < parts; position++) {
      const text = data.slice(position * PART_CHARACTERS, (position + 1) * PART_CHARACTERS);
      const held = await this.askLeader(
        group, {type: 'Hold', shard, number, transfer, position, text});
      if (held === undefined) return undefined;
    }
    const install = {type: 'InstallHeld', shard, number, transfer, parts} as const;
    const answer = await this.askLeader(group, install);
    return answer?.type === 'Installed' ? answer : undefined;
  }

  private async askLeader(
    group: GroupServers, question: GroupQuestion,
  ): Promise<GroupAnswer | undefined> {
    const text = inBytes(JSON.stringify(question));
    for (let attempt = 0; attempt < REDIRECTS_MOST && !this.isOver; attempt++) {
      const server = this.leaders.get(group.id) ?? Object.values(group.addresses)[0]!;
      const reply = await this.say(server, text);
      if (typeof reply === 'string') {
        this.leaders.set(group.id, server);
        this.answeredAtMs = awakeMs();
        return JSON.parse(fromBytes(reply)) as GroupAnswer;
      }
      const error = Object(reply) as {readonly error?: string};
      this.turnFrom(server, group, MOVED.exec(error.error ?? '')?.[1]);
      if (!/^(MOVED|CLUSTERDOWN)/.test(error.error ?? '')) return undefined;
      if (error.error?.startsWith('CLUSTERDOWN') === true) await wait(AGAIN_AFTER_MS);
    }
    return undefined;
  }

  /** The next time another server is asked: the one with this port, or the next one in order. */
  private turnFrom(server: ServerAddress, {id, addresses}: GroupServers, port?: string): void {
    const all = Object.values(addresses);
    const next = all[(all.indexOf(server) + 1) % all.length]!;
    this.leaders.set(id, all.find(one => String(one.port) === port) ?? next);
  }

  private async say(server: ServerAddress, text: string): Promise<RedisAnswer> {
    const connection = this.connectionTo(server);
    const tooLate = setTimeout(() => connection.end(), ANSWER_WITHIN_MS);
    const reply = await connection.ask([ASK_GROUP, text]);
    clearTimeout(tooLate);
    return reply;
  }

  private connectionTo(server: ServerAddress): RedisConnection {
    const known = this.connections.get(server);
    if (known?.isOver === false) return known;
    const connection = new RedisConnection(server);
    this.connections.set(server, connection);
    return connection;
  }
}
