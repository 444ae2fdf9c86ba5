/**
 * Ends a student's unit test that would hang. Such a test runs the solution outside a box.
 *
 * Promises: a loop that does not end fails its test, with the student's line, and the other tests
 * still run. Stacks have the right lines under nyc too, and quote the student's line.
 * A rejected promise that nobody awaits fails its test (unit-test-rejections.ts).
 * Read next: host/limits/work-limit.ts; cli/mocha-setup.ts, cli/run-process.ts and
 * mocha/mocha-tests.ts.
 */
import path from 'node:path';
import type {RootHookObject} from 'mocha';
import {cachedCounters} from '../../host/instrumenter/cached-counters';
import {WORK, instrument, withMovedColumns} from '../../host/instrumenter/insertion';
import {patchCompile} from '../../host/loader-patches.js';
import {isDebugged, mapStacksBy, root} from '../../host/register.js';
import {WorkLimit} from '../../host/limits/work-limit';
import type {ExceededLimit} from '../../host/limits/work-limit';
import type {TestWithResult} from '../../scenario/mocha-bridge';
import {registry} from '../../scenario/registry';
import type {TestWatch} from '../../scenario/registry';
import {computedOnce} from '../../system/computed-once';
import {isTestSource} from '../../system/source-names';
import {removeFakeClock, runOnRealClock, suspendFakeClock} from './fake-clock';
import {isLabExample} from './lab-examples';
import {HANGS_AFTER_MS} from '../mocha/mocha-run';
import {MochaTimeouts} from '../mocha/mocha-timeouts';
import {isDeclaredLate} from '../mocha/run-guard';
import {UnitTestRejections} from './unit-test-rejections';

/** A test that waits longer has forgotten to call `done`, or to advance its fake clock. */
const TIMEOUT_MS = 10_000;
/** Reading the clock or the stack costs more than most turns. */
const TURNS_PER_LOOK = 100;
const HARNESS = path.join(root, 'harness', path.sep);

interface UnitTestHooks extends RootHookObject {
  readonly beforeAll: Mocha.Func;
  /** A caller that has hooks of its own adds them to these. */
  readonly beforeEach: Mocha.Func[];
  readonly afterAll: Mocha.Func[];
}

/** A costly loop would need hours for all its turns. So it ends when its test has timed out. */
class UnitTestLimit extends WorkLimit {
  test: Mocha.Test | undefined;
  /** The run's later tests do not wait again for the loops at these places. */
  readonly awaitedLoops = new Set<string | undefined>();

  override isTooLong(beganAt: number, turns: number, ...sides: readonly unknown[]): boolean {
    if (turns > this.turnsMax) return true;
    if (!super.isTooLong(beganAt, turns, ...sides) || turns % TURNS_PER_LOOK !== 1) return false;
    const isOverdue = this.test !== undefined && timeouts.isOverdue(this.test);
    if (!isOverdue && this.awaitedLoops.size === 0) return false;
    const place = new Error().stack!.split('\n').slice(1).find(line => !line.includes(HARNESS));
    if (isOverdue) this.awaitedLoops.add(place);
    return this.awaitedLoops.has(place);
  }
}

const limit = new UnitTestLimit(throwEndless, {fewTurns: 'first try'});
const timeouts = new MochaTimeouts();
const countedFolders = new Set<string>();
const watchRejections = computedOnce(() =>
  new UnitTestRejections(error => addQuote(error, [...countedFolders].at(-1)!)));

/** Counts the work of all code that is loaded from this folder from now on. */
export function countWorkIn(folder: string): void {
  if (countedFolders.size === 0 && !isDebugged()) countWhenLoading();
  countedFolders.add(folder + path.sep);
}

