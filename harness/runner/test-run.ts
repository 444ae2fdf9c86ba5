/**
 * The run behind `flotilla test`: scenarios of labs, and in the kit's own repository its tests.
 *
 * Promises: labs that were named run without mocha if their files allow it.
 * Read next: run-setup.ts; lab-run.ts; mocha-run.ts; spec-processes.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../host/register.js';
import {Watchdog} from '../host/watchdog';
import type {ReporterOptions} from '../report/mocha-reporter';
import type {Verdicts} from '../report/since-last-run';
import {specFilesOf, withNeeded} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import type {ResultOptions} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import type {TypeError} from '../scenario/type-check';
import {hostFor, runJudged, runScenarios, scenariosWithoutMocha} from './lab-run';
import type {Judge} from './lab-run';
import {scenariosOf} from './own-scenarios';
import type {RunProgress} from './run-progress';
import {keepVerdicts, setUpRun} from './run-setup';
import type {TestOptions} from './test-options';
import {noSuchTitle, selectScenarios} from './test-list';
import {WrongUse} from '../system/wrong-use';

export interface TestRun {
  readonly named: readonly NamedLab[];
  /** What a person called them; none if everything is to run. */
  readonly words: readonly string[];
  readonly subject: Subject;
  readonly seeds: readonly number[] | undefined;
  readonly options: TestOptions;
  /** Runs beside the tests. */
  readonly typesChecked: Promise<readonly TypeError[]>;
  /** Keeps the verdicts for the run that follows a save. */
  readonly lastRun?: LastRun | undefined;
  /** How long somebody has been waiting. */
  readonly clockMs: () => number;
  /** Lines that the command prints before and after the report. */
  readonly linesAround?: number;
  /** Sees all results before anything is printed. */
  readonly judge?: Judge;
  readonly progress?: Pick<RunProgress, 'select' | 'finish'>;
}

/** Verdicts that are kept from one run to the next, while somebody watches. */
export interface LastRun {
  verdicts?: Verdicts;
  signal?: AbortSignal;
  progress?: RunProgress;
}

/** Whether all passed, whatever the types say. @throws WrongUse if nothing can run. */
export async function runTests(run: TestRun): Promise<boolean> {
  const watchdog = Watchdog.start();
  const host = await hostFor(run.subject, watchdog);
  const {definitionsByResult, running, shown} = setUpRun(run, host, watchdog);
  try {
    const gone = filesGone(run);
    if (gone.length > 0) {
      const {refuseMissingFile} = require('./missing-files') as typeof import('./missing-files');
      await refuseMissingFile(gone, run, host);
    }
    return !(await (hasOnlyLabs(run) ? runLabs(run, running, shown) : undefined) ??
      await runWithMocha(run, running, shown));
  } finally {
    if (run.lastRun !== undefined) keepVerdicts(run.lastRun, [...definitionsByResult.keys()]);
    await host.close();
    void watchdog?.stop();
  }
}

/** A save in the subject changes no test of the kit, so `--watch` leaves those out. */
function hasOnlyLabs({words, options: {watch, all, rest, id, step}}: TestRun): boolean {
  return (words[0] ?? id ?? step) !== undefined || watch === true && all !== true && rest !== true;
}

/** Files of the labs asked for, and of those that they need, that the subject does not have. */
export function filesGone({named, subject}: Pick<TestRun, 'named' | 'subject'>): readonly string[] {
  if (subject.program !== undefined) return [];
  return withNeeded(named.map(({lab}) => lab)).flatMap(({files}) => files.map(({file}) => file))
    .filter(file => !fs.existsSync(path.join(subject.folder, file)));
}

/** Undefined if only mocha can run them. */
async function runLabs(
  run: TestRun, running: ResultOptions, shown: ReporterOptions,
): Promise<boolean | undefined> {
  const {words, options} = run;
  let scenarios = scenariosWithoutMocha(run);
  if (scenarios === undefined && (options.id ?? options.step) !== undefined) {
    // Mocha loads the files, but it cannot choose a test by its id.
    const {loadedMocha} = require('./mocha-run') as typeof import('./mocha-run');
    await loadedMocha(run.named.flatMap(specFilesOf), {});
    scenarios = scenariosOf(words, run);
  }
  if (scenarios === undefined) return undefined;
  if (scenarios.length === 0) throw new WrongUse(`no tests are here for ${words.join(', ')}`);
  const selected = selectScenarios(run.progress?.select(scenarios) ?? scenarios, options);
  if (run.judge !== undefined) return runJudged(selected, run.judge, {options: running, shown});
  return runScenarios(selected, running, shown);
}

async function runWithMocha(
  {named, words, options}: TestRun, running: ResultOptions, shown: ReporterOptions,
): Promise<boolean> {
  // A named lab needs neither.
  const {chooseSpecs} = require('./spec-choice') as typeof import('./spec-choice');
  const {SpecProcesses} = require('./spec-processes') as typeof import('./spec-processes');
  registry.options = running;
  const isLong = options.all === true || options.rest === true;
  const {labs, kit} = chooseSpecs(named, {
    isWhole: words.length === 0, withLong: isLong || options.grep !== undefined,
    withUsual: options.rest !== true,
  });
  if (labs.length === 0) throw new WrongUse(`no tests are here for ${words.join(', ')}`);
  // A title is looked for among all, so all are loaded here.
  const beside = new SpecProcesses(options.grep === undefined ? kit : []);
  // Long tests wait for other processes half of their time.
  const processes = os.availableParallelism() - (isLong ? 0 : 1);
  const others = Array.from({length: processes}, () => beside.work());
  const failed = await runMocha(options.grep === undefined ? labs : [...labs, ...kit], options, {
    ...shown,
    beside: () => {
      void beside.work();
      return beside.all();
    },
  });
  await Promise.all(others);
  return failed;
}

async function runMocha(
  files: readonly string[], options: TestOptions, reporterOptions: ReporterOptions,
): Promise<boolean> {
  const {loadedMocha} = require('./mocha-run') as typeof import('./mocha-run');
  // With `--watch`, an earlier run has loaded them for another mocha.
  for (const file of files) delete require.cache[file];
  const mocha = await loadedMocha(files, {
    reporter: path.join(root, 'harness/report/mocha-cli-reporter.ts'), reporterOptions,
    ...(options.grep === undefined ? {} : {fgrep: options.grep}),
  });
  const {grep} = options;
  if (grep !== undefined && !titlesOf(mocha.suite).some(title => title.includes(grep))) {
    throw noSuchTitle(grep);
  }
  return new Promise(resolve => {
    mocha.run(failures => resolve(failures > 0));
  });
}

/** Full titles, as mocha's own search sees them. */
function titlesOf(suite: Mocha.Suite): readonly string[] {
  return [...suite.tests.map(test => test.fullTitle()), ...suite.suites.flatMap(titlesOf)];
}
