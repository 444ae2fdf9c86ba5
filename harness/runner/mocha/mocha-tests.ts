/**
 * Runs the tests of `flotilla test` in mocha: scenarios, plain tests, and the kit's own.
 *
 * Promises: an error of the kit ends the run, and never counts as a failed scenario.
 * Read next: mocha-files.ts; mocha-choice.ts; kit-report-run.ts; other-reporter-run.ts.
 */
import path from 'node:path';
import {ScenarioFailed} from '../../scenario/mocha-bridge';
import {registry} from '../../scenario/registry';
import type {MochaSession} from '../../scenario/registry';
import {blameUnloadedTest} from '../../scenario/errors/test-error';
import {WrongUse} from '../../system/wrong-use';
import {removeFakeClock} from '../unit-tests/fake-clock';
import {KitReportRun} from './kit-report-run';
import {isLabExample} from '../unit-tests/lab-examples';
import {chooseTests, keepTests, listAskedTests, scenariosAmong} from './mocha-choice';
import type {FailedUnitTest} from '../replay/last-run';
import type {ChosenTests, LoadedTest} from './mocha-choice';
import {forgetTestFile, listMochaFiles} from './mocha-files';
import type {MochaFiles} from './mocha-files';
import {loadedMocha} from './mocha-run';
import type {RunSetup} from '../run-setup';
import type {TestRun} from '../test-run';
import {filterByTitle} from '../title-filter';

/** One run with its reporter, which is either the kit's or one of mocha's. */
export interface ReportedRun extends MochaSession {
  /** Mocha loads these in this process. */
  readonly files: readonly string[];
  readonly settings: Mocha.MochaOptions;
  /** Does all that comes before mocha's first test, and returns the tests to run. */
  open(mocha: Mocha, chosen: ChosenTests): Promise<readonly LoadedTest[]>;
  /** Resolves when no work of the kit is under way, so that a test may fake the timers. */
  finishOtherWork(): Promise<void>;
  /** Ends the report. Returns the number of failures that mocha has not seen. */
  end(): Promise<number>;
  stop?(): void;
}

/**
 * Returns whether any test failed.
 *
 * @param gone the files of these labs that the subject does not have.
 * @throws WrongUse
 */
export async function runWithMocha(
  run: TestRun, setup: RunSetup, gone: readonly string[],
): Promise<boolean> {
  const files = listMochaFiles(run);
  const reported = startReportedRun(run, setup, files);
  registry.mochaSession = reported;
  try {
    const mocha = await loadTests(run, files, reported);
    if (mocha === undefined) return true;
    if (gone.length > 0) {
      const {refuseMissingFile} = require('../missing-files') as typeof import('../missing-files');
      const asked = scenariosAmong(listAskedTests(mocha.suite, run));
      await refuseMissingFile(gone, filterByTitle(asked, run.options.grep ?? ''), setup.running);
    }
    const chosen = await chooseTests(mocha.suite, run, setup.running.host);
    keepTests(mocha.suite, new Set(await reported.open(mocha, chosen)));
    const failureCount = await runLoadedTests(mocha, run);
    removeFakeClock();
    return failureCount + await reported.end() > 0;
  } finally {
    reported.stop?.();
  }
}

function startReportedRun(run: TestRun, setup: RunSetup, files: MochaFiles): ReportedRun {
  if (run.options.reporter === undefined) return new KitReportRun(run, setup, files);
  const {OtherReporterRun} =
    require('./other-reporter-run') as typeof import('./other-reporter-run');
  return new OtherReporterRun(run, setup, files);
}

