/**
 * Listens for the rejections of unit tests in a process of Node.js.
 *
 * Promises: a box's rejection stays the box's. While a test of the kit runs, this file takes none
 * at all. During a lab's scenario it takes them only if a unit test's work is still pending.
 * Read next: unawaited-promises.ts; host/rejections.ts; unit-test-limits.ts, which calls
 * this.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import {rejections} from '../../host/rejections';
import {labNumbered} from '../../scenario/labs';
import type {TestWithResult} from '../../scenario/mocha-bridge';
import {listActiveWork, SHORT_WORK} from './active-work';
import {isLabExample} from './lab-examples';
import {UnawaitedPromises} from './unawaited-promises';

const KIT_TESTS = path.join(root, 'tests/kit', path.sep);
const startImmediate = setImmediate;
const startTimer = setTimeout;
const HANDLE = /^(TCP\w*|UDP|Process)Wrap$/;

export class UnitTestRejections {
  private readonly promises: UnawaitedPromises;
  /** Mocha emits each rejection a second time. */
  private readonly seen = new WeakSet<Promise<unknown>>();
  private hasSeenAny = false;
  /** Lab 12's scenarios and the kit's tests leave processes and sockets to a later clean-up. */
  private hasKitsHandles = false;

  /** Listens at once, because a test file may reject a promise while it loads. */
  constructor(private readonly addQuote: (error: Error) => void) {
    this.promises = new UnawaitedPromises({
      later: work => void startImmediate(work),
      pause: (ms, work) => void startTimer(work, ms),
      listWork: () => listActiveWork()
        .filter(kind => SHORT_WORK.test(kind) || (HANDLE.test(kind) && !this.hasKitsHandles)),
    }, addQuote);
    rejections.isWatchedOutsideBoxes = true;
    this.listen();
    // A worker of `mocha --parallel` removes all listeners after each file.
    process.on('removeListener', (_event, listener) => {
      if (listener === this.onRejection) void Promise.resolve().then(() => this.listen());
    });
  }

  get hasGivenUp(): boolean {
    return this.promises.hasGivenUp;
  }

  beginTest(test: Mocha.Test): void {
    const isBesideWork = this.promises.hasWaitedInVain && !isOfKit(test);
    rejections.isWatchedOutsideBoxes = isPlainTest(test) || isBesideWork;
    if (isPlainTest(test)) this.promises.watch(test, !isLabExample(test.file ?? ''));
    else if (mayLeaveHandles(test)) this.hasKitsHandles = true;
  }

  endTest(test: Mocha.Test, hook: Mocha.Runnable): void {
    rejections.isWatchedOutsideBoxes = !isOfKit(test);
    if (isPlainTest(test)) this.promises.keepUncaught(hook);
  }

  /** An error during a scenario counts as the kit's, so earlier tests' work must end before it. */
  waitBeforeScenario(hook: Mocha.Runnable, done: () => void): void {
    this.promises.waitEarly(hook, done);
  }

  endRun(hook: Mocha.Runnable, done: () => void): void {
    this.promises.endRun(hook, done, text => process.stderr.write(`${text}\n`));
  }

  private listen(): void {
    process.on('unhandledRejection', this.onRejection);
  }

  private readonly onRejection = (reason: unknown, promise: Promise<unknown>): void => {
    if (rejections.running !== undefined || !rejections.isWatchedOutsideBoxes) return;
    if (rejections.isWatchedByScenario || this.seen.has(promise)) return;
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

/** Says whether the test is neither a scenario nor one of the kit's own. */
function isPlainTest(test: Mocha.Test & TestWithResult): boolean {
  return test.scenario === undefined && !isOfKit(test);
}

function mayLeaveHandles(test: Mocha.Test & TestWithResult): boolean {
  return test.scenario === undefined || labNumbered(test.scenario.lab)?.isFromScratch === true;
}

function isOfKit({file}: Mocha.Test): boolean {
  return file?.startsWith(KIT_TESTS) === true;
}
