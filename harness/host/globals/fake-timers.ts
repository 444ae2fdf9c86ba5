/**
 * Loads sinon's fake timers for the clocks of boxes.
 *
 * The kit evaluates the package's one file itself, once in each realm and before any box runs.
 * `require` would take three times as long. It would also share the package between realms, and
 * leave it in a cache that code can reach if it breaks out of a box.
 * Promises: the package never sees the real globals, and no box can change its objects. It shares
 * its realm's built-ins with the boxes there, so a box that changes those spoils only that realm.
 * Read next: box-clock.ts.
 */
import type {Clock, FakeTimers, Timer} from '@sinonjs/fake-timers';
import {fileSystem, kitModules, path, root, scripts} from '../surroundings';

export const FAKE_TIMERS = '@sinonjs/fake-timers/src/fake-timers-src.js';

type Evaluate = (exports: Partial<FakeTimers>, require: (name: string) => unknown) => void;

/** The package insists on a Date to extend. Boxes have their own, in environment.ts. */
const GLOBALS = {Date: class UnusedDate {}};

const fakeTimers = loadFakeTimers();

export function createFakeClock(): Clock {
  return fakeTimers.createClock();
}

/** The package has no public way to read this, which is why its version is pinned. */
export function peekNextTimer(clock: Clock): Timer | undefined {
  return clock.timerHeap?.peek();
}

function loadFakeTimers(): FakeTimers {
  const file = kitModules.resolve(FAKE_TIMERS, path.join(root, 'package.json'));
  const code = `(function(exports,require){${fileSystem.readText(file)}\n})`;
  const evaluate = scripts.evaluate(code, file) as Evaluate;
  const exported = {} as FakeTimers;
  evaluate(exported, requireForPackage);
  freezeHeapClass(exported.createClock());
  return exported;
}

/** The package also asks for the timers of Node.js, and does without them. */
function requireForPackage(name: string): unknown {
  if (name === '@sinonjs/commons') return {global: GLOBALS};
  throw new Error(`the clock of a box has no '${name}'`);
}

/** All clocks share this class, and a setter on Object.prototype can get hold of an instance. */
function freezeHeapClass(clock: Clock): void {
  clock.reset();
  Object.freeze(Object.getPrototypeOf(clock.timerHeap));
}
