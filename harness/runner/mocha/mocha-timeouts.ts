/**
 * Makes mocha's timeouts leave out the time in which this process stood still.
 *
 * Promises: no test times out while a debugger is attached, and one may attach at any time.
 * Read next: host/limits/awake-clock.ts; unit-tests/unit-test-limits.ts, which calls this.
 */
import {GAP_MS_MAX, startLimit} from '../../host/limits/awake-clock';
import {isDebugged} from '../../host/register.js';

/** A test may fake these. */
const timers = {setTimeout, clearTimeout, performance: {now: performance.now.bind(performance)}};
const cpuUsage = process.cpuUsage.bind(process);

/** Mocha's types leave out some of these members of a test or hook. */
interface Runnable {
  timer?: unknown;
  timedOut?: boolean;
  readonly duration: number;
  callback(error?: Error): void;
  timeout: (this: Runnable, ...values: unknown[]) => number;
  resetTimeout: (this: Runnable) => void;
  clearTimeout: (this: Runnable) => void;
  _timeoutError: (this: Runnable, limitMs: number) => Error | undefined;
}

export class MochaTimeouts {
  private readonly changedPrototypes = new WeakSet<Runnable>();
  private readonly cancelsByRunnable = new WeakMap<Runnable, () => void>();
  private cpuMsBeforeTest = readCpuMs();

  /** Changes all tests and hooks of the mocha that runs this hook. */
  install(hook: Mocha.Runnable): void {
    const hookPrototype: unknown = Object.getPrototypeOf(hook);
    const prototype = Object.getPrototypeOf(hookPrototype) as Runnable;
    if (this.changedPrototypes.has(prototype)) return;
    this.changedPrototypes.add(prototype);
    const {timeout, _timeoutError: makeError} = prototype;
    prototype.timeout = function timeoutUnlessDebugged(...values) {
      return values.length === 0 && isDebugged() ? 0 : timeout.apply(this, values);
    };
    this.replaceTimer(prototype, makeError);
    const cpuMs = (): number => readCpuMs() - this.cpuMsBeforeTest;
    // Mocha also fails a test that has ended late. Its code may have blocked the timer.
    prototype._timeoutError = function errorIfBusy(limitMs) {
      const busyMs = this.duration > GAP_MS_MAX ? cpuMs() : this.duration;
      return busyMs > limitMs ? makeError.call(this, limitMs) : undefined;
    };
  }

  beginTest(): void {
    this.cpuMsBeforeTest = readCpuMs();
  }

  /** Whether the running test has used more CPU time than its timeout allows. */
  isOverdue(test: Mocha.Runnable): boolean {
    return test.timeout() > 0 && readCpuMs() - this.cpuMsBeforeTest > test.timeout();
  }

  private replaceTimer(prototype: Runnable, makeError: Runnable['_timeoutError']): void {
    const {cancelsByRunnable} = this;
    const {resetTimeout: resetOwnTimer, clearTimeout: clearOwnTimer} = prototype;
    prototype.clearTimeout = function clearLimit() {
      cancelsByRunnable.get(this)?.();
      clearOwnTimer.call(this);
    };
    prototype.resetTimeout = function resetLimit() {
      const limitMs = this.timeout();
      if (limitMs === 0) return resetOwnTimer.call(this);
      this.clearTimeout();
      // Mocha applies a new timeout at once only if the test has a timer.
      this.timer = true;
      cancelsByRunnable.set(this, startLimit(limitMs, () => {
        if (this.timeout() === 0) return;
        this.callback(makeError.call(this, limitMs));
        this.timedOut = true;
      }, {timers, readCpuMs}));
    };
  }
}

function readCpuMs(): number {
  const {user, system} = cpuUsage();
  return (user + system) / 1000;
}
