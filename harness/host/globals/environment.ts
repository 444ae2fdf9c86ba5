/**
 * The globals of a box: what a program may use, and what it gets instead of the rest.
 *
 * A module is compiled as a function whose parameters are these names, so every box has its own
 * clock, chance and console, and a name captured at load is still the right one (swapping real
 * globals around each input is not: `const {setTimeout} = globalThis` would keep the wrong one).
 * Promises: nothing here reaches real time, real chance, or another box.
 * Read next: allow-list.ts, which names them; loading/module-loader.ts.
 */
import {xoroshiro128plus} from 'pure-rand/generator/xoroshiro128plus';
import {BOX_GLOBALS, LANGUAGE_GLOBALS, MEMBERS_BY_OWNER} from './allow-list';
import {DELAY_MOST_MS} from '../box-clock';
import type {BoxClock} from '../box-clock';
import {showArgument} from '../json';
import {UTC_DATE_PROTOTYPE, parseInUtc, readInUtc} from './fixed-locale';
import {absent, listAdvisedNames, refuse} from './refusals';
import {Buffer, formatValues} from '../surroundings';

/** `performance.now()` of a program that has just been loaded. */
const LOADED_AFTER_MS = 40.25;
/** `util.promisify` looks for this key. */
const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

/** What a box gives to its environment. */
export interface EnvironmentOwner {
  readonly clock: BoxClock;
  /** `Date.now()` while the clock shows 0. */
  readonly dateAtZeroMs: number;
  random(): number;
  log(line: string): void;
  readonly noteWrongCall?: (call: string, problem: string) => void;
}

const GIVEN: ReadonlySet<string> = new Set([...LANGUAGE_GLOBALS, ...BOX_GLOBALS]);

/** These globals are absent in a box, even on a runtime that does not have them. */
const ABSENT = new Set([
  ...listAdvisedNames(), 'WebAssembly',
  'describe', 'it', 'before', 'after', 'beforeEach', 'afterEach',
  'context', 'specify', 'xdescribe', 'xit', 'xcontext', 'xspecify',
  // Deno's own code needs these, so like-node.ts cannot remove them.
  'Deno', 'addEventListener', 'removeEventListener', 'dispatchEvent',
  ...globalNames(globalThis).filter(name => !GIVEN.has(name) && /^[A-Za-z]\w*$/.test(name)),
  // `eval` may not be a parameter; the scan of the source refuses it (source-scan.ts).
].filter(name => name !== 'eval'));

/** The parameters of every module function, in order. */
export const PARAMETERS: readonly string[] = [...BOX_GLOBALS, ...ABSENT];

/** Every global name that means something in a box. */
export const KNOWN_NAMES: readonly string[] = [...PARAMETERS, ...LANGUAGE_GLOBALS, 'eval'];

/** A Web Worker inherits some of its globals, such as `self`. */
function globalNames(scope: object): readonly string[] {
  const parent = Reflect.getPrototypeOf(scope);
  if (parent === null) return [];
  const own = Object.getOwnPropertyNames(scope).filter(name => name !== 'constructor');
  return [...own, ...globalNames(parent)];
}

const ABSENT_VALUES: readonly unknown[] = [...ABSENT].map(absent);

const ABSENT_OF_PERFORMANCE = absentMembers('performance');
const ABSENT_OF_CRYPTO = absentMembers('crypto');
const ABSENT_OF_CONSOLE = absentMembers('console');
const TO_TEMPORAL = {
  value: () => refuse('Date.prototype.toTemporalInstant'), writable: true, configurable: true,
};

/** Makes the prototype of a stand-in, with the members of its type that a box does not have. */
function absentMembers(owner: string): object {
  const members: PropertyDescriptorMap = {};
  for (const name of listAdvisedNames(owner)) {
    const member = absent(`${owner}.${name}`);
    // `sinon.stub(console)` wraps every inherited function, but it skips getters.
    members[name] = {get: () => member};
  }
  return Object.freeze(Object.defineProperties({}, members));
}

/** What `globalThis.x` finds when the box itself has no x. */
const languageGlobals: object = Object.freeze(Object.defineProperties({}, Object.fromEntries([
  ...LANGUAGE_GLOBALS
    .map(name => [name, {value: Reflect.get(globalThis, name) as unknown}] as const),
  ...[...ABSENT, 'eval'].map(name => [name, {get: () => refuse(name)}] as const),
])));

/**
 * The values for PARAMETERS, made for one box.
 * @param provides names that the box's program defines on its globalThis, absent ones or own.
 */
