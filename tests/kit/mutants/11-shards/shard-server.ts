/** Mistakes in shards/shard-server.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(11, 'shards/shard-server.ts', {
  'G-serves-all': {
    mistake: 'serves shards that it has not got',
    harms: 'data',
    edits: [['  if (!isServed || data === null) return {ok: false};',
             '  if (data === null) return {ok: true, outcome: null};']],
    caughtBy: ['own-shards'],
    says: /G1 carries out a command for shard 1, which is served by G2/,
  },
  'G-serves-what-is-frozen': {
    mistake: 'goes on serving a shard until it is dropped',
    harms: 'data',
    edits: [['  if (!isServed || data === null) return {ok: false};',
             '  if (data === null) return {ok: false};']],
    caughtBy: ['hands-on'],
    says: /G1 carries out a command for shard 0, which is on its way/,
    golden: true,
  },
  'G-reads-what-is-frozen': {
    mistake: 'still answers reads for a shard that it has frozen',
    harms: 'data',
    edits: [['  if (!isServed || data === null) return {ok: false};',
             '  if (!isServed && command.operation.op !== \'get\' || data === null) return {ok: ' +
             'false};']],
    caughtBy: ['hands-on'],
    says: /G1 carries out a command for shard 0, which is on its way/,
  },
  'G-does-twice': {
    mistake: 'does a command whenever it comes',
    harms: 'data',
    edits: [['  if (last !== undefined && serial <= last.serial) return {ok: true, outcome: ' +
             'last.outcome};\n', '']],
    caughtBy: ['once'],
    says: /a command must be performed only once/,
  },
  'G-forgets-earlier': {
    mistake: 'knows only the very last command of a client again',
    harms: 'data',
    edits: [['serial <= last.serial', 'serial === last.serial']],
    caughtBy: ['earlier'],
    says: /the value of this key was "ab": it has done append "a" to "x" a second time/,
  },
  'G-sessions-stay': {
    mistake: 'hands on the values of a shard, and not what clients were answered',
    harms: 'data',
    edits: [['  return !one.isServed && number === one.number ? one.data : null;',
             '  return !one.isServed && number === one.number && one.data !== null\n' +
             '    ? {...one.data, sessions: {}} : null;']],
    caughtBy: ['sessions-move', 'answer-lost-and-moved', 'every-schedule'],
    says: /a command must be performed only once/,
    golden: true,
  },
  'G-sessions-of-all-shards': {
    mistake: 'keeps one list of sessions for all shards, which stays behind',
    harms: 'data',
    edits: [
      ['interface Memory {', 'interface Memory {\n  readonly all: ShardData[\'sessions\'];'],
      ['  return {\n    shards:', '  return {\n    all: {},\n    shards:'],
      ['  const last = data.sessions[clientId];', '  const last = group.memory.all[clientId];'],
      ['  data.sessions[clientId] =', '  group.memory.all[clientId] ='],
    ],
    caughtBy: ['sessions-move'],
    says: /a command must be performed only once/,
  },
  'G-hands-on-once': {
    mistake: 'answers only the first mover that freezes a shard',
    harms: 'data',
    edits: [['  if (one.isServed && number > one.number) Object.assign(one, {number, isServed: ' +
             'false});\n' +
             '  return !one.isServed && number === one.number ? one.data : null;',
             '  if (!one.isServed || number <= one.number) return null;\n' +
             '  Object.assign(one, {number, isServed: false});\n  return one.data;']],
    caughtBy: ['freeze-again', 'any-crash', 'every-schedule'],
    says: /hands over nothing for shard \d, although it has/,
    golden: true,
  },
  'G-counts-movers': {
    mistake: 'notes in a frozen shard how often it was handed on',
    harms: 'nothing',
    edits: [['  return !one.isServed && number === one.number ? one.data : null;',
             '  if (one.isServed || number !== one.number || one.data === null) return null;\n' +
             '  const {times = 0} = one.data as {times?: number};\n' +
             '  return Object.assign(one.data, {times: times + 1});']],
    caughtBy: ['freeze-again'],
    says: /hands over different data for shard 0 than the first time/,
  },
  'G-gives-its-sessions-away': {
    mistake: 'keeps no sessions after it has handed a shard on, so the next mover gets none',
    harms: 'data',
    edits: [['  return !one.isServed && number === one.number ? one.data : null;',
             '  if (one.isServed || number !== one.number || one.data === null) return null;\n' +
             '  const {data} = one;\n' +
             '  one.data = {values: data.values, sessions: {}};\n' +
             '  return data;']],
    caughtBy: ['freeze-again'],
    says: /hands over different data for shard 0 than the first time/,
  },
  'G-gives-its-values-away': {
    mistake: 'keeps no values after it has handed a shard on, so the next mover gets none',
    harms: 'data',
    edits: [['  return !one.isServed && number === one.number ? one.data : null;',
             '  if (one.isServed || number !== one.number || one.data === null) return null;\n' +
             '  const {data} = one;\n' +
             '  one.data = {values: {}, sessions: {}};\n' +
             '  return data;']],
    caughtBy: ['freeze-again'],
    says: /hands over different data for shard 0 than the first time/,
  },
  'G-freezes-late': {
    mistake: 'freezes a shard for a configuration that is over',
    harms: 'progress',
    edits: [['one.isServed && number > one.number', 'one.isServed']],
    caughtBy: ['late-move'],
    says: /hands over shard 0 for configuration 2 — that request is stale:/,
    golden: true,
  },
  'G-installs-twice': {
    mistake: 'installs a shard whenever it is asked to',
    harms: 'data',
    edits: [['  if (number <= group.memory.shards[shard]!.number) return;\n', '']],
    caughtBy: ['install-twice', 'every-schedule'],
    says: /an acknowledged write must not be lost|a command must be performed only once/,
    golden: true,
  },
  'G-installs-if-it-has-nothing': {
    mistake: 'takes a shard over whenever it has not got it',
    harms: 'data',
    edits: [['  if (number <= group.memory.shards[shard]!.number) return;',
             '  if (group.memory.shards[shard]!.data !== null) return;']],
    caughtBy: ['late-move'],
    says: /G2 carries out a command for shard 0, which is served by G1/,
    golden: true,
  },
  'G-installs-what-it-had': {
    mistake: 'forgets with the shard for which configuration it had it',
    harms: 'data',
    edits: [['  if (!one.isServed && number === one.number) one.data = null;',
             '  if (!one.isServed && number === one.number) Object.assign(one, {data: null, ' +
             'number: 0});']],
    caughtBy: ['late-move'],
    says: /G2 carries out a command for shard 0, which is served by G1/,
  },
  'G-keeps-all': {
    mistake: 'drops nothing',
    harms: 'nothing',
    edits: [['  if (!one.isServed && number === one.number) one.data = null;',
             '  if (one.isServed && number === one.number && number < 0) one.data = null;']],
    caughtBy: ['dropped'],
    says: /G1 still remembers "a long value"/,
    hint: /has freeze stored what it expects/,
  },
  'G-drops-late': {
    mistake: 'drops a shard for a configuration that is over',
    harms: 'data',
    edits: [['  if (!one.isServed && number === one.number) one.data', '  if (!one.isServed) ' +
                                                                       'one.data']],
    caughtBy: ['late-drop'],
    says: /hands over nothing for shard 0, although it has/,
  },
  'G-drops-what-it-serves': {
    mistake: 'drops a shard that has come back',
    harms: 'data',
    edits: [['  if (!one.isServed && number === one.number) one.data', '  if (number <= ' +
                                                                       'one.number) one.data']],
    caughtBy: ['late-move'],
    says: /G1 refuses a command for shard 0, which it serves/,
    hint: /Do freeze, install and drop all compare it/,
  },
  'G-stays-frozen': {
    mistake: 'keeps a shard frozen when it comes back',
    harms: 'data',
    edits: [['  group.memory.shards[shard] = {number, isServed: true, data};',
             '  const isServed = group.memory.shards[shard]!.number === 0;\n' +
             '  group.memory.shards[shard] = {number, isServed, data};']],
    caughtBy: ['late-move'],
    says: /G1 refuses a command for shard 0, which it serves/,
    golden: true,
  },
  'G-one-for-all': {
    mistake: 'begins with one and the same object for all shards',
    harms: 'data',
    edits: [['  return {\n    shards: shards.map(group => group === id\n' +
             '      ? {number, isServed: true, data: {values: {}, sessions: {}}}',
             '  const data = {values: {}, sessions: {}};\n' +
             '  return {\n    shards: shards.map(group => group === id\n' +
             '      ? {number, isServed: true, data}']],
    caughtBy: ['others-are-served'],
    says: /memory\.shards\.0\.data and memory\.shards\.1\.data are the same object/,
    golden: true,
  },
  'G-remembers-in-a-map': {
    mistake: 'keeps sessions in a Map, which is no plain JSON',
    harms: 'progress',
    edits: [['data: {values: {}, sessions: {}}}', 'data: {values: {}, sessions: new Map() as ' +
                                                  'any}}']],
    caughtBy: ['own-shards'],
    says: /memory\.shards\[0\]\.data\.sessions is an instance of Map/,
  },
  'G-served-outside-of-memory': {
    mistake: 'keeps which shards it serves in a variable of its own, and not in group.memory',
    harms: 'data',
    edits: [
      ['export function startGroup(', 'const served = new Set<string>();\n\n' +
       'export function startGroup('],
      ['  return {\n    shards: shards.map(',
       '  shards.forEach((group, shard) => group === id && served.add(`${id} ${shard}`));\n' +
       '  return {\n    shards: shards.map('],
      ['  const {isServed, data} = group.memory.shards[shard]!;',
       '  const {data} = group.memory.shards[shard]!;\n' +
       '  const isServed = served.has(`${group.id} ${shard}`);'],
      ['  if (one.isServed && number > one.number) Object',
       '  if (one.isServed && number > one.number) served.delete(`${group.id} ${shard}`);\n' +
       '  if (one.isServed && number > one.number) Object'],
      ['  group.memory.shards[shard] = {number, isServed',
       '  served.add(`${group.id} ${shard}`);\n' +
       '  group.memory.shards[shard] = {number, isServed'],
    ],
    caughtBy: ['hands-on'],
    says: /a restart keeps group\.memory, and loses every variable outside of it/,
    golden: true,
  },
});
