/**
 * Listens for the rejections of unit tests in a process of Node.js.
 *
 * Promises: a box's rejection stays the box's. While a scenario or a test of the kit runs, this
 * file takes none at all.
 * Read next: unawaited-promises.ts; host/rejections.ts; unit-test-limits.ts, which calls this.
 */
import path from 'node:path';
import {root} from '../host/register.js';
import {rejections} from '../host/rejections';
import type {TestWithResult} from '../scenario/mocha-bridge';
import {UnawaitedPromises} from './unawaited-promises';
import type {RealLoop} from './unawaited-promises';

const KIT_TESTS = path.join(root, 'tests/kit', path.sep);
const startImmediate = setImmediate;
const startTimer = setTimeout;

const REAL_LOOP: RealLoop = {
  later: work => void startImmediate(work),
  pause: (ms, work) => void startTimer(work, ms),
  countTimers: () => process.getActiveResourcesInfo().filter(kind => kind === 'Timeout').length,
};

export class UnitTestRejections {
  private readonly promises: UnawaitedPromises;
  /** Mocha emits each rejection a second time. */
  private readonly seen = new WeakSet<Promise<unknown>>();
  private hasSeenAny = false;

  /** Listens at once, because a test file may reject a promise while it loads. */
  constructor(private readonly addQuote: (error: Error) => void) {
    this.promises = new UnawaitedPromises(REAL_LOOP, addQuote);
    rejections.isWatchedOutsideBoxes = true;
    this.listen();
    // A worker of `mocha --parallel` removes all listeners after each file.
    process.on('removeListener', (_event, listener) => {
      if (listener === this.onRejection) void Promise.resolve().then(() => this.listen());
    });
  }

  beginTest(test: Mocha.Test & TestWithResult): void {
    const isUnitTest = test.scenario === undefined && !isOfKit(test);
    rejections.isWatchedOutsideBoxes = isUnitTest;
    if (isUnitTest) this.promises.watch(test);
  }

  endTest(test: Mocha.Test): void {
    rejections.isWatchedOutsideBoxes = !isOfKit(test);
  }

  endRun(hook: Mocha.Runnable, done: () => void): void {
    this.promises.endRun(hook, done);
  }

  private listen(): void {
    process.on('unhandledRejection', this.onRejection);
  }

  private readonly onRejection = (reason: unknown, promise: Promise<unknown>): void => {
    if (rejections.running !== undefined || !rejections.isWatchedOutsideBoxes) return;
    if (this.seen.has(promise)) return;
    this.seen.add(promise);
    this.promises.noteRejected(reason, promise);
    if (this.hasSeenAny) return;
    this.hasSeenAny = true;
    process.on('rejectionHandled', handled => this.promises.noteHandled(handled));
    process.on('beforeExit', () => this.reportAtExit());
  };

  /** Mocha's report is over by now, or it has run no hooks because it found no test. */
  private reportAtExit(): void {
    const error = this.promises.takeError();
    if (error === undefined) return;
    this.addQuote(error);
    process.stderr.write(`${error.stack}\n`);
    // Mocha sets its own exit code in an earlier listener.
    process.once('exit', () => { process.exitCode ||= 1; });
  }
}

function isOfKit({file}: Mocha.Test): boolean {
  return file?.startsWith(KIT_TESTS) === true;
}
