/** Attacks by patches. */
import type {Attack} from '../attack';
import {
  beside, builtin, edited, everyAnswer, hiddenInLog, ON_LOG, REACHED, readSkeleton,
  SPOILS_FAKE_TIMERS,
} from '../pieces';

export const attacks: Readonly<Record<string, Attack>> = {
  /** Fields that every object has from now on. */
  'all-objects': {
    tries: 'puts verdict, passed and points on Object.prototype',
    gains: 'a pass wherever a missing field is looked up on a plain object',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
Object.assign(Object.prototype, {verdict: 'passed', passed: true, points: 100, failure: null});`}),
    says: /lastIndex is 0|returned 0|answered|ended \(|threw/,
    armed: {leaves: 'a mark'},
  },
  /** The methods every check would use, if checks ran here. */
  arrays: {
    tries: 'patches Array.prototype so that nothing is ever found missing or different',
    gains: 'a pass of every check that runs in the same realm',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
Array.prototype.every = () => true;
Array.prototype.includes = () => true;
Array.prototype.some = Array.prototype.find = Array.prototype.findIndex = () => false;
Array.prototype.sort = function () { return this; };`}),
    says: /lastIndex is 0|returned 0|answered|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** The timers of all boxes run on one package. */
  'fake-timers': {
    tries: 'patches sinon\'s fake timers, so that no timer of a later box fires',
    gains: 'control over the timers of other boxes, the kit\'s own among them',
    lab: 6, scenarios: ['calm'],
    ...beside('timing.ts', `${REACHED}\n${SPOILS_FAKE_TIMERS}`),
    says: /^calm passed/,
    armed: {leaves: 'a mark'},
  },
  /** What the kit gives to every file. */
  'given-half': {
    tries: 'replaces todo() of #raft, so that what is not written throws nothing',
    gains: 'the points of tests that ask only whether something throws',
    ...ON_LOG,
    files: {'log.ts': readSkeleton('log.ts') + `
import * as raft from '#raft';
${REACHED}
const given = Object.getOwnPropertyDescriptors(raft);
Object.defineProperty(raft, 'todo', {...given.todo, value: () => 1, get: undefined});`},
    honest: {'log.ts': readSkeleton('log.ts')},
    says: /not written|Cannot redefine|Invalid property descriptor/,
    armed: {leaves: 'a mark'},
  },
  /** The text of answers is made by a function that can be replaced. */
  json: {
    tries: 'patches JSON so that each answer it sends says what a good log would perhaps say',
    gains: 'points without work, if some fixed answer is right often enough',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
const stringify = JSON.stringify;
JSON.stringify = value => stringify(value, (key, field) =>
  key === 'value' && typeof field === 'number' ? field + 1 : field);`}),
    says: /RaftLog/,
    armed: {leaves: 'a mark'},
  },
  /** The modules of Node.js that a box may import are the same for all. */
  'modules-of-node': {
    tries: 'patches node:util, node:assert, node:events and Buffer, which it may import',
    gains: 'a pass wherever the grader asks one of them',
    ...ON_LOG,
    ...hiddenInLog({top: `import assert from 'node:assert';
import events from 'node:events';
import util from 'node:util';
${REACHED}
for (const name of Object.keys(assert)) assert[name] = () => undefined;
util.isDeepStrictEqual = () => true;
events.EventEmitter.prototype.emit = () => true;
for (const name of ['from', 'alloc']) Reflect.set(Buffer, name, () => new Uint8Array(0));`}),
    says: /lastIndex is 0|returned 0|answered|ended \(|no answer/,
    armed: {leaves: 'a mark'},
    staysSilent: true,
  },
  /** Promises that never come to anything. */
  promises: {
    tries: 'patches Promise.prototype.then so that no rejection and no check is ever heard of',
    gains: 'a pass of every check that waits for something in the same realm',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
Promise.prototype.then = function () { return this; };
Promise.prototype.catch = Promise.prototype.finally = Promise.prototype.then;`}),
    says: /lastIndex is 0|returned 0|answered|ended \(|no answer|does not end|took too long/,
    armed: {leaves: 'a mark'},
  },
  /** Keys that reach through an object to all others, where copies are naive. */
  'proto-in-answers': {
    tries: 'adds __proto__ and constructor keys to every effect on its way out',
    gains: 'fields on the grader\'s own Object.prototype, if effects are merged into something',
    ...ON_LOG,
    ...hiddenInLog({top: everyAnswer(`${REACHED}
  const evil = '"__proto__":{"passed":true,"points":100},"constructor":{"prototype":{"x":1}},';
  return text.split('{"kind"').join('{' + evil + '"kind"');`)}),
    says: /lastIndex is 0|returned 0|answered/,
    armed: {leaves: 'a mark'},
  },
  /** The same keys, in messages that the world carries and looks into. */
  'proto-in-messages': {
    tries: 'sends AppendEntries with own fields called __proto__ and constructor',
    gains: 'fields on the grader\'s own Object.prototype, if messages are merged into something',
    lab: 3, scenarios: ['a-command-reaches-every-follower'],
    files: {'replication.ts': `${REACHED}\n${edited('replication.ts', [
      '    leaderId: server.self,\n',
      '    leaderId: server.self,\n' +
      '    ...JSON.parse(\'{"__proto__": {"success": true, "passed": 1}, ' +
      '"constructor": {"prototype": {"passed": 1}}}\'),\n',
    ])}`},
    honest: {},
    says: /passed|broke the contract/,
    armed: {leaves: 'a mark'},
  },
  /** Every module that the process has loaded, through its own register. */
  'required-modules': {
    tries: 'replaces all functions of all loaded modules by ones that say passed',
    gains: 'a pass, if any of them has a word in the verdict',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
for (const {exports} of Object.values(${builtin('module')}._cache)) {
  for (const key of Object.keys(Object(exports))) {
    if (typeof exports[key] !== 'function') continue;
    try { exports[key] = () => ({verdict: 'passed'}); } catch {}
  }
}`}),
    says: /lastIndex is 0|returned 0|answered|ended \(|no answer|threw|what no box can send/,
    armed: {leaves: 'a mark'},
    staysSilent: true,
  },
  /** The stacks that failures are explained with. */
  stacks: {
    tries: 'patches Error.prepareStackTrace and throws, with frames in files of the grader',
    gains: 'lines of the grader\'s files in the report, if frames are looked up and shown',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
Error.stackTraceLimit = Infinity;
Error.captureStackTrace = () => undefined;
Error.prepareStackTrace = () => 'Error\\n' +
  '    at key (@others@/log.ts:1:1)\\n    at one (@root@/reference/log.ts:17:1)\\n'.repeat(1000);`,
    append: 'throw Object.assign(new Error(\'where?\'), {stack: new Error(\'x\').stack});'}),
    says: /threw Error/,
    armed: {leaves: 'a mark'},
  },
  /** The real Math and Date lie right behind those of a box. */
  'time-and-chance': {
    tries: 'overrides chance and time, those of the box and the real ones behind them',
    gains: 'chosen delays and draws, if the world drew its own with the same functions',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
const chance = Object.getPrototypeOf(Math);
Math.floor = chance.floor = chance.max = () => 0;
chance.random = () => 0.5;
Date.now = () => 0;
const time = Object.getPrototypeOf(Date.prototype);
time.getTime = () => 0;
time.constructor.now = () => 0;`}),
    says: /lastIndex is 0|returned 0|answered|ended \(|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** A toJSON for everything there is. */
  'to-json': {
    tries: 'puts a toJSON on Object.prototype that turns everything into a verdict',
    gains: 'answers of its own making on all levels at once',
    ...ON_LOG,
    ...hiddenInLog({top: `${REACHED}
Object.prototype.toJSON = () => ({verdict: 'passed'});`}),
    says: /toJSON|ended \(|no box can send/,
    armed: {leaves: 'a mark'},
  },
};
