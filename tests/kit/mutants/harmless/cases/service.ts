/** Harmless variants of lab 7c. */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const AS_FOLLOWER = {'as follower': 'this.raft.leaderId !== this.raft.self'};

export const cases: Cases = {
  handlers: {
    handleRequest: {
      units: ['7c'], file: 'kv-server.ts', before: '    if (operation.op === \'get\') {\n',
      omissions: {drops: 'return;', refuses: 'return respond(this.refusal());'},
      conditions: {
        ...AS_FOLLOWER,
        'a read': 'operation.op === "get"',
        'a delete': 'operation.op === "delete"',
        'a retry': 'session !== null && this.store.outcomeOf(session) !== undefined',
        'without a session': 'session === null',
        'while another waits': 'this.waiters.size > 0',
      },
    },
    apply: {
      units: ['7c'], file: 'kv-server.ts', before: '    const waiter = this.waiters.get(index);\n',
      omissions: {'answers nobody': 'this.waiters.delete(index);'},
      conditions: {...ALWAYS, 'for another entry': 'this.waiters.get(index)?.term !== term'},
    },
    saveSnapshot: {
      units: ['7c'], file: 'kv-server.ts', before: '    const data = this.store.snapshot();\n',
      omissions: {'does nothing': 'return;'},
      conditions: {...ALWAYS, ...AS_FOLLOWER},
    },
    refuseWaiters: {
      units: ['7c'], file: 'kv-server.ts', before: '    for (const [index, {respond}] of',
      omissions: {'does nothing': 'return;'},
      conditions: ALWAYS,
    },
    'a client': {
      units: ['7c'], file: 'kv-client.ts', before: '    if (results.ok) {\n',
      omissions: {drops: 'return;'},
      conditions: {
        'a refusal': '!results.ok',
        'a late answer': 'from !== this.asked',
        'the outcome false': 'results.ok && results.outcome === false',
      },
    },
  },
  slips: {
    'a leader of lab 7 sends no heartbeats': {
      units: ['7c'], file: 'timing.ts',
      edits: [['() => this.onHeartbeat(), this', '() => undefined, this']],
    },
  },
  samples: [
    {
      variant: 'handleRequest drops without a session', unit: '7c', test: 'no-session',
      wasMarkedBy: 'operations-have-their-outcome', says: /^No outcome for client redis-cli, /,
    },
    {
      variant: 'handleRequest refuses a delete', unit: '7c', test: 'crowd',
      wasMarkedBy: 'operations-have-their-outcome', says: /^No outcome .*: S1 refused/,
    },
  ],
};
