/** Mistakes in shards/shard-server.ts: commands that are done again, and state that is lost. */
import {mutantsOf} from '../mutants-of';

const WITHOUT_SESSION = '  if (session === null) return';
const REMEMBERS = '  data.sessions[clientId] = {serial, outcome};';
const FIRST = 'export function startGroup(';

export const mutants = mutantsOf(11, 'shards/shard-server.ts', {
  'G-set-and-delete-again': {
    mistake: 'does set and delete each time, because they are idempotent',
    harms: 'data',
    edits: [[WITHOUT_SESSION,
             '  if (session === null || [\'set\', \'delete\'].includes(operation.op)) return']],
    caughtBy: ['again-1', 'again-4', 'again-5', 'again-moved-1', 'again-moved-4'],
    says: /a command must be performed only once/,
    golden: true,
  },
  'G-forgets-sets': {
    mistake: 'does not remember that it has done a set',
    harms: 'data',
    edits: [[REMEMBERS, `  if (operation.op !== 'set')${REMEMBERS}`]],
    caughtBy: ['again-1', 'again-moved-1'],
    says: /it has done set "x" = "a" a second time/,
  },
  'G-compares-again': {
    mistake: 'does compareAndSet each time, because it checks the value itself',
    harms: 'data',
    edits: [[WITHOUT_SESSION,
             '  if (session === null || operation.op === \'compareAndSet\') return']],
    caughtBy: ['again-6', 'again-7', 'again-moved-6'],
    says: /a command must be performed only once/,
  },
  'G-forgets-falsy-outcomes': {
    mistake: 'takes a remembered null, false or 0 for no answer',
    harms: 'data',
    edits: [['last !== undefined && serial', 'last?.outcome && serial']],
    caughtBy: ['again-1', 'again-5', 'again-7', 'again-moved-7'],
    says: /a command must be performed only once/,
  },
  'G-frozen-outside-of-memory': {
    mistake: 'keeps the frozen shards in a Set of its module',
    harms: 'data',
    edits: [
      [FIRST, `const frozen = new Set<number>();\n\n${FIRST}`],
      ['if (!isServed || data === null)', 'if (frozen.has(shard) || data === null)'],
      ['  return !one.isServed &&', '  if (!one.isServed) frozen.add(shard);\n' +
                                    '  return !one.isServed &&'],
      ['  group.memory.shards[shard] = {', '  frozen.delete(shard);\n' +
                                           '  group.memory.shards[shard] = {'],
    ],
    caughtBy: ['hands-on'],
    says: /a restart keeps group\.memory, and loses every variable outside of it/,
  },
  'G-numbers-outside-of-memory': {
    mistake: 'keeps the numbers of dropped shards in a Map of its module',
    harms: 'data',
    edits: [
      [FIRST, `const dropped = new Map<number, number>();\n\n${FIRST}`],
      ['number === one.number) one.data = null;',
       'number === one.number) {\n    dropped.set(shard, number);\n' +
       '    Object.assign(one, {data: null, number: 0});\n  }'],
      ['if (number <= group.memory', 'if (number <= (dropped.get(shard) ?? 0) ||\n' +
                                     '    number <= group.memory'],
    ],
    caughtBy: ['late-move'],
    says: /a restart keeps group\.memory, and loses every variable outside of it/,
  },
  'G-reads-the-clock': {
    mistake: 'notes the time of each command, which differs from server to server',
    harms: 'data',
    edits: [[REMEMBERS, `${REMEMBERS}\n  Object.assign(data, {usedAtMs: Date.now()});`]],
    caughtBy: ['own-shards'],
    says: /uses `Date\.now`/,
  },
  'S-sessions-stay-behind': {
    mistake: 'forgets the values of a shard that has left, and keeps its sessions',
    harms: 'nothing',
    edits: [['  if (!one.isServed && number === one.number) one.data = null;', `
  if (one.isServed || number !== one.number) return;
  Object.assign(one, {former: one.data?.sessions ?? {}, data: null});`]],
    caughtBy: ['dropped-sessions'],
    says: /G1 still remembers "a client of shard 0"/,
  },
});
