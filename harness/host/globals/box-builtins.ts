/**
 * Node's modules as a program in a box gets them: with the listed members, on the box's own clock.
 *
 * Read next: allow-list.ts; loading/module-loader.ts.
 */
import {MEMBERS_BY_OWNER, MODULES} from './allow-list';
import type {Owner} from './allow-list';
import {listAdvisedNames, refuse} from './refusals';
import {kitModules} from '../surroundings';

/** These paths lead to objects that have a list of members. */
const OWNERS_BY_PATH: ReadonlyMap<string, Owner> = new Map([
  ['events', 'events'], ['events.EventEmitter', 'events'],
  ['assert', 'assert'], ['assert/strict', 'assert'], ['assert.strict', 'assert'],
  ['assert.ok', 'assert'],
  ['util', 'util'], ['util.types', 'util.types'], ['buffer', 'buffer'],
]);
/** Two of the modules are functions, and every function has these. */
const OF_FUNCTIONS = ['length', 'name', 'prototype'];

const guardsByObject = new WeakMap<object, object>();

interface Clock {
  setTimeout(callback: () => void, delayMs: number): unknown;
  setImmediate(callback: () => void): unknown;
}

type WrongCallListener = (call: string, problem: string) => void;

/** Says whether a student's file may import it. @param name without 'node:'. */
export function isAllowedBuiltin(name: string): boolean {
  return MODULES.includes(name);
}

/** Lists the allowed modules for a refusal. 'node:assert' stands for 'assert/strict' too. */
export function describeAllowedBuiltins(): string {
  const names = MODULES
    .filter(name => !name.includes('/') || !MODULES.includes(name.split('/')[0]!))
    .map(name => `node:${name}`);
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** @param name without 'node:'. */
export function builtin(name: string, clock: Clock, noteWrongCall?: WrongCallListener): unknown {
  if (name === 'timers/promises') return timersPromises(clock, noteWrongCall);
  if (kitModules.ofNode !== undefined) return guard(kitModules.ofNode(name), name);
  if (!isAllowedBuiltin(name)) throw new Error('this test cannot run in a browser');
  return guard(kitModules.load(`node:${name}`), name);
}

/** Returns the value at a path such as 'util.types', with its unlisted members refused. */
function guard(value: unknown, path: string): unknown {
  const owner = OWNERS_BY_PATH.get(path);
  if (owner === undefined || Object(value) !== value) return value;
  const real = value as object;
  // A browser may lack `getOrInsertComputed`.
  let guarded = guardsByObject.get(real);
  if (guarded === undefined) guardsByObject.set(real, guarded = makeGuard(real, owner));
  return guarded;
}

/** A name that no runtime has stays undefined, because libraries probe objects for such names. */
function makeGuard(real: object, owner: Owner): object {
  const given = new Set<string>([...MEMBERS_BY_OWNER[owner], ...OF_FUNCTIONS]);
  const refused = new Set<string | symbol>(
    [...Object.getOwnPropertyNames(real), ...listAdvisedNames(owner)]
      .filter(name => !given.has(name)));
  const isFixed = (key: string | symbol): boolean =>
    Reflect.getOwnPropertyDescriptor(real, key)?.configurable === false;
  // The proxy has no trap for calls, whose frame `assert` would take for its caller.
  const guarded: object = new Proxy(real, {
    get(_real, key): unknown {
      // The compiled `import * as util` would otherwise work on a copy of the members.
      if (key === '__esModule') return true;
      if (key === 'default') return guarded;
      if (refused.has(key)) refuse(`${owner}.${String(key)}`);
      return guard(Reflect.get(real, key), `${owner}.${String(key)}`);
    },
    construct(_real, values: unknown[], newTarget): object {
      const made = Reflect.construct(real as typeof newTarget, values, newTarget) as object;
      if (newTarget !== guarded) return made;
      // The whole process shares the real prototype, so its `constructor` must stay as it is.
      return Object.defineProperty(
        made, 'constructor', {value: guarded, writable: true, configurable: true});
    },
    // The language does not let a proxy hide a member that cannot be deleted.
    ownKeys: () => Reflect.ownKeys(real).filter(key => !refused.has(key) || isFixed(key)),
  });
  return guarded;
}

/** `node:timers/promises` on the box's own clock. */
function timersPromises(clock: Clock, noteWrongCall: WrongCallListener | undefined): object {
  const wait = (delayMs = 0, value?: unknown): Promise<unknown> =>
    new Promise(done => { clock.setTimeout(() => done(value), delayMs); });
  const next = (value?: unknown): Promise<unknown> =>
    new Promise(done => { clock.setImmediate(() => done(value)); });
  async function* repeat(everyMs = 1, value?: unknown): AsyncGenerator {
    for (;;) {
      await wait(Math.max(1, everyMs));
      yield value;
    }
  }
  // These have the names of the global timers, so a stray import hides those.
  const watched = <First>(name: string, timer: (first?: First, value?: unknown) => unknown) =>
    (first?: First, value?: unknown): unknown => {
      if (typeof first === 'function') {
        noteWrongCall?.(`${name} with a function`, `This ${name} is imported from ` +
          '\'node:timers/promises\', and never calls a function. Delete that import, and use the ' +
          `global ${name}.`);
      }
      return timer(first, value);
    };
  return {
    setTimeout: watched('setTimeout', wait),
    setImmediate: watched('setImmediate', next),
    setInterval: watched('setInterval', repeat),
    scheduler: {wait: (delayMs?: number) => wait(delayMs), yield: () => next()},
  };
}
