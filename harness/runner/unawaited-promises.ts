/**
 * Fails a unit test during which a promise is rejected that nobody awaits. Mocha ignores those.
 *
 * Promises: a rejection that is handled before its test ends fails nothing. One that comes outside
 * of any test fails the run at its end. This file also runs in a browser.
 * Read next: unit-test-rejections.ts and site/engine/console/run-file.ts, which report to it.
 */
import {formatValues, path, root} from '../host/surroundings';

const HEADLINE = 'A promise that nobody awaits was rejected';
const HARNESS = path.join(root, 'harness', path.sep);
/** Every test is called from this file, which would show in the stack of its failure. */
const FRAME_OF_THIS_FILE = /\n +at .*unawaited-promises\.ts.*/g;
/** After the last test, timers that the tests have left get one second to fire. */
const LAST_PAUSES_MAX = 50;
const PAUSE_MS = 20;

/** These functions must work even if a test has left sinon's fake timers installed. */
export interface RealLoop {
  /** Runs the work after all rejections so far have been reported. */
  later(work: () => void): void;
  pause(ms: number, work: () => void): void;
  countTimers(): number;
}

export class UnawaitedPromises {
  /** These rejections came since the current test began. */
  private readonly recentReasons = new Map<Promise<unknown>, unknown>();
  private readonly reasonsOutsideTests = new Map<Promise<unknown>, unknown>();
  private timersBeforeTests: number | undefined;

  /** @param addQuote prepares an error that mocha's hook `afterEach` does not get to see. */
  constructor(
    private readonly loop: RealLoop, private readonly addQuote?: (error: Error) => void,
  ) {}

  noteRejected(reason: unknown, promise: Promise<unknown>): void {
    this.recentReasons.set(promise, reason);
  }

  noteHandled(promise: Promise<unknown>): void {
    this.recentReasons.delete(promise);
    this.reasonsOutsideTests.delete(promise);
  }

  /** Holds back a test's verdict until its rejections are known. Call it in `beforeEach`. */
  watch(test: Mocha.Test): void {
    for (const [promise, reason] of this.recentReasons) {
      this.reasonsOutsideTests.set(promise, reason);
    }
    this.recentReasons.clear();
    const run = test.run.bind(test);
    test.run = finish => {
      this.timersBeforeTests ??= this.loop.countTimers();
      run((error?: unknown) => {
        // Mocha gives an uncaught exception to this callback.
        test.callback = (uncaught?: unknown) => { error ??= uncaught; };
        this.loop.later(() => this.endTest(test, error, finish));
      });
    };
  }

  /** Reports a rejection that no test has taken. Call it in the root's `afterAll`. */
  endRun(hook: Mocha.Runnable, done: () => void): void {
    // Mocha's own timer for this hook would count as one of the tests'.
    hook.clearTimeout();
    this.waitForTimers(LAST_PAUSES_MAX, () => {
      this.timersBeforeTests = undefined;
      // A hook that throws would keep mocha from running the hooks after it.
      this.addFailure(hook, this.takeError());
      done();
    });
  }

  /** Returns an error for the first rejection that has not been reported, and forgets them all. */
  takeError(): Error | undefined {
    const outside = takeFirstError(this.reasonsOutsideTests);
    const recent = takeFirstError(this.recentReasons);
    return outside ?? recent;
  }

  private endTest(test: Mocha.Test, error: unknown, finish: Mocha.Done): void {
    const rejection = takeFirstError(this.recentReasons);
    if (error instanceof Error) {
      Reflect.set(error, 'stack', error.stack?.replace(FRAME_OF_THIS_FILE, ''));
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

  private waitForTimers(pausesLeft: number, then: () => void): void {
    const {loop, timersBeforeTests = Infinity} = this;
    loop.later(() => {
      if (pausesLeft === 0 || loop.countTimers() <= timersBeforeTests) then();
      else loop.pause(PAUSE_MS, () => this.waitForTimers(pausesLeft - 1, then));
    });
  }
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
    const error = new Error(`${HEADLINE} with ${shown}, which is no Error and so has no line.`);
    error.stack = String(error);
    return error;
  }
  const error = new Error(`${HEADLINE} — ${reason.message}`);
  for (const field of ['name', 'actual', 'expected', 'showDiff']) {
    if (field in reason) Reflect.set(error, field, Reflect.get(reason, field));
  }
  const frames = String(reason.stack).split('\n').filter(isStudentsFrame);
  error.stack = [String(error), ...frames].join('\n');
  return error;
}

function isStudentsFrame(line: string): boolean {
  return /^\s+at /.test(line) && !/[( ]node:/.test(line) && !line.includes(HARNESS);
}
