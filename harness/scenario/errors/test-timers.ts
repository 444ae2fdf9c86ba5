/**
 * Keeps the real timers that a scenario's own code sets within that scenario's run.
 *
 * Promises: an error in a timer's callback becomes a rejection, and does not end the process.
 * The delays decide which timers a run waits for, so the machine's speed does not.
 * Read next: unawaited-work.ts.
 */
import {isOfPackage} from '../../host/of-package';
import {kitModules, path, root} from '../../host/surroundings';

type Undo = () => void;
type Call = (...values: unknown[]) => unknown;

interface PendingTimer {
  readonly dueMs: number;
  readonly over: Promise<unknown>;
  clear(): void;
}

/** After a body has returned, its run waits for the timers that are due within this time. */
const WAIT_MS_MAX = 1000;
const HARNESS = path.join(root, 'harness', path.sep);
/** A read counts as a timer of one millisecond. */
const FILE_READS = ['readFile', 'readdir', 'stat'];
const KINDS = ['Timeout', 'Immediate', 'Interval'] as const;

export class TestTimers {
  private readonly pendingByHandle = new Map<unknown, PendingTimer>();
  /** This clock starts when the body returns, and moves by the delays alone. */
  private nowMs = 0;

  /** Returns a function that ends the watch, and clears the timers that are left. */
  watch(): Undo {
    // In the site's bundle a stack does not tell the test's code from the kit's.
    if (kitModules.ofNode === undefined) return () => undefined;
    const promises = kitModules.ofNode('timers/promises') as object;
    const files = kitModules.ofNode('fs/promises') as object;
    const undos = [
      ...KINDS.map(kind => this.watchCallbacks(kind)),
      this.watchPromises(promises, 'setTimeout'),
      this.watchPromises(promises, 'setImmediate'),
      ...FILE_READS.map(name => this.watchPromises(files, name)),
    ];
    return () => {
      this.clear();
      undos.forEach(undo => undo());
    };
  }

  /** Returns a promise for the end of a timer, or undefined if none is worth the wait. */
  takeNext(): Promise<unknown> | undefined {
    const timers = [...this.pendingByHandle.values()];
    const [timer] = timers.filter(({dueMs}) => dueMs <= WAIT_MS_MAX)
      .sort((one, other) => one.dueMs - other.dueMs);
    this.nowMs = timer?.dueMs ?? this.nowMs;
    return timer?.over;
  }

  clear(): void {
    for (const timer of this.pendingByHandle.values()) timer.clear();
    this.pendingByHandle.clear();
  }

  private watchCallbacks(kind: (typeof KINDS)[number]): Undo {
    const clearTimer = Reflect.get(globalThis, `clear${kind}`) as Call;
    const undoSet = intercept(globalThis, `set${kind}`, (setTimer, [callback, ...values]) => {
      let end = (): void => undefined;
      const over = new Promise<void>(resolve => { end = resolve; });
      const handle = setTimer((...given: unknown[]) => {
        if (kind !== 'Interval') this.pendingByHandle.delete(handle);
        end();
        void new Promise(resolve => resolve((callback as Call)(...given)));
      }, ...values);
      const delayMs = {Timeout: readDelay(values[0]), Immediate: 1, Interval: Infinity}[kind];
      this.pendingByHandle.set(handle, {dueMs: this.nowMs + delayMs, over, clear: () => {
        clearTimer(handle);
        end();
      }});
      return handle;
    });
    const undoClear = intercept(globalThis, `clear${kind}`, (_clear, [handle]) => {
      this.pendingByHandle.get(handle)?.clear();
      this.pendingByHandle.delete(handle);
      return clearTimer(handle);
    });
    return () => {
      undoSet();
      undoClear();
    };
  }

  private watchPromises(owner: object, name: string): Undo {
    return intercept(owner, name, (wait, values) => {
      const over = wait(...values) as Promise<unknown>;
      const delayMs = name === 'setTimeout' ? readDelay(values[0]) : 1;
      this.pendingByHandle.set(over, {dueMs: this.nowMs + delayMs, over, clear: () => undefined});
      // A cleared timer never settles, so the code after it does not run.
      return new Promise(resolve => {
        const settle = (): void => {
          if (this.pendingByHandle.delete(over)) resolve(over);
        };
        over.then(settle, settle);
      });
    });
  }
}

/** Replaces a function for the calls that a test's own code makes. */
function intercept(
  owner: object, name: string, replacement: (original: Call, values: unknown[]) => unknown,
): Undo {
  const original = Reflect.get(owner, name) as Call;
  const apply = (_target: Call, _self: unknown, values: unknown[]): unknown =>
    (isCalledByTest(apply) ? replacement(original, values) : original(...values));
  Reflect.set(owner, name, new Proxy(original, {apply}));
  return () => Reflect.set(owner, name, original);
}

function isCalledByTest(callee: (...values: never[]) => unknown): boolean {
  const holder = {stack: ''};
  Error.captureStackTrace(holder, callee);
  const [, caller = ''] = holder.stack.split('\n');
  return /\.ts:\d+/.test(caller) && !caller.includes(HARNESS) && !isOfPackage(caller);
}

function readDelay(value: unknown): number {
  return Math.max(1, Number(value) || 0);
}
