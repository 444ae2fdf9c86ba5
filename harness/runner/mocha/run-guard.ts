/**
 * Compares the tests that a run of mocha has chosen with those that it has reported.
 *
 * Promises: a run fails if a chosen test gets no verdict, or if a test ends the process. `.only`
 * drops nothing from a run that has scenarios. `test`, `run` and plain mocha all use this file.
 * Read next: mocha-run.ts and cli/mocha-setup.ts, which call it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {parseStack} from '../../host/stack-frames';
import type {TestWithResult} from '../../scenario/mocha-bridge';
import {computedOnce} from '../../system/computed-once';
import {progress} from '../../system/progress';

const HARNESS = path.join(root, 'harness', path.sep);
const MOCHAS_FILE = /[\\/]node_modules[\\/](mocha|workerpool)[\\/]/;
/** Node.js defines `process.exit` in this module. */
const EXIT_FRAME = 'node:internal/process/per_thread';

type Test = Mocha.Test & TestWithResult;

/** Mocha's types hide what `.only` has marked. */
interface MarkedSuite {
  readonly tests: readonly Test[];
  _onlyTests: Mocha.Test[];
  _onlySuites: Mocha.Suite[];
  filterOnly(): void;
}

export interface RunProblem {
  /** The report shows this as the title of a failed test. */
  readonly title: string;
  readonly message: string;
  readonly file?: string | undefined;
  readonly frames?: readonly string[];
}

/** A further check of one run, which only some commands load. */
export interface RunCheck {
  prepare(runner: Mocha.Runner, start: () => void): void;
  listProblems(): readonly RunProblem[];
}

type CheckFinder = (rootSuite: Mocha.Suite) => RunCheck | undefined;

const lateTests = new WeakSet<Mocha.Test>();

class GuardedRun {
  private readonly unreported = new Set<Mocha.Runnable>();

  constructor(private readonly runner: Mocha.Runner, check: RunCheck | undefined) {
    runner.once('start', () => this.noteChosenTests());
    for (const verdict of ['pass', 'fail', 'pending']) {
      runner.on(verdict, (test: Mocha.Runnable & {retriedTest?(): Mocha.Test | undefined}) => {
        this.unreported.delete(test.retriedTest?.() ?? test);
      });
    }
    // The reporters must see these failures before they print their sums.
    runner.prependOnceListener('end', () => {
      const problems = check?.listProblems() ?? [];
      // `--watch` aborts a run that is outdated.
      if (runner['_abort'] === true) return;
      for (const problem of problems) this.fail(problem);
      this.failIfIncomplete();
    });
  }

  describeMoment(): string {
    const current = this.runner['currentRunnable'] as Mocha.Runnable | undefined;
    if (current === undefined) return 'before the first test';
    const name = current instanceof loadMocha().Hook
      ? `the ${current.title}` : `the test "${current.fullTitle()}"`;
    const count = this.unreported.size;
    return `during ${name}${count === 0 ? '' : `, and left ${countTests(count)} unfinished`}`;
  }

  private noteChosenTests(): void {
    const grep = Reflect.get(this.runner, '_grep') as RegExp;
    const isInverted = Boolean(Reflect.get(this.runner, '_invert'));
    this.runner.suite.eachTest(test => {
      const matches = test.fullTitle().search(grep) !== -1;
      if (matches !== isInverted) this.unreported.add(test);
    });
  }

  /** A failure explains why later tests did not run. */
  private failIfIncomplete(): void {
    const {runner, unreported} = this;
    const [first] = unreported;
    if (first === undefined || runner.failures > 0) return;
    this.fail({
      file: first.file,
      title: 'every chosen test runs',
      message: `${countTests(unreported.size)} did not run, because a test or a hook has ` +
        `changed mocha's suites. The first is "${first.fullTitle()}".`,
    });
  }

  private fail({title, message, file, frames = []}: RunProblem): void {
    const check = new (loadMocha().Test)(title, () => undefined);
    check.parent = this.runner.suite;
    if (file !== undefined) check.file = file;
    const error = new Error(message);
    error.stack = [`Error: ${message}`, ...frames].join('\n');
    this.runner['fail'](check, error);
  }
}

interface ProcessRuns {
  /** The kit's own tests start one mocha inside another. The innermost is the last. */
  open: readonly GuardedRun[];
  lastEnded?: Mocha.Runner;
  findCheck?: CheckFinder;
}

const processRuns = computedOnce((): ProcessRuns => ({open: []}));

/** Call this before any file of tests loads. */
export const guardExit = computedOnce((): void => {
  process.on('exit', checkExit);
});

