/**
 * Notes when each file declares its tests, because mocha is silent about those that it never gets.
 *
 * Promises: a run fails if a named file declares no test, if a file gives its tests to `node:test`,
 * or if a test is declared after its file has loaded. Skipped and filtered tests count as declared.
 * A run of a lab or a step does not load this file, and neither does the grader.
 * Read next: run-guard.ts, which fails the run; missed-tests.ts, which words the failures.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {computedOnce} from '../../system/computed-once';
import {decodeSavedText} from '../../system/saved-text';
import {isTestSource} from '../../system/source-names';
import {listActiveWork, SHORT_WORK} from '../unit-tests/active-work';
import {addRunCheck, failAfterRun, markAsLate, readRawStack} from './run-guard';
import type {RunCheck, RunProblem} from './run-guard';

const LABS_TESTS = path.join(root, 'tests', path.sep);
const KIT_TESTS = path.join(LABS_TESTS, 'kit', path.sep);
const HOOK_EVENT = /^(before|after)(All|Each)$/;
/** Mocha calls the body of a test from this file. */
const CALLER_OF_TESTS = /[\\/]mocha[\\/]lib[\\/]runnable\./;
const COMMENT_LINES = /^\s*(\/\/.*|\/\*[^]*?\*\/)/gm;
const MENTIONS_NODE_TEST = /(from |require\()['"]node:test['"]/;
/** A file may take other things from there, such as `mock`, and still give its tests to mocha. */
const IMPORTS_NODES_IT = /^import (test|it|\{[^}]*\b(it|test)\b[^}]*\}) from ['"]node:test['"]/m;
/** A file without tests gets this long to declare a late one, which then explains the failure. */
const WAIT_MS_MAX = 5000;
const PAUSE_MS = 20;
/** A file of tests may fake the timers as it loads. */
const startTimer = setTimeout;

interface TestFile {
  readonly file: string;
  /** True if another file has imported it, and has got its tests. */
  readonly wasLoaded: boolean;
  hasTests: boolean;
  hasRootHooks: boolean;
}

export interface LateTest {
  readonly test: Mocha.Test;
  readonly stack: string;
  /** A hook may add a suite that mocha still reaches. */
  readonly isOfHook: boolean;
}

const namedFiles = new Set<string>();
const declarationsByRoot = new WeakMap<Mocha.Suite, Declarations>();
const loadingRun = computedOnce((): {declarations?: Declarations} => ({}));

/** The files and late tests of one run. */
class Declarations implements RunCheck {
  private readonly files: TestFile[] = [];
  private loading: TestFile | undefined;
  private lateTests: LateTest[] = [];
  private runner: Mocha.Runner | undefined;
  private hasEnded = false;

  beginFile(file: string): void {
    this.loading = {file, wasLoaded: hasLoaded(file), hasTests: false, hasRootHooks: false};
    if (!isGivenSpec(file)) this.files.push(this.loading);
  }

  endFile(): void {
    this.loading = undefined;
  }

  noteRootHook(): void {
    if (this.loading !== undefined) this.loading.hasRootHooks = true;
  }

  noteTimelyTest(): void {
    if (this.loading !== undefined) this.loading.hasTests = true;
  }

  noteTest(test: Mocha.Test): void {
    if (this.files.length === 0) return;
    // Mocha's own command lets promises settle before it ends a file.
    if (this.loading !== undefined && !hasLoaded(this.loading.file)) return this.noteTimelyTest();
    const current = this.runner?.['currentRunnable'] as {readonly type?: string} | undefined;
    const usualLimit = Error.stackTraceLimit;
    Error.stackTraceLimit = Infinity;
    // A test inside a test gets only the note of nested-tests.ts.
    const isNested = current?.type === 'test' && CALLER_OF_TESTS.test(readRawStack());
    const {stack = ''} = new Error();
    Error.stackTraceLimit = usualLimit;
    if (isNested) return;
    markAsLate(test);
    const late = {test, stack, isOfHook: current?.type === 'hook'};
    if (this.hasEnded) failAfterRun(loadWords().describeLateTests([late]));
    else this.lateTests.push(late);
  }

  prepare(runner: Mocha.Runner, start: () => void): void {
    this.runner = runner;
    const {delay} = Reflect.get(runner, '_opts') as Mocha.RunnerOptions;
    if (delay !== true) return this.waitForLateTest(WAIT_MS_MAX, start);
    // With mocha's --delay, any file may declare tests until one of them starts the run.
    runner.once('start', () => {
      for (const file of this.files) file.hasTests ||= this.lateTests.length > 0;
      this.lateTests = [];
    });
    start();
  }

  listProblems(): readonly RunProblem[] {
    this.hasEnded = true;
    const late = this.lateTests.filter(({test, isOfHook}) => !isOfHook || test.state === undefined);
    const ofNode = this.files.filter(usesNodeTest);
    const empty = this.listEmptyFiles().filter(file => !ofNode.includes(file));
    return [
      ...ofNode.map(({file}) => loadWords().describeNodeTest(file)),
      ...empty.map(({file}) => loadWords().describeEmptyFile(file)),
      ...late.length === 0 ? [] : [loadWords().describeLateTests(late)],
    ];
  }

  /** A set-up file has only hooks, which serve the tests of other files. */
  private listEmptyFiles(): readonly TestFile[] {
    const hasAnyTest = (this.runner?.suite.total() ?? 0) > 0;
    const lateStacks = this.lateTests.map(({stack}) => stack).join();
    return this.files
      .filter(({file}) => namedFiles.has(file) && isTestSource(file))
      .filter(({hasTests, wasLoaded}) => !hasTests && !wasLoaded)
      .filter(({hasRootHooks}) => !hasRootHooks || !hasAnyTest)
      .filter(({file}) => !lateStacks.includes(findRealPath(file)));
  }

  private waitForLateTest(msLeft: number, then: () => void): void {
    const mayCome = this.listEmptyFiles().some(file => !usesNodeTest(file)) &&
      listActiveWork().some(kind => SHORT_WORK.test(kind));
    if (msLeft <= 0 || !mayCome) return then();
    // A timer counts as work until its callback has returned.
    const {Runner} = require('mocha') as {Runner: {immediately(work: () => void): void}};
    const lookAgain = (): void => this.waitForLateTest(msLeft - PAUSE_MS, then);
    startTimer(() => Runner.immediately(lookAgain), PAUSE_MS);
  }
}

/** Call this before mocha loads any file. @param named the whole paths that the user has typed. */
export function watchDeclarations(named: readonly string[]): void {
  for (const file of named) namedFiles.add(file);
  listenToSuites();
}

/** Counts a scenario as declared, although an option keeps it from mocha. */
export function noteFilteredScenario(): void {
  loadingRun().declarations?.noteTimelyTest();
}

/** Plain mocha gives a plugin no root suite before the files load. */
const listenToSuites = computedOnce((): void => {
  addRunCheck(suite => declarationsByRoot.get(suite));
  const {prototype} = (require('mocha') as typeof import('mocha')).Suite;
  const emit = Reflect.get(prototype, 'emit') as (...values: unknown[]) => boolean;
  prototype.emit = function emitNoted(this: Mocha.Suite, event: unknown, ...values: unknown[]) {
    noteEvent(this, String(event), values);
    return emit.call(this, event, ...values);
  };
});

function noteEvent(suite: Mocha.Suite, event: string, values: readonly unknown[]): void {
  const [test, file] = values;
  if (event === 'pre-require' && typeof file === 'string') {
    const declarations = declarationsByRoot.get(suite) ?? new Declarations();
    declarationsByRoot.set(suite, declarations);
    loadingRun().declarations = declarations;
    declarations.beginFile(file);
  }
  if (event === 'post-require') declarationsByRoot.get(suite)?.endFile();
  if (HOOK_EVENT.test(event)) declarationsByRoot.get(suite)?.noteRootHook();
  if (event === 'test') declarationsByRoot.get(findRoot(suite))?.noteTest(test as Mocha.Test);
}

function findRoot(suite: Mocha.Suite): Mocha.Suite {
  return suite.parent === undefined ? suite : findRoot(suite.parent);
}

function hasLoaded(file: string): boolean {
  return require.cache[findRealPath(file)]?.loaded === true;
}

/** A watched file may be gone by now. */
function findRealPath(file: string): string {
  return fs.existsSync(file) ? fs.realpathSync(file) : file;
}

/** A spec of the kit or of a lab may have no test for this machine or this copy. */
export function isGivenSpec(file: string): boolean {
  return file.startsWith(KIT_TESTS) || (file.startsWith(LABS_TESTS) && file.endsWith('.spec.ts'));
}

function usesNodeTest({file, hasTests}: TestFile): boolean {
  const text = fs.existsSync(file) ? decodeSavedText(fs.readFileSync(file)) : '';
  return (hasTests ? IMPORTS_NODES_IT : MENTIONS_NODE_TEST).test(text.replace(COMMENT_LINES, ''));
}

function loadWords(): typeof import('./missed-tests') {
  return require('./missed-tests') as typeof import('./missed-tests');
}
