/**
 * Harmless variants of lab 11.
 *
 * freeze and install have none. Their answers are sent for them, so neither can drop a request.
 */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const GROUP = {units: ['11'], file: 'shards/shard-server.ts'};
const LOCK = {units: ['11'], file: 'shards/lock.ts'};

export const cases: Cases = {
  handlers: {
    handleCommand: {
      ...GROUP, before: '  if (session === null) return {ok: true',
      omissions: {refuses: 'return {ok: false};'},
      conditions: {
        'a read': 'operation.op === "get"',
        'a retry': 'session !== null && session.serial === data.sessions[session.clientId]?.serial',
        'without a session': 'session === null',
        'after a move': 'group.memory.shards[shard]!.number > 1',
      },
    },
    drop: {
      ...GROUP, before: '  if (!one.isServed && number === one.number) one.data = null;',
      omissions: {'does nothing': 'return;'},
      conditions: ALWAYS,
    },
    moveShard: {
      units: ['11'], file: 'shards/mover.ts', before: '  await mover.drop(from, shard, number);',
      omissions: {'leaves the copy': 'return;', stalls: 'await new Promise(() => undefined);'},
      conditions: ALWAYS,
    },
    release: {
      ...LOCK, before: '  if (value === client.id) await',
      omissions: {'does nothing': 'return;', waits: 'await client.wait(LEASE_MS);'},
      conditions: ALWAYS,
    },
    acquire: {
      ...LOCK, before: '    const isWritten = await',
      omissions: {waits: 'await client.wait(LEASE_MS / 2);'},
      conditions: ALWAYS,
    },
    perform: {
      units: ['11'], file: 'shards/shard-client.ts', before: '      if (reply?.ok === true) return',
      omissions: {drops: '{ await side.wait(REST_MS); continue; }'},
      conditions: {'the outcome null': 'reply?.ok === true && reply.outcome === null'},
    },
  },
  slips: {},
  samples: [],
};
