/**
 * Fails a unit test during which a promise is rejected that nobody awaits. Mocha ignores those.
 *
 * Promises: a rejection that is handled before its test ends fails nothing. One that comes outside
 * of any test fails the run at its end, and so does work that a test has left and that throws.
 * Work that does not end in time gets a warning. This file also runs in a browser.
 * Read next: unit-test-rejections.ts and extras/site/engine/console/run-file.ts, which report to
 * it.
 */
import {isStackLine, withoutCompilerHelpers} from '../../host/stack-frames';
import {formatValues, path, root} from '../../host/surroundings';

const HEADLINE = 'A promise that nobody awaits was rejected';
const HARNESS = path.join(root, 'harness', path.sep);
/** Every test is called from this file, which would show in the stack of its failure. */
const FRAME_OF_THIS_FILE = /\n +at .*unawaited-promises\.ts.*/g;
/** After the last test, the work that the tests have left gets this long to end. */
const LAST_WAIT_MS = 5000;
const PAUSE_MS = 20;
const STILL_PENDING = 'Warning: work that a test has started is still pending ' +
  `${LAST_WAIT_MS / 1000} seconds after the last test, so the run cannot tell whether it fails. ` +
  'Await it, stop its timer, close its socket, or use sinon\'s fake timers.';

/** These functions must work even if a test has left sinon's fake timers installed. */
export interface RealLoop {
  /** Runs the work after all rejections so far have been reported. */
  later(work: () => void): void;
  pause(ms: number, work: () => void): void;
  /** Returns the kind of each timer, request or handle that keeps the program running. */
  listWork(): readonly string[];
}

export class UnawaitedPromises {
  /** True if a run has ended with work that may keep its process alive for ever. */
  hasGivenUp = false;
  /** True if the last wait in the middle of this run ended with work still pending. */
  hasWaitedInVain = false;
  /** These rejections came since the current test began. */
  private readonly recentReasons = new Map<Promise<unknown>, unknown>();
  private readonly reasonsOutsideTests = new Map<Promise<unknown>, unknown>();
  private uncaughtError: Error | undefined;
  /** The kit's own work is in each of these lists: before the files load, and before any test. */
  private earlierWork: (readonly string[])[];
  private mustWait = false;

  /**
   * Call this before the test files load.
   *
   * @param addQuote prepares an error that mocha's hook `afterEach` does not get to see.
   */
  constructor(
    private readonly loop: RealLoop, private readonly addQuote?: (error: Error) => void,
  ) {
    this.earlierWork = [loop.listWork()];
  }

  noteRejected(reason: unknown, promise: Promise<unknown>): void {
    this.recentReasons.set(promise, reason);
  }

  noteHandled(promise: Promise<unknown>): void {
    this.recentReasons.delete(promise);
    this.reasonsOutsideTests.delete(promise);
  }

  /**
   * Holds back a test's verdict until its rejections are known. Call it in `beforeEach`.
   *
   * @param mayLeaveWork is false if the end of the run need not wait for this test's work.
   */
  watch(test: Mocha.Test, mayLeaveWork = true): void {
    for (const [promise, reason] of this.recentReasons) {
      this.reasonsOutsideTests.set(promise, reason);
    }
    this.recentReasons.clear();
    const run = test.run.bind(test);
    test.run = finish => {
      if (mayLeaveWork && !this.mustWait) this.earlierWork.push(this.loop.listWork());
      this.mustWait ||= mayLeaveWork;
      if (mayLeaveWork) this.hasWaitedInVain = false;
      run((error?: unknown) => {
        // Mocha gives an uncaught exception to this callback.
        test.callback = (uncaught?: unknown) => { error ??= uncaught; };
        this.loop.later(() => this.endTest(test, error, finish));
      });
    };
  }

  /** Mocha would take an exception in or just after this hook for a second call of `done`. */
  keepUncaught(hook: Mocha.Runnable): void {
    hook.callback = (error?: Error) => { this.uncaughtError ??= error; };
  }

  /** Waits in the middle of a run. A later hook may still stop the work, so this never warns. */
  waitEarly(hook: Mocha.Runnable, done: () => void): void {
    if (!this.mustWait || this.hasWaitedInVain) return done();
    this.reportAfterWork(hook, isPending => {
      this.hasWaitedInVain = isPending;
      if (!isPending) this.forgetWork();
      done();
    });
  }

