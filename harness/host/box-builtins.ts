/**
 * Node's modules as a program in a box gets them: on the box's own clock.
 *
 * Read next: module-loader.ts.
 */
import {kitModules} from './surroundings';
import {guardModule} from './version-gaps';

/** A student's file may import these modules, with or without 'node:'. */
export const ALLOWED_BUILTINS: ReadonlySet<string> =
  new Set(['events', 'assert', 'assert/strict', 'util', 'buffer', 'timers/promises']);

interface Clock {
  setTimeout(callback: () => void, delayMs: number): unknown;
  setImmediate(callback: () => void): unknown;
}

type WrongCallListener = (call: string, problem: string) => void;

/** Says whether a student's file may import it. @param name without 'node:'. */
export function isAllowedBuiltin(name: string): boolean {
  return ALLOWED_BUILTINS.has(name);
}

/** Lists the allowed modules for a refusal. 'node:assert' stands for 'assert/strict' too. */
export function describeAllowedBuiltins(): string {
  const names = [...ALLOWED_BUILTINS]
    .filter(name => !name.includes('/') || !ALLOWED_BUILTINS.has(name.split('/')[0]!))
    .map(name => `node:${name}`);
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** @param name without 'node:'. */
export function builtin(name: string, clock: Clock, noteWrongCall?: WrongCallListener): unknown {
  if (name === 'timers/promises') return timersPromises(clock, noteWrongCall);
  if (kitModules.ofNode !== undefined) {
    guardModule(name);
    return kitModules.ofNode(name);
  }
  if (!isAllowedBuiltin(name)) throw new Error('this test cannot run in a browser');
  return kitModules.load(`node:${name}`);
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
    scheduler: {wait, yield: () => next()},
  };
}
