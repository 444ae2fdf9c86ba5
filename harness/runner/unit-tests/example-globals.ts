/**
 * Keeps a lab's example and the rest of this process out of each other's way.
 *
 * An example runs the student's code outside a box, and may install sinon's fake timers.
 * Promises: `Math.random` repeats, and no timer of the example outlives it.
 * Read next: example-hooks.ts.
 */
import {Console} from 'node:console';
import {Writable} from 'node:stream';
import {Chance} from '../../world/chance';

type Undo = () => void;
type SetTimer = (...values: unknown[]) => unknown;

const TIMERS = [
  ['setTimeout', 'clearTimeout'], ['setInterval', 'clearInterval'],
  ['setImmediate', 'clearImmediate'],
] as const;

/** Returns a function that puts everything back. */
export function replaceGlobals({isSilent}: {readonly isSilent: boolean}): Undo {
  const chance = new Chance(1, 'example');
  const undos = [
    replace(Math, 'random', {value: () => chance.fraction(), writable: true}),
    keepRealTicks(),
    ...TIMERS.map(([setName, clearName]) => clearTimersAfterwards(setName, clearName)),
  ];
  if (isSilent) undos.push(replace(globalThis, 'console', {value: makeSilentConsole()}));
  return () => undos.forEach(undo => undo());
}

/** Node's own streams call `process.nextTick`, and would lose their work to sinon's clock. */
function keepRealTicks(): Undo {
  const nextTick = process.nextTick.bind(process);
  return replace(process, 'nextTick', {get: () => nextTick, set: () => undefined});
}

function clearTimersAfterwards(setName: string, clearName: string): Undo {
  const setTimer = Reflect.get(globalThis, setName) as SetTimer;
  const clearTimer = Reflect.get(globalThis, clearName) as (timer: unknown) => void;
  const timers: unknown[] = [];
  const noting = new Proxy(setTimer, {
    apply(_target, _self, values: unknown[]) {
      const timer = setTimer(...values);
      timers.push(timer);
      return timer;
    },
  });
  const undo = replace(globalThis, setName, {value: noting, writable: true});
  return () => {
    undo();
    for (const timer of timers) clearTimer(timer);
  };
}

function makeSilentConsole(): Console {
  return new Console(new Writable({write: (_chunk, _encoding, done) => done()}));
}

function replace(owner: object, name: string, descriptor: PropertyDescriptor): Undo {
  const original = Object.getOwnPropertyDescriptor(owner, name)!;
  Object.defineProperty(owner, name, descriptor);
  return () => Object.defineProperty(owner, name, original);
}
