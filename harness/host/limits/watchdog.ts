/**
 * Ends an input that takes too long, although its counted work is within the limits.
 *
 * This is the last resort, for work such as a regular expression that tries everything. The thread
 * that runs boxes counts up before and after each input (odd: inside). If the count stays odd while
 * the process burns CPU, a worker pauses the thread through the inspector, notes its stack, and
 * terminates the promise reaction that the input runs in.
 * Under Deno there is no inspector, so the worker asks the host for a new process instead.
 * Promises: it measures CPU time, so time spent waiting for a busy machine does not count.
 * At home, the same worker rings an alarm for a slow test (runner/subject-host.ts).
 * Not used while a debugger is attached: a breakpoint would look like a slow input.
 * Read next: work-limit.ts, which finds endless loops; watchdog-worker.ts.
 */
import path from 'node:path';
import {Worker} from 'node:worker_threads';
import {INPUT_CPU_LIMIT_MS, describeSlowness} from '../box';
import {compile, isDebugged} from '../register.js';

/** Taken before any program runs, which may put something else in their place. */
const {add, load, store, wait} = Atomics;

/** Bytes kept for the stack of a stuck input. */
const STACK_BYTES = 32_768;

/** Positions in the shared numbers. */
const PLACES = {
  COUNT: 0, STUCK: 1, STACK_LENGTH: 2, PATIENCE: 3, STARTED: 4, POSITION: 5, ALARM: 6, RINGING: 7,
} as const;
export const {COUNT, STUCK, STACK_LENGTH, PATIENCE} = PLACES;
const NUMBERS_BYTES = Object.keys(PLACES).length * Int32Array.BYTES_PER_ELEMENT;

/** A thread that starts later than this watches all the same. */
const START_WAIT_MS = 500;
const RINGING_WAIT_MS = 15_000;

export interface Alarm {
  /** This is CPU time, unless `usesRealTime` is true. */
  readonly afterMs: number;
  readonly usesRealTime: boolean;
  /** The worker loads these files in order, and calls `ringAlarm` of the last one. */
  readonly modules: readonly string[];
  readonly data: unknown;
}

export interface NumberedAlarm extends Alarm {
  /** The alarm is valid while the shared place ALARM has this number. */
  readonly number: number;
}

export interface RingingAlarm extends Pick<Alarm, 'data'> {
  /** The inputs since the alarm was set. Each piece of a long input counts as one. */
  readonly inputCount: number;
  /** The latest inputs have taken over a millisecond each. Earlier ones may have been quick. */
  readonly hasLongInputs: boolean;
  readonly isCleared: () => boolean;
}

export interface WatchdogMemory {
  readonly places: typeof PLACES;
  readonly numbers: Int32Array;
  readonly stack: Uint8Array;
  readonly cpuLimitMs: number;
  readonly hasInspector: boolean;
}

export interface SlowInput {
  readonly text: string;
  /** In V8's form, with .ts lines. */
  readonly stack: string;
}

/** Told when inputs begin and end. */
export interface Guard {
  /** Gives the next input's position in its line. An input at a negative one is not watched. */
  notePosition?(position: number): void;
  /** An input begins. */
  enter(): void;
  /**
   * The input gets somewhere: what it has taken so far does not count.
   *
   * @param patience the multiple of the limit that the input may take from here on.
   */
  progress(patience: number): void;
  /** The input is over; what is returned says that it was ended because it was stuck. */
  leave(): SlowInput | undefined;
}

export class Watchdog implements Guard {
  private readonly worker: Worker;

  private constructor(private readonly memory: WatchdogMemory) {
    // Compiled here: a thread that has to load what compiles takes much longer to start.
    // It would inherit `-r register.js` from this process, so it gets no options.
    // Its output is dropped. Passing it on would make this process's stdout non-blocking, and a
    // guest with a long answer would then spin while the grader is busy.
    this.worker = new Worker(compile(path.join(__dirname, 'watchdog-worker.ts')), {
      eval: true, execArgv: [], workerData: memory, stdout: true, stderr: true,
    });
    // A preloaded file may print in that thread, and an open stream would keep the process alive.
    this.worker.stdout.destroy();
    this.worker.stderr.destroy();
    this.worker.unref();
  }

  /** Starts watching this thread, or returns undefined while a debugger is attached. */
  static start(cpuLimitMs = INPUT_CPU_LIMIT_MS): Watchdog | undefined {
    if (isDebugged()) return undefined;
    return new Watchdog({
      places: PLACES,
      numbers: new Int32Array(new SharedArrayBuffer(NUMBERS_BYTES)),
      stack: new Uint8Array(new SharedArrayBuffer(STACK_BYTES)),
      cpuLimitMs,
      hasInspector: process.versions['deno'] === undefined,
    });
  }

  /** Blocks until the thread has started, but only for a moment. */
  waitForThread(): void {
    Atomics.wait(this.memory.numbers, PLACES.STARTED, 0, START_WAIT_MS);
  }

  /** An alarm that is already set keeps its time, and only takes the new data. It rings once. */
  setAlarm(alarm: Alarm): void {
    const number = load(this.memory.numbers, PLACES.ALARM);
    this.worker.postMessage({...alarm, number} satisfies NumberedAlarm);
  }

  /** Waits for a ringing alarm, because Node.js complains if it exits with a profiler attached. */
  clearAlarm(): void {
    add(this.memory.numbers, PLACES.ALARM, 1);
    wait(this.memory.numbers, PLACES.RINGING, 1, RINGING_WAIT_MS);
  }

  notePosition(position: number): void {
    store(this.memory.numbers, PLACES.POSITION, position);
  }

  enter(): void {
    store(this.memory.numbers, PATIENCE, 1);
    add(this.memory.numbers, COUNT, 1);
  }

  progress(patience: number): void {
    store(this.memory.numbers, PATIENCE, patience);
    this.advance(2);
  }

  leave(): SlowInput | undefined {
    this.advance(1);
    if (load(this.memory.numbers, STUCK) === 0) return undefined;
    const length = load(this.memory.numbers, STACK_LENGTH);
    const stack = Buffer.from(this.memory.stack.slice(0, length)).toString('utf8');
    store(this.memory.numbers, STUCK, 0);
    const limitMs = this.memory.cpuLimitMs * load(this.memory.numbers, PATIENCE);
    return {stack, text: describeSlowness(limitMs)};
  }

  /** A worker that reports an input makes the count even. No answer may follow its report. */
  private advance(steps: number): void {
    const {numbers, hasInspector} = this.memory;
    const count = add(numbers, COUNT, steps);
    if (!hasInspector && count % 2 === 0) wait(numbers, STUCK, 0);
  }

  /** Ends the worker. */
  async stop(): Promise<void> {
    await this.worker.terminate();
  }
}