/** Returns undefined if a student's own test file does not load. That has been reported then. */
async function loadTests(
  run: TestRun, files: MochaFiles, reported: ReportedRun,
): Promise<Mocha | undefined> {
  const rootHooks = prepareUnitTests(run, files, reported);
  // A student's file may fake the timers as it loads, and the type check needs the real ones.
  if (hasOwnFiles(run)) await run.typesChecked;
  // `mine`, or an earlier run of `--watch`, has loaded them without this mocha.
  for (const file of reported.files) forgetTestFile(file);
  const settings = {...reported.settings, rootHooks, bail: run.options.bail === true};
  const usualLimit = Error.stackTraceLimit;
  // The loader's own frames would fill a stack before the line of a failed import.
  Error.stackTraceLimit = Infinity;
  try {
    return await loadedMocha(reported.files, settings, file => {
      registry.mochaFile = file;
    });
  } catch (error) {
    removeFakeClock();
    const {reporter} = run.options;
    if ((error as NodeJS.ErrnoException | null)?.code === 'ERR_MOCHA_INVALID_REPORTER') {
      throw new WrongUse(`mocha has no reporter "${reporter}": try spec, dot, tap, json or xunit`);
    }
    const file = registry.mochaFile ?? '';
    run.onUnitTestFailure?.({kind: 'unit test', file});
    const {tellUnloadedTests} = require('./unloaded-tests') as typeof import('./unloaded-tests');
    tellUnloadedTests(blameUnloadedTest(error, file), file, run);
    return undefined;
  } finally {
    registry.mochaFile = undefined;
    Error.stackTraceLimit = usualLimit;
  }
}

function hasOwnFiles({specs, subject}: TestRun): boolean {
  const isOwn = (file: string): boolean => file.startsWith(subject.folder + path.sep) ||
    (file.endsWith('.test.ts') && !isLabExample(file));
  return specs?.labs.some(isOwn) === true;
}

/** Scenarios need none of this, so a step does not load it. */
function prepareUnitTests(
  {specs, subject, words}: TestRun, {labs, examples}: MochaFiles, reported: ReportedRun,
): Mocha.RootHookObject {
  const hasNamedFiles = specs !== undefined && labs.length > 0;
  if (!hasNamedFiles && examples.length === 0) return {};
  if (hasNamedFiles) {
    const {watchDeclarations} = require('./declared-tests') as typeof import('./declared-tests');
    const {listNamedFiles} = require('../named-specs') as typeof import('../named-specs');
    watchDeclarations(listNamedFiles(words));
  }
  const {unitTestHooks} = require('../unit-tests/unit-test-hooks') as
    typeof import('../unit-tests/unit-test-hooks');
  return unitTestHooks(subject, {
    tests: [...labs, ...examples], beforeExamples: () => reported.finishOtherWork(),
  });
}

/** Returns the number of failures. @throws the error that kept a scenario from its verdict. */
async function runLoadedTests(mocha: Mocha, run: TestRun): Promise<number> {
  const errors: unknown[] = [];
  const failureCount = await new Promise<number>(resolve => {
    const runner = mocha.run(count => {
      // Mocha would go on catching every error of this process.
      runner.dispose();
      resolve(count);
    });
    runner.on('fail', (test: LoadedTest, error: unknown) => {
      if (test.scenario === undefined) run.onUnitTestFailure?.(describeUnitTest(test));
      if (test.scenario === undefined || error instanceof ScenarioFailed) return;
      errors.push(error);
      runner.abort();
    });
  });
  if (errors.length > 0) throw errors[0];
  return failureCount;
}

/** A hook's failure comes back with the test that it ran for. That of `after` needs its suite. */
function describeUnitTest(failed: Mocha.Test | Mocha.Hook): FailedUnitTest {
  const test = failed.type === 'test' ? failed : failed.ctx?.currentTest;
  const isAfterAll = failed.type === 'hook' && failed.title.startsWith('"after all"');
  const fullTitle = (isAfterAll ? failed.parent : test ?? failed.parent)?.fullTitle() ?? '';
  const file = test?.file ?? failed.file ?? failed.parent?.file ?? '';
  // A failure that run-guard.ts adds has never run, and no file has its title.
  const isOfGuard = failed.type === 'test' && failed.duration === undefined;
  return {kind: 'unit test', file, ...fullTitle !== '' && !isOfGuard && {fullTitle}};
}