export function environmentOf(
  owner: EnvironmentOwner, provides: readonly string[] = [],
): readonly unknown[] {
  const globals = ownGlobals(owner);
  const box = Object.create(languageGlobals) as Record<string, unknown>;
  globals['globalThis'] = globals['global'] = box;
  Object.assign(box, globals);
  const absentValues = provides.length === 0 ? ABSENT_VALUES : [...ABSENT].map((name, position) =>
    provides.includes(name) ? provided(box, name) : ABSENT_VALUES[position]);
  const ownValues = BOX_GLOBALS.map(name =>
    provides.includes(name) ? provided(box, name) : globals[name]);
  return [...ownValues, ...absentValues];
}

/**
 * Whatever the box's globalThis has under a name when it is used: the name became a parameter long
 * before the program defined it, or a test replaced it.
 */
function provided(box: object, name: string): unknown {
  const target = (): Callback => Reflect.get(box, name) as Callback;
  // No arrow function: it could not be called with `new`.
  function stub(): void {
    // Never runs.
  }
  const isObject = Object.hasOwn(box, name) && typeof target() === 'object';
  const follower: object = new Proxy(isObject ? {} : stub, {
    apply: (_stub, _self, values: unknown[]) => target()(...values),
    construct: (_stub, values: unknown[], made) => Reflect.construct(
      target(), values, made === follower ? target() : made) as object,
    get: (_stub, key) => Reflect.get(target(), key) as unknown,
  });
  return follower;
}

type Callback = (...values: unknown[]) => void;

function ownGlobals(owner: EnvironmentOwner): Record<string, unknown> {
  const {clock} = owner;
  const clear = (handle: unknown): void => clock.clear(handle);
  const wait = (delayMs = 0, value?: unknown): Promise<unknown> =>
    new Promise(done => { clock.setTimeout(() => done(value), Number(delayMs) || 0); });
  const setTimeout = (callback: Callback, ...values: unknown[]): unknown =>
    clock.setTimeout(callback, readDelay('setTimeout', values, owner), ...values.slice(1));
  const setImmediate = (callback: Callback, ...values: unknown[]): unknown =>
    clock.setImmediate(callback, ...values);
  return {
    setTimeout: Object.assign(setTimeout, {[PROMISIFIED]: wait}),
    setInterval: (callback: Callback, ...values: unknown[]) =>
      clock.setInterval(callback, readDelay('setInterval', values, owner), ...values.slice(1)),
    setImmediate: Object.assign(setImmediate, {
      [PROMISIFIED]: (value?: unknown) =>
        new Promise(done => { clock.setImmediate(() => done(value)); }),
    }),
    clearTimeout: clear, clearInterval: clear, clearImmediate: clear,
    // A throw in Node's own would be nobody's; as a promise reaction it is this input's.
    queueMicrotask: (callback: () => void) => void Promise.resolve().then(callback),
    ...dateGlobals(owner),
    performance: performanceOf(owner),
    Math: boxMath(owner),
    crypto: {__proto__: ABSENT_OF_CRYPTO, randomUUID: () => randomUuid(owner)},
    console: boxConsole(owner),
    TextEncoder, TextDecoder, Buffer,
  };
}

/** @param values follow the callback. Leaving the delay out is no mistake. */
function readDelay(name: string, values: readonly unknown[], owner: EnvironmentOwner): number {
  if (values.length === 0) return 0;
  const delayMs = Number(values[0]);
  if (delayMs <= DELAY_MOST_MS) return delayMs || 0;
  const flaw = Number.isNaN(delayMs) ? 'not a number' : `above ${DELAY_MOST_MS} ms`;
  owner.noteWrongCall?.(`${name}(…, ${showArgument(values[0])})`,
    `This delay is ${flaw}, so the timer fires after 1 ms.`);
  return delayMs || 0;
}

/** Counts from the start of the program, as Node.js does, and not from that of the world. */
function performanceOf({clock, dateAtZeroMs}: EnvironmentOwner): object {
  const startedAtMs = clock.nowMs - LOADED_AFTER_MS;
  return {
    __proto__: ABSENT_OF_PERFORMANCE,
    now: () => clock.nowMs - startedAtMs, timeOrigin: dateAtZeroMs + startedAtMs,
  };
}