  /** Reports the errors that no test has taken. Call it in the root's last `afterAll`. */
  endRun(hook: Mocha.Runnable, done: () => void, warn: (text: string) => void): void {
    this.reportAfterWork(hook, isPending => {
      if (isPending) warn(STILL_PENDING);
      this.hasGivenUp ||= isPending;
      this.forgetWork();
      done();
    });
  }

  /** Returns an error for the first rejection that has not been reported, and forgets them all. */
  takeError(): Error | undefined {
    const outside = takeFirstError(this.reasonsOutsideTests);
    const recent = takeFirstError(this.recentReasons);
    return outside ?? recent;
  }

  private reportAfterWork(hook: Mocha.Runnable, then: (isPending: boolean) => void): void {
    // Mocha's own timer for this hook would count as one of the tests'.
    hook.clearTimeout();
    this.keepUncaught(hook);
    this.waitForWork(LAST_WAIT_MS, isPending => {
      const errors = [this.uncaughtError, this.takeError()];
      this.uncaughtError = undefined;
      for (const error of errors) this.addFailure(hook, error);
      then(isPending);
    });
  }

  private forgetWork(): void {
    this.earlierWork = [];
    this.mustWait = false;
    this.hasWaitedInVain = false;
  }

  private endTest(test: Mocha.Test, error: unknown, finish: Mocha.Done): void {
    const rejection = takeFirstError(this.recentReasons);
    if (error instanceof Error) {
      Reflect.set(error, 'stack', error.stack?.replace(FRAME_OF_THIS_FILE, ''));
    }
    if (test.pending && rejection !== undefined) {
      // Mocha ignores the error of a test that has skipped itself.
      test.pending = false;
      finish(rejection);
      return;
    }
    // An assertion that fails before `done()` also makes its test time out.
    if (error === undefined || isTimeout(error)) {
      finish(rejection ?? error);
      return;
    }
    finish(error);
    if (test.isFailed()) this.addFailure(test, rejection);
  }

  private addFailure(runnable: Mocha.Runnable, error: Error | undefined): void {
    if (error === undefined) return;
    this.addQuote?.(error);
    runnable.emit('error', error);
  }

  private waitForWork(msLeft: number, then: (isPending: boolean) => void): void {
    this.loop.later(() => {
      const isPending = this.mustWait && this.hasNewWork();
      if (msLeft <= 0 || !isPending) then(isPending);
      else this.loop.pause(PAUSE_MS, () => this.waitForWork(msLeft - PAUSE_MS, then));
    });
  }

  private hasNewWork(): boolean {
    const work = this.loop.listWork();
    return this.earlierWork.some(earlier =>
      [...new Set(work)].some(kind => countKind(work, kind) > countKind(earlier, kind)));
  }
}

function countKind(work: readonly string[], kind: string): number {
  return work.filter(other => other === kind).length;
}

function errorWithoutFrames(message: string): Error {
  const error = new Error(message);
  error.stack = String(error);
  return error;
}

function isTimeout(error: unknown): boolean {
  return error instanceof Error && Reflect.get(error, 'code') === 'ERR_MOCHA_TIMEOUT';
}

function takeFirstError(reasonsByPromise: Map<Promise<unknown>, unknown>): Error | undefined {
  if (reasonsByPromise.size === 0) return undefined;
  const [reason] = reasonsByPromise.values();
  reasonsByPromise.clear();
  return describeRejection(reason);
}

/** The new error keeps the reason's lines, and the values that an assertion has compared. */
function describeRejection(reason: unknown): Error {
  if (!(reason instanceof Error)) {
    const shown = formatValues({depth: 2, breakLength: Infinity}, '%O', reason);
    return errorWithoutFrames(`${HEADLINE} with ${shown}, which is no Error and so has no line.`);
  }
  const error = new Error(`${HEADLINE} — ${reason.message}`);
  for (const field of ['name', 'actual', 'expected', 'showDiff']) {
    if (field in reason) Reflect.set(error, field, Reflect.get(reason, field));
  }
  const frames = withoutCompilerHelpers(String(reason.stack).split('\n')).filter(isStudentsFrame);
  error.stack = [String(error), ...frames].join('\n');
  return error;
}

function isStudentsFrame(line: string): boolean {
  return isStackLine(line) && !/[( ]node:/.test(line) && !line.includes(HARNESS);
}
