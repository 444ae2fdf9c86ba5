/**
 * Node's modules as a program in a box gets them: on the box's own clock.
 *
 * Read next: module-loader.ts, which says which ones a program may import.
 */
import type {BoxClock} from './box-clock';
import {kitModules} from './surroundings';

/** @param name without 'node:'. */
export function builtin(name: string, clock: BoxClock): unknown {
  if (name === 'timers/promises') return timersPromises(clock);
  if (kitModules.ofNode === undefined) throw new Error('this test cannot run in a browser');
  return kitModules.ofNode(name);
}

/** `node:timers/promises` on the box's own clock. */
function timersPromises(clock: BoxClock): object {
  const wait = (delayMs = 0, value?: unknown): Promise<unknown> =>
    new Promise(done => { clock.setTimeout(() => done(value), delayMs); });
  const next = (value?: unknown): Promise<unknown> =>
    new Promise(done => { clock.setImmediate(() => done(value)); });
  return {
    setTimeout: wait,
    setImmediate: next,
    async *setInterval(everyMs = 1, value?: unknown): AsyncGenerator {
      for (;;) {
        await wait(Math.max(1, everyMs));
        yield value;
      }
    },
    scheduler: {wait, yield: () => next()},
  };
}
