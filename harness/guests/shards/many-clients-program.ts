/**
 * Gives your group thousands of clients, and your ShardClient thousands of operations. Everything
 * around them is played.
 *
 * Given. You need not change this file.
 * Read next: tests/11-shards/extremes.ts, which asks.
 */
import type {KvSession} from '#raft';
import {ShardClient} from '#solution/shards/shard-client';
import {freeze, handleCommand, install, startGroup} from '#solution/shards/shard-server';
import type {Group, ShardData} from '#solution/shards/shard-server';
import type {Guest, GuestContext} from '../../host/guest';
import {answerLongCalls} from '../long-life/long-work';
import {RisingSerials} from '../long-life/rising-serials';
import {perform} from './perform';

const FIRST = {number: 1, shards: ['G1']};

export function boot(context: GuestContext): Guest {
  let group: Group | undefined;
  /** Each client appends 'a' to a key of its own. */
  const sendFirstCommand = (client: number): object => {
    context.progress?.();
    return handleCommand(group ??= newGroup('G1'), 0, {
      session: {clientId: `client ${client}`, serial: 1},
      operation: {op: 'append', key: `key ${client}`, value: 'a'},
    });
  };
  const read = (client: number): object | null => {
    const key = `key ${client}`;
    const reply = handleCommand(group!, 0, {session: null, operation: {op: 'get', key}});
    return reply.ok ? {[JSON.stringify(key)]: reply.outcome} : null;
  };
  return answerLongCalls(context, {
    serve: ({first, last}: {readonly first: number; readonly last: number}) => {
      for (let client = first; client <= last; client++) sendFirstCommand(client);
      return {};
    },
    retry: ({client}: {readonly client: number}) => {
      sendFirstCommand(client);
      return read(client);
    },
    readKey: ({client}: {readonly client: number}) => read(client),
    restore: () => {
      const data = JSON.parse(JSON.stringify(freeze(group!, 0, 2))) as ShardData | null;
      if (data === null) return null;
      install(group = newGroup('G2'), 0, 2, data);
      return {};
    },
    perform: ({count}: {readonly count: number}) => performMany(count, context),
  });
}

function newGroup(id: string): Group {
  return {id, memory: startGroup(id, FIRST), perform};
}

/** The group answers each command at once. Stops at the first serial that does not rise. */
async function performMany(count: number, {progress}: GuestContext): Promise<object | null> {
  const sessions: (KvSession | null)[] = [];
  const stored = {value: {current: FIRST, next: null}, version: 1, ageMs: 0};
  const client = new ShardClient({
    id: 'C1', configurations: {read: () => Promise.resolve(stored)},
    ask: (_group, _shard, {session}) => {
      // A client that asks again and again after a good answer gets no verdict here.
      if (sessions.push(session && {...session}) > 1) return new Promise(() => undefined);
      return Promise.resolve({ok: true, outcome: 1});
    },
    wait: () => new Promise(() => undefined),
  });
  const serials = new RisingSerials();
  for (let operation = 1; operation <= count; operation++) {
    progress?.();
    await client.perform(0, {op: 'append', key: 'x', value: 'a'});
    const session = sessions.pop();
    if (!session) return null;
    const serialBefore = serials.note(session);
    if (serialBefore !== undefined) return {operation, serial: session.serial, serialBefore};
  }
  return {};
}
