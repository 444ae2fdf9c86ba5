/**
 * The timers of Node.js on a browser's clock. They tell when a program has nothing left to do.
 *
 * Read next: run-file.ts.
 */
import {eventLoop} from '../worker-loop';

type Callback = (...values: unknown[]) => void;

/** Mocha waits this long for a test that has no time limit. */
const FOR_EVER_MS = 2 ** 31 - 1;

const startBrowserTimer = setInterval.bind(globalThis);
const stopBrowserTimer = clearInterval.bind(globalThis);

class Timer {
  private id: ReturnType<typeof setInterval> | undefined;
  private isAwaited = true;

  constructor(
    private readonly running: Set<Timer>,
    private readonly ring: () => void,
    private readonly delayMs: number,
  ) {
    this.refresh();
  }

  refresh(): this {
    this.close();
    this.id = startBrowserTimer(this.ring, this.delayMs);
    this.running.add(this);
    return this;
  }

  close(): this {
    stopBrowserTimer(this.id);
    this.running.delete(this);
    return this;
  }

  ref(): this {
    this.isAwaited = true;
    return this;
  }

  unref(): this {
    this.isAwaited = false;
    return this;
  }

  hasRef(): boolean {
    return this.isAwaited && this.delayMs !== FOR_EVER_MS;
  }
}

interface TimerListeners {
  onError(error: unknown): void;
  /** Node.js would exit now. */
  onIdle(): void;
}

export class RealTimers {
  private readonly running = new Set<Timer>();

  readonly globals = {
    setTimeout: (callback: Callback, delayMs = 0, ...values: unknown[]): Timer => {
      const timer = this.globals.setInterval(() => {
        timer.close();
        callback(...values);
      }, delayMs);
      return timer;
    },
    setInterval: (callback: Callback, delayMs = 0, ...values: unknown[]): Timer =>
      new Timer(this.running, () => this.runTurn(() => callback(...values)), delayMs),
    setImmediate: (callback: Callback, ...values: unknown[]): Timer =>
      this.globals.setTimeout(callback, 0, ...values),
    // An error in the callback becomes a rejection, which has its stack.
    queueMicrotask: (callback: Callback): void => void Promise.resolve().then(() => callback()),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
  };

  constructor(private readonly listeners: TimerListeners) {}

  /** Runs one turn of the program's event loop. */
  runTurn(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.listeners.onError(error);
    }
    eventLoop.later(() => {
      if (this.listWork().length === 0) this.listeners.onIdle();
    });
  }

  listWork(): readonly string[] {
    return [...this.running].filter(timer => timer.hasRef()).map(() => 'Timeout');
  }

  pause(ms: number, work: () => void): void {
    this.globals.setTimeout(work, ms);
  }

  /** Runs the work after the browser has reported all rejections so far. */
  later(work: () => void): void {
    // The program must not count as idle meanwhile.
    const placeholder = this.globals.setInterval(() => undefined, FOR_EVER_MS - 1);
    eventLoop.later(() => {
      placeholder.close();
      this.runTurn(work);
    });
  }
}

function clearTimer(timer: unknown): void {
  if (timer instanceof Timer) timer.close();
}