/** Counts the work of the solution in this folder, and returns the hooks that mocha needs. */
export function limitUnitTests(folder: string): UnitTestHooks {
  countWorkIn(folder);
  // A unit test makes its data itself, so it gets the limits of long work.
  limit.beginLongWork();
  limit.beginStep();
  const rejections = watchRejections();
  const watch = findTestWatch();
  const subject = {name: path.basename(folder), folder};
  let resumeFakeClock: (() => void) | undefined;
  let rootTestCount = 0;
  return {
    beforeAll: beginRun,
    beforeEach: [function unawaitedPromises(this: Mocha.Context, done) {
      const test: Mocha.Test & TestWithResult = this.currentTest!;
      if (test.scenario === undefined) done();
      else rejections.waitBeforeScenario(this.runnable(), done);
    }, function beginTest(this: Mocha.Context) {
      limit.beginStep();
      timeouts.beginTest();
      const test: Mocha.Test & TestWithResult = this.currentTest!;
      limit.test = test;
      if (test.scenario !== undefined) resumeFakeClock = runOnRealClock(test);
      else if (isLabExample(test.file ?? '')) resumeFakeClock = suspendFakeClock();
      rootTestCount = this.runnable().parent!.tests.length;
      const hasKitsTimeout = test.timeout() === HANGS_AFTER_MS;
      if (hasKitsTimeout && isUnitTest(test.file ?? '')) test.timeout(TIMEOUT_MS);
      rejections.beginTest(test);
      if (test.scenario === undefined) watch?.show({title: test.title, subject, isProgram: false});
    }],
    afterEach(this: Mocha.Context) {
      const test: Mocha.Test & TestWithResult = this.currentTest!;
      watch?.end();
      resumeFakeClock?.();
      resumeFakeClock = undefined;
      rejections.endTest(test, this.runnable());
      noteNestedTests(test, this.runnable().parent!, rootTestCount);
      // A scenario's failure has its quote already.
      if (test.err !== undefined && test.flotilla === undefined) addQuote(test.err, folder);
    },
    afterAll: [removeFakeClock, function addLastHook(this: Mocha.Context) {
      // The files' own root hooks come after this one, and they may stop what a test has started.
      this.runnable().parent!.afterAll(function unawaitedPromises(done) {
        removeFakeClock();
        rejections.endRun(this.runnable(), done);
      });
    }],
  };
}

function beginRun(this: Mocha.Context): void {
  timeouts.install(this.runnable());
  limit.awaitedLoops.clear();
}

function noteNestedTests(test: Mocha.Test, suite: Mocha.Suite, countBefore: number): void {
  const added = suite.tests.slice(countBefore);
  if (added.length === 0 || added.some(isDeclaredLate)) return;
  const {describeNestedTests} = require('./nested-tests') as
    typeof import('./nested-tests');
  process.stderr.write(`${describeNestedTests(test, suite, countBefore)}\n`);
}

/** A new watch must start before any test file loads, because that file may fake the timers. */
function findTestWatch(): TestWatch | undefined {
  if (registry.testWatch === undefined && process.env['FLOTILLA_SLOW_NOTICE'] !== 'off') {
    const {Watchdog} = require('../../host/limits/watchdog') as
      typeof import('../../host/limits/watchdog');
    const {noticeSlowTests} = require('../subject-host') as typeof import('../subject-host');
    noticeSlowTests(Watchdog.start());
  }
  return registry.testWatch;
}

/** Says whether a test has left work that may keep this process alive for ever. */
export function hasEndlessWork(): boolean {
  return watchRejections().hasGivenUp;
}

/** Mocha prints the errors when all tests are over. */
function addQuote(error: Error, folder: string): void {
  const {ownCodeReader} = require('../../feedback/failure/own-code') as
    typeof import('../../feedback/failure/own-code');
  const {stackWithQuote} = require('../../feedback/report/plain-test') as
    typeof import('../../feedback/report/plain-test');
  const read = ownCodeReader({name: path.basename(folder), folder});
  const look = {plain: false, colour: false};
  // A test may throw an object that is frozen, or that has no stack.
  Reflect.set(error, 'stack', stackWithQuote(String(error.stack ?? ''), look, read));
}

function isUnitTest(file: string): boolean {
  return isStudents(file) || isLabExample(file);
}

function isStudents(file: string): boolean {
  return [...countedFolders].some(folder => file.startsWith(folder));
}

/** The counters go in last, after nyc's, as they do in a box. */
function countWhenLoading(): void {
  Object.defineProperty(globalThis, WORK, {value: limit, configurable: true});
  patchCompile(compile => function compileCounted(code, file, ...others) {
    const isCounted = file.endsWith('.ts') && isStudents(file) && !isTestSource(file);
    return compile.call(this, isCounted ? withCounters(code, file) : code, file, ...others);
  });
}

function withCounters(code: string, file: string): string {
  const counters = cachedCounters(file, code);
  mapStacksBy(file, () => withMovedColumns(code, counters));
  return instrument(code, counters);
}

function throwEndless({text}: ExceededLimit): never {
  const error = new Error(`Your code does not end: ${text}`);
  const lines = error.stack!.split('\n');
  error.stack = lines.filter(line => !line.includes(HARNESS)).join('\n');
  throw error;
}
