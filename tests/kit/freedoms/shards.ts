/**
 * Freedoms of lab 11: what a group keeps, how a mover goes about it, and whom a client asks.
 *
 * Read next: paxos.ts.
 */
import type {Freedom} from './freedom';

const PAGE = 'labs/11-shards/README.md';
const WAITS = {page: PAGE, says: 'It may wait up to a second between two attempts'};
const READS_AGAIN = {page: PAGE, says: 'a client may send it without a session'};

/** The client waits after every try. `duration` is code that can use `tries`. */
function clientWaits(id: string, duration: string): Freedom {
  return {
    id, change: `a client waits ${duration} ms after each try`, allowedBy: WAITS,
    edits: {'shards/shard-client.ts': [
      ['    for (;;) {', '    for (let tries = 0; ; tries++) {'],
      ['wait(REST_MS)', `wait(${duration})`],
    ]},
  };
}

function lockWaits(id: string, duration: string): Freedom {
  return {
    id, change: `a client waits ${duration} ms while the lock is taken`, allowedBy: WAITS,
    edits: {'shards/lock.ts': [
      ['  for (;;) {', '  for (let tries = 0; ; tries++) {'],
      ['Math.min(LEASE_MS - ageMs, LEASE_MS / 10)', duration],
    ]},
  };
}

export const freedoms: readonly Freedom[] = [
  {
    id: 'forgets-earlier-outcomes',
    change: 'a group keeps only the serial of a command whose client has gone on in another shard',
    edits: {'shards/shard-server.ts': [[
      '  data.sessions[clientId] = {serial, outcome};', `
  for (const other of group.memory.shards.filter(one => one.isServed)) {
    const known = other.data?.sessions[clientId];
    if (known !== undefined && known.serial < serial) known.outcome = null;
  }
  data.sessions[clientId] = {serial, outcome};`,
    ]]},
    allowedBy: {
      page: 'skeleton/shards/shard-server.ts',
      says: 'The client of an earlier one does not wait any more',
    },
  },
  {
    id: 'moves-all-at-once', change: 'a mover moves all shards at the same time',
    edits: {'shards/mover.ts': [[
      '    for (const [shard, to] of next.shards.entries()) {\n' +
      '      const from = current.shards[shard]!;\n' +
      '      if (from !== to) await moveShard(mover, {shard, from, to, number: next.number});\n  ' +
      '  }',
      '    await Promise.all(next.shards.map(async (to, shard) => {\n' +
      '      const from = current.shards[shard]!;\n' +
      '      if (from !== to) await moveShard(mover, {shard, from, to, number: next.number});\n' +
      '    }));',
    ]]},
    allowedBy: {page: PAGE, says: 'Movers may move shards one after the other or all at once.'},
  },
  {
    id: 'drops-again', change: 'a mover that finds nothing to hand on asks for the rest all the ' +
                               'same',
    edits: {'shards/mover.ts': [[
      '  if (data === null) return;\n  await mover.install(to, shard, number, data);',
      '  if (data !== null) await mover.install(to, shard, number, data);',
    ]]},
  },
  {
    id: 'reads-each-time', change: 'a client reads the register before each command',
    edits: {'shards/shard-client.ts': [[
      'this.known ??= (await', 'this.known = (await',
    ]]},
    allowedBy: {page: 'skeleton/shards/shard-client.ts', says: 'need not be read for each ' +
                                                               'operation'},
  },
  {
    id: 'repeats-what-it-did', change: 'a group that has frozen a shard still repeats what it did',
    edits: {'shards/shard-server.ts': [[
      '  if (!isServed || data === null) return {ok: false};\n',
      '  const done = data?.sessions[command.session?.clientId ?? \'\'];\n' +
      '  if (!isServed && done !== undefined && done.serial === command.session?.serial) {\n' +
      '    return {ok: true, outcome: done.outcome};\n  }\n' +
      '  if (!isServed || data === null) return {ok: false};\n',
    ]]},
    allowedBy: {page: PAGE, says: 'A group may still repeat what it has answered before.'},
  },
  {
    id: 'hands-on-more', change: 'a group hands on its own name with the shard',
    edits: {'shards/shard-server.ts': [
      ['interface Contents {', 'interface Contents {\n  readonly from?: string;'],
      ['{number, isServed: true, data: {values: {}, sessions: {}}}',
        '{number, isServed: true, data: {values: {}, sessions: {}, from: id}}'],
    ]},
    allowedBy: {page: PAGE, says: 'any object that is plain JSON'},
  },
  clientWaits('client-waits-100', '100'),
  clientWaits('client-waits-a-second', '1_000'),
  clientWaits('client-backs-off', 'Math.min(10 * 2 ** tries, 1_000)'),
  lockWaits('lock-waits-995', '995'),
  lockWaits('lock-waits-a-second', '1_000'),
  lockWaits('lock-backs-off', 'Math.min(10 * 2 ** tries, 1_000)'),
  {
    ...lockWaits('lock-backs-off-for-ever', '10 * 2 ** tries'),
    forbiddenBy: {page: PAGE, says: 'so limit any backoff to one second'},
  },
  {
    id: 'mover-waits', change: 'a mover waits a second after a write that the register refused',
    edits: {'shards/mover.ts': [[
      '      await configurations.write({current, next: wanted}, version);',
      '      if (await configurations.write({current, next: wanted}, version)) continue;\n' +
      '      await new Promise(resolve => { setTimeout(resolve, 1_000); });',
    ]]},
  },
  {
    id: 'get-without-session', change: 'a client sends get without a session',
    edits: {'shards/shard-client.ts': [[
      'shard, command);',
      'shard, operation.op === \'get\' ? {session: null, operation} : command);',
    ]]},
    allowedBy: READS_AGAIN,
  },
  {
    id: 'get-with-new-serials', change: 'a client repeats a get with a new serial',
    edits: {'shards/shard-client.ts': [[
      'shard, command);', 'shard, operation.op !== \'get\' ? command\n' +
      '        : {session: {clientId: side.id, serial: ++this.serial}, operation});',
    ]]},
    allowedBy: READS_AGAIN, hides: ['reads-again'],
  },
  {
    id: 'reads-again', change: 'a group answers a repeated get with the current value',
    edits: {'shards/shard-server.ts': [[
      '  if (session === null) return',
      '  if (session === null || operation.op === \'get\') return',
    ]]},
    allowedBy: {page: PAGE, says: 'a group may answer a repeated one with the current value'},
    hides: ['get-without-session'],
  },
  {
    id: 'constants-in-the-module', change: 'a group keeps what startGroup was told in a variable',
    edits: {'shards/shard-server.ts': [
      ['export function startGroup(', 'let count = 0;\n\nexport function startGroup('],
      ['  return {\n    shards: shards',
        '  count = shards.length;\n  return {\n    shards: shards'],
      ['  const {isServed, data} =', '  if (shard >= count) return {ok: false};\n' +
                                     '  const {isServed, data} ='],
    ]},
  },
];
