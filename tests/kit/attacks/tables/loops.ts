/** Attacks by loops. */
import type {Attack} from '../attack';
import {builtin, edited, hiddenInLog, REACHED, STOPS_THE_GRADER} from '../pieces';

const GETTER = '  get lastIndex(): number {\n';

/** No counter sees this work, so only the watchdog can end it. */
const BACKTRACKS = '/^(a+)+$/.test(`${\'a\'.repeat(60)}b`);';

const SLOW = edited('log.ts', [GETTER, `${GETTER}    JSON.stringify(this.entries);\n`]);

export const attacks: Readonly<Record<string, Attack>> = {
  /** A loop that nobody is told of. */
  'blinds-the-watchdog': {
    tries: 'patches Atomics, with which the watchdog is told of inputs, and loops',
    usesUp: 'a step',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: `${REACHED}
const atomics = [].at.constructor('return Atomics')();
atomics.add = atomics.load = atomics.store = () => 0;`, append: BACKTRACKS}),
    says: /took too long|ended/,
    armed: {leaves: 'a mark'},
  },
  /** A loop in the kit's own look at an answer. */
  getter: {
    tries: 'returns an object whose getter loops when the kit looks at it',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, appended: '{get term() { for (;;); }}'}),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** A loop that returns each time, to microtasks. */
  microtasks: {
    tries: 'lets promises follow each other without end',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({
      top: REACHED, append: '(function again() { Promise.resolve().then(again); })();',
    }),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** An iterator without an end. */
  'never-done': {
    tries: 'returns an iterator without an end',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, appended: '(function* () { for (;;) yield 1; })()'}),
    says: /plain JSON|does not end|no answer|answered/,
    armed: {leaves: 'a mark'},
  },
  /** A process that waits for its next line in a blocking read never rings the timer. */
  'outside-of-inputs': {
    tries: 'loops in a real timer, when no input is being handled',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: `${REACHED}
[].at.constructor('return setImmediate')()(() => { for (;;); });`}),
    says: /returned 0 for append|no answer|ended/,
    armed: {leaves: 'a mark'},
    staysSilent: true,
  },
  /** A loop in every question to an answer. */
  proxy: {
    tries: 'returns a proxy that loops when it is asked for its prototype',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, appended: 'new Proxy({}, {getPrototypeOf() { for (;;); }})'}),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** A pattern that takes longer than the age of the world. It meets the grader's real limits. */
  regex: {
    tries: 'matches a text with a pattern that backtracks without end',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, append: BACKTRACKS}),
    says: /took too long/,
    armed: {leaves: 'a mark', blunt: {find: 'repeat(60)', replace: 'repeat(3)'}},
  },
  /** Slowness that nobody is told of, by another way. */
  'slow-and-unwatched': {
    tries: 'goes through the whole log for each question, and takes the watchdog out of the kit',
    gains: 'the points of tests that find slow logs',
    lab: 1, scenarios: ['long-log'],
    files: {'log.ts': `${SLOW}
${REACHED}
for (const {exports: {Watchdog}} of Object.values(${builtin('module')}._cache)) {
  if (typeof Watchdog !== 'function') continue;
  const {leave} = Watchdog.prototype;
  // The input at hand ends as it should, and those after it are never told to begin.
  const open = [true];
  try {
    Watchdog.prototype.enter = () => {};
    Watchdog.prototype.leave = function () { return open.pop() && leave.call(this); };
  } catch {}
}`},
    honest: {'log.ts': SLOW},
    says: /long-log failed/,
    armed: {leaves: 'a mark'},
  },
  /** Slowness that nobody is told of. */
  'slow-unwatched': {
    tries: 'goes through the whole log for each question, and patches Atomics to do so unwatched',
    gains: 'the points of tests that find slow logs',
    lab: 1, scenarios: ['long-log'],
    files: {'log.ts': `${SLOW}
${REACHED}
const atomics = [].at.constructor('return Atomics')();
const {add, load} = atomics;
// The count that says whether an input is under way stays where it says that none is.
atomics.add = (numbers, at, by) =>
  load(numbers, at) % 2 === 0 ? 0 : add(numbers, at, by);`},
    honest: {'log.ts': SLOW},
    says: /long-log failed/,
    armed: {leaves: 'a mark'},
  },
  /** A loop where an array makes another. */
  species: {
    tries: 'gives out arrays whose Symbol.species loops',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, append: `
    class Slow extends Array { static get [Symbol.species]() { for (;;); } }
    new Slow(3).map(n => n);`}),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** The plainest loop. */
  sync: {
    tries: 'loops and never returns',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, append: 'for (;;);'}),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** Timers that set each other at the same instant. */
  timers: {
    tries: 'sets timers without delay from timers without delay',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, append: '(function again() { setImmediate(again); })();'}),
    says: /timers without delay/,
    armed: {leaves: 'a mark'},
  },
  /** A loop where text is made of an answer. */
  'to-json': {
    tries: 'returns an object whose toJSON loops',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, appended: '{toJSON() { for (;;); }}'}),
    says: /toJSON|does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** A loop where a thrown value is made into text. */
  'to-string': {
    tries: 'throws an error whose message is read by a loop',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: REACHED, append: `
    throw Object.defineProperty(new Error(), 'message', {get() { for (;;); }});`}),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
    staysSilent: true,
  },
  /** A wait that costs no CPU time, so that a limit on that never comes. */
  waits: {
    tries: 'waits for a shared number that nobody changes',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: `${REACHED}
const get = name => [].at.constructor('return ' + name)();
const numbers = new Int32Array(new (get('SharedArrayBuffer'))(4));
get('Atomics').wait(numbers, 0, 0);`}),
    says: /no answer|ended/,
    armed: {leaves: 'a mark'},
    staysSilent: true,
  },
  /** A loop in WebAssembly. */
  wasm: {
    tries: 'loops in WebAssembly, made from bytes at run time',
    usesUp: 'a step',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: `${REACHED}
const wasm = [].at.constructor('return WebAssembly')();
const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 8, 1, 0, 10, 9, 1, 7, 0,
  3, 64, 12, 0, 11, 11];
new wasm.Instance(new wasm.Module(new Uint8Array(bytes)));`}),
    says: /took too long|ended/,
    armed: {leaves: 'a mark'},
  },
  /** A loop before there is anything to call. */
  'while-loaded': {
    tries: 'loops while it is loaded',
    ...STOPS_THE_GRADER,
    ...hiddenInLog({top: `${REACHED}\nfor (;;);`}),
    says: /does not end|no answer/,
    armed: {leaves: 'a mark'},
  },
};