/** Makes a Date that reads the box's clock, and a `structuredClone` that copies such dates. */
function dateGlobals({clock, dateAtZeroMs}: EnvironmentOwner): Record<string, unknown> {
  const now = (): number => dateAtZeroMs + clock.nowMs;
  let hasMadeDate = false;
  function BoxDate(this: unknown, ...values: unknown[]): unknown {
    if (new.target === undefined) return String(Reflect.construct(Date, [now()], BoxDate));
    hasMadeDate = true;
    return Reflect.construct(Date, [values.length === 0 ? now() : readInUtc(values)], new.target);
  }
  // Of its own, so that `date.constructor` is no way to the real one.
  const prototype = Object.create(UTC_DATE_PROTOTYPE, {
    constructor: {value: BoxDate, writable: true, configurable: true},
    toTemporalInstant: TO_TEMPORAL,
  }) as object;
  Object.defineProperty(BoxDate, 'name', {value: 'Date'});
  return {
    Date: Object.assign(BoxDate, {prototype, now, parse: parseInUtc, UTC: Date.UTC}),
    structuredClone(...given: Parameters<typeof structuredClone>): unknown {
      const clone = structuredClone(...given);
      if (hasMadeDate) adoptDates(clone, prototype);
      return clone;
    },
  };
}

/** Gives the box's prototype to each date in a clone. The runtime has given them its own. */
function adoptDates(clone: unknown, prototype: object): void {
  const seen = new Set([clone]);
  for (const value of seen) {
    if (value instanceof Date) Object.setPrototypeOf(value, prototype);
    for (const part of listClonedParts(value)) {
      if (typeof part === 'object') seen.add(part);
    }
  }
}

function listClonedParts(value: unknown): Iterable<unknown> {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return [];
  if (value instanceof Map) return [...value.keys(), ...value.values()];
  if (value instanceof Set) return value;
  if (value instanceof Error) return [value.cause];
  return Object.values(value);
}

function boxMath(owner: EnvironmentOwner): object {
  // As writable as Node's own, so that a test can put a stub in its place.
  return Object.create(
    Math, {random: {value: () => owner.random(), writable: true, configurable: true}}) as object;
}

function randomUuid(owner: EnvironmentOwner): string {
  const digit = (pattern: string): string => {
    const drawn = Math.floor(owner.random() * 16);
    return (pattern === 'y' ? (drawn & 3) | 8 : drawn).toString(16);
  };
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, digit);
}

/** These methods print their arguments. */
const PRINTING = [
  'log', 'info', 'warn', 'error', 'debug', 'trace', 'dirxml', 'group', 'groupCollapsed',
] as const;
const PRINTED_DEPTH = 4;
const nothing = (): void => undefined;

/** Every method that prints in Node.js prints here. Its timers read the box's clock. */
function boxConsole(owner: EnvironmentOwner): object {
  const print = (...values: unknown[]): void => owner.log(show(values));
  const own = Object.create(ABSENT_OF_CONSOLE) as Record<string, unknown>;
  for (const name of MEMBERS_BY_OWNER.console) own[name] = nothing;
  for (const name of PRINTING) own[name] = print;
  own['assert'] = (holds: unknown, ...values: unknown[]): void => {
    if (!holds) print('Assertion failed', ...values);
  };
  own['table'] = (rows: unknown): void => print(rows);
  own['dir'] = (value: unknown, options?: {readonly depth?: number | null}): void => {
    const {depth = PRINTED_DEPTH} = options ?? {};
    owner.log(show(['%O', value], depth ?? Infinity));
  };
  addCountersAndTimers(own, owner);
  return own;
}

function addCountersAndTimers(own: Record<string, unknown>, owner: EnvironmentOwner): void {
  const countsByLabel = new Map<string, number>();
  const startsMsByLabel = new Map<string, number>();
  own['count'] = (label = 'default'): void => {
    const count = (countsByLabel.get(label) ?? 0) + 1;
    countsByLabel.set(label, count);
    owner.log(show(['%s: %d', label, count]));
  };
  own['countReset'] = (label = 'default'): void => void countsByLabel.delete(label);
  own['time'] = (label = 'default'): void => void startsMsByLabel.set(label, owner.clock.nowMs);
  own['timeLog'] = own['timeEnd'] = (label = 'default', ...values: unknown[]): void => {
    const startMs = startsMsByLabel.get(label);
    const took = startMs === undefined ? 'no such timer' : `${owner.clock.nowMs - startMs}ms`;
    owner.log(show(['%s: %s', label, took, ...values]));
  };
}

function show(values: readonly unknown[], depth = PRINTED_DEPTH): string {
  return formatValues({depth, breakLength: Infinity}, ...values);
}

/** Uniform in [0, 1), from one seed: the `Math.random` of a box. */
export function seededRandom(seed: number): () => number {
  const generator = xoroshiro128plus(seed);
  return () => (generator.next() >>> 0) / 0x1_0000_0000;
}
