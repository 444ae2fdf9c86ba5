/**
 * Gives the timers of sinon's clock `close` and `Symbol.dispose`, which their declared type has.
 *
 * Without them, a unit test with `sinon.useFakeTimers()` would fail code that is correct in a box.
 * Read next: box-packages.ts and runner/unit-tests/example-imports.ts, which hand sinon to tests.
 */

type Method = (...values: unknown[]) => unknown;

const KINDS = ['Timeout', 'Interval', 'Immediate'];

const completed = new WeakSet<object>();

/** Changes sinon, or one of its sandboxes, and returns it. Later calls do nothing. */
export function completeTimers(sinon: object): object {
  if (completed.has(sinon)) return sinon;
  completed.add(sinon);
  // `createSandbox({useFakeTimers: true})` has made a clock already.
  const {clock} = sinon as {readonly clock?: object};
  if (clock !== undefined) completeClock(clock);
  changeResults(sinon, 'useFakeTimers', completeClock);
  if ('createSandbox' in sinon) changeResults(sinon, 'createSandbox', completeTimers);
  return sinon;
}

/** Sinon's global functions look up the clock's at each call. */
function completeClock(clock: object): void {
  for (const kind of KINDS.filter(one => `set${one}` in clock)) {
    const clear = Reflect.get(clock, `clear${kind}`) as Method;
    changeResults(clock, `set${kind}`, timer => {
      const close = (): object => {
        clear(timer);
        return timer;
      };
      Object.assign(timer, {close, [Symbol.dispose]: close});
    });
  }
}

/** A result that is no object stays as it is. A browser's timers are numbers. */
function changeResults(owner: object, name: string, change: (result: object) => void): void {
  Reflect.set(owner, name, new Proxy(Reflect.get(owner, name) as Method, {
    apply(method, self, values): unknown {
      const result: unknown = Reflect.apply(method, self, values);
      if (typeof result === 'object' && result !== null) change(result);
      return result;
    },
  }));
}