/** Guards all later runs in this process. Plain mocha gives a plugin no other way to each run. */
export const guardRuns = computedOnce((): void => {
  guardExit();
  const runs = processRuns();
  const {prototype} = loadMocha().Runner;
  const run = Reflect.get(prototype, 'run');
  prototype.run = function runGuarded(this: Mocha.Runner, ...given) {
    settleOnly(this.suite);
    const check = runs.findCheck?.(this.suite);
    const guarded = new GuardedRun(this, check);
    runs.open = [...runs.open, guarded];
    // The last listener decides the exit code, and a file of tests may have added one.
    process.off('exit', checkExit).on('exit', checkExit);
    this.prependOnceListener('end', () => {
      runs.open = runs.open.filter(other => other !== guarded);
      runs.lastEnded = this;
    });
    if (check === undefined) return run.apply(this, given);
    check.prepare(this, () => run.apply(this, given));
    return this;
  };
});

export function addRunCheck(findCheck: CheckFinder): void {
  processRuns().findCheck = findCheck;
}

/** Tells a problem that has come after the report, and makes the process fail. */
export function failAfterRun({message, frames = []}: RunProblem): void {
  warn([`The run fails. ${message}`, ...frames].join('\n'));
  // Mocha sets its own exit code in an earlier listener.
  process.once('exit', () => { process.exitCode ||= 1; });
}

export function markAsLate(test: Mocha.Test): void {
  lateTests.add(test);
}

export function isDeclaredLate(test: Mocha.Test): boolean {
  return lateTests.has(test);
}

/** Obeys `.only` among unit tests, or ignores it beside scenarios. Then it removes the marks. */
export function settleOnly(rootSuite: Mocha.Suite): void {
  const suites = listSuites(rootSuite);
  const [first, ...others] = suites.flatMap(suite => [...suite._onlyTests, ...suite._onlySuites]);
  if (first === undefined) return;
  if (suites.some(({tests}) => tests.some(test => test.scenario !== undefined))) {
    const more = others.length === 0 ? '' : `, and ${others.length} more`;
    warn(`.only is ignored in a run with a lab's tests: "${first.fullTitle()}" in ` +
      `${shortenPath(first.file ?? '')}${more}. Run that file alone to narrow it.`);
  } else {
    suites[0]!.filterOnly();
  }
  for (const suite of suites) {
    suite._onlyTests = [];
    suite._onlySuites = [];
  }
}

function listSuites(suite: Mocha.Suite): readonly MarkedSuite[] {
  return [Object(suite) as MarkedSuite, ...suite.suites.flatMap(listSuites)];
}

function checkExit(): void {
  const caller = findExitCaller();
  // The kit and mocha have their own reasons to exit, such as wrong use or a closed pipe.
  if (caller !== undefined && (caller.startsWith(HARNESS) || MOCHAS_FILE.test(caller))) {
    if (processRuns().open.length > 0) process.exitCode ||= 1;
    return;
  }
  const problem = describeEarlyExit(caller);
  if (problem === undefined) return;
  process.exitCode = 1;
  warn(`The run fails: ${problem}`);
}

function describeEarlyExit(caller: string | undefined): string | undefined {
  const runs = processRuns();
  const moment = runs.open.at(-1)?.describeMoment();
  if (caller === undefined) {
    return moment && `the process ended ${moment}. Does it wait for something that never happens?`;
  }
  const ended = `process.exit() at ${shortenPath(caller)} ended the process`;
  if (moment !== undefined) return `${ended} ${moment}.`;
  if (runs.lastEnded === undefined) return `${ended} before the first test.`;
  // An editor's test explorer ends its own process after the run.
  const hidesFailure = runs.lastEnded.failures > 0 && Number(process.exitCode ?? 0) === 0;
  return hidesFailure || /\.ts:\d+$/.test(caller) ? `${ended} after the last test.` : undefined;
}

/** Returns the file and line that called `process.exit`. Listeners run inside that call. */
function findExitCaller(): string | undefined {
  Error.stackTraceLimit = Infinity;
  const stack = readRawStack();
  if (!stack.includes(EXIT_FRAME)) return undefined;
  const rawCaller = findCallerIn(stack);
  if (rawCaller?.startsWith(HARNESS) === true) return rawCaller;
  return findCallerIn(new Error().stack ?? '') ?? rawCaller;
}

/** A passing run must not load the source maps. */
export function readRawStack(): string {
  const usual = Reflect.get(Error, 'prepareStackTrace');
  Error.prepareStackTrace = (_error, frames) =>
    frames.map(frame => `    at ${frame.getFileName()}:${frame.getLineNumber()}:1`).join('\n');
  const {stack = ''} = new Error();
  Error.prepareStackTrace = usual;
  return stack;
}

function findCallerIn(stack: string): string | undefined {
  const [, callers = ''] = stack.split(EXIT_FRAME);
  const [caller] = parseStack(callers);
  return caller && `${caller.file}:${caller.line}`;
}

function loadMocha(): typeof import('mocha') {
  return require('mocha') as typeof import('mocha');
}

function countTests(count: number): string {
  return count === 1 ? '1 test' : `${count} tests`;
}

export function shortenPath(file: string): string {
  return file.replace(process.cwd() + path.sep, '');
}

/** A stream may still hold its text when the process ends. */
function warn(line: string): void {
  progress.hide();
  fs.writeSync(process.stderr.fd, `${line}\n`);
}
