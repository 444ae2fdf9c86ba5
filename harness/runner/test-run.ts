/**
 * The run behind `flotilla test`: scenarios of labs, and in the kit's own repository its tests.
 *
 * Promises: labs that were named run without mocha if their files allow it.
 * Read next: lab-run.ts; mocha-run.ts; spec-processes.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../host/in-process-host';
import {root} from '../host/register.js';
import {Watchdog} from '../host/watchdog';
import type {ReporterOptions} from '../report/mocha-reporter';
import {fullTitleOf} from '../report/scenario-list';
import {verdictsOf} from '../report/since-last-run';
import type {Verdicts} from '../report/since-last-run';
import {allLabs, withNeeded} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {endedInTimeout} from '../scenario/loops';
import {registry} from '../scenario/registry';
import type {ScenarioDefinition} from '../scenario/definition';
import type {FixFirst, FixFirstSearch} from '../scenario/fix-first';
import type {ScenarioResult} from '../scenario/outcome';
import {explained} from '../scenario/results';
import {RerunBudget} from '../scenario/rerun-budget';
import type {ResultOptions} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import type {TypeError} from '../scenario/type-check';
import {FirstRandomFailure} from './first-random-failure';
import {hostFor, runScenarios, scenariosWithoutMocha} from './lab-run';
import type {TestOptions} from './test-options';
import {noSuchTitle} from './test-list';
import {TRACE_EVENTS_MAX, TraceWriter} from './trace-writer';
import {progress} from '../system/progress';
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
}

interface Ran {
  readonly definition: ScenarioDefinition;
  readonly result: ScenarioResult;
}

/** Verdicts that are kept from one run to the next, while somebody watches. */
export interface LastRun {
  verdicts?: Verdicts;
  signal?: AbortSignal;
}

/** Whether all passed, whatever the types say. @throws WrongUse if nothing can run. */
export async function runTests(run: TestRun): Promise<boolean> {
  const {subject, seeds, options, typesChecked, clockMs} = run;
  const watchdog = Watchdog.start();
  const host = await hostFor(subject, watchdog);
  const all = options.trace === true;
  const budget = new RerunBudget();
  const traces = new TraceWriter({subject, host, all, budget: budget.share(TRACE_EVENTS_MAX)});
  const random = new FirstRandomFailure({subject, host, budget});
  const results: Ran[] = [];
  const running: ResultOptions = {
    subject, host, seeds, explain: false, budget,
    onResult: async (definition, result) => {
      results.push({definition, result});
      progress.show(`${results.length} tests are done`);
      random.note(definition, result);
      if (all) await traces.write(definition, result);
    },
  };
  let suspect: FixFirst | undefined;
  const shown: ReporterOptions = {
    subject: subjectLine(run),
    labNames: new Map(allLabs().map(lab => [lab.number, lab.name])),
    tracePathOf: result => traces.pathOf(result),
    complete: result => completed(results.find(one => one.result === result)!, running, traces),
    typeErrors: () => typesChecked, clockMs, isWhole: isWholeLab(options),
    isSummary: isSummary(run), hasNews: true, signal: run.lastRun?.signal,
    ...subject.program === undefined ? {
      fixFirst: async () => suspect = await fixFirstOf(results, running,
        {watchdog, isSelection: options.grep !== undefined, typeErrors: await typesChecked}),
    } : {},
    before: run.lastRun?.verdicts, inShort: look => random.inShort(look, sureFunction(suspect)),
    ...(options.plain === true ? {plain: true} : {}),
  };
  try {
    const gone = filesGone(run);
    if (gone.length > 0) {
      const {refuseMissingFile} = require('./missing-files') as typeof import('./missing-files');
      await refuseMissingFile(gone, run, host);
    }
    return !(await (hasOnlyLabs(run) ? runLabs(run, running, shown) : undefined) ??
      await runWithMocha(run, running, shown));
  } finally {
    if (run.lastRun !== undefined) keepVerdicts(run.lastRun, results);
    await host.close();
    void watchdog?.stop();
  }
}

/** A run that a save has ended knows only some of the verdicts, so the others stay. */
function keepVerdicts(lastRun: LastRun, results: readonly Ran[]): void {
  const verdicts = verdictsOf(results.map(({result}) => result));
  lastRun.verdicts = new Map([...lastRun.verdicts ?? [], ...verdicts]);
}

/** A save in the subject changes no test of the kit, so `--watch` leaves those out. */
function hasOnlyLabs({words, options: {watch, all, rest}}: TestRun): boolean {
  return words.length > 0 || watch === true && all !== true && rest !== true;
}

function sureFunction(suspect: FixFirst | undefined): string | undefined {
  return suspect?.kind === 'function' && suspect.isRunByMost !== true && suspect.isUnsure !== true
    ? suspect.place.split(' ')[0] : undefined;
}

function subjectLine({subject: {name, program}, options}: TestRun): string {
  if (program !== undefined) return `${program.command} (in ${program.shownFolder})`;
  return `${name}${options.subject === undefined ? ' (from package.json)' : ''}`;
}

/** A failure with the faults that it needs, and with its trace written. */
async function completed(
  {definition, result}: Ran, running: ResultOptions, traces: TraceWriter,
): Promise<ScenarioResult> {
  const shown = await explained(definition, result.shown, {...running, explain: true});
  const whole = {...result, shown};
  await traces.write(definition, whole);
  return whole;
}

/** Whether nothing was asked for but the tests of a lab. */
function isWholeLab({all, rest, trace, verbose, grep, seed, seeds}: TestOptions): boolean {
  return ![all, rest, trace, verbose].includes(true) && (grep ?? seed ?? seeds) === undefined;
}

/** A run of everything prints a line per lab and part. Traces are named in the lines of tests. */
function isSummary({words, options: {verbose, trace, grep}}: TestRun): boolean {
  return words.length === 0 && verbose !== true && trace !== true && grep === undefined;
}

/** The function to mend first, when all tests are over. */
async function fixFirstOf(
  results: readonly Ran[], {subject, host: plainHost, budget}: ResultOptions,
  search: Pick<FixFirstSearch, 'watchdog' | 'isSelection' | 'typeErrors'>,
): Promise<FixFirst | undefined> {
  if (results.every(({result}) => result.verdict !== 'failed')) return undefined;
  // The search would wait for the clock again and again, and the failure names its line.
  if (results.some(({result}) => endedInTimeout(result.shown))) return undefined;
  // Most runs have no use for it.
  const {findFixFirst, judgedAs} =
    require('../scenario/fix-first') as typeof import('../scenario/fix-first');
  const {withBulkNoted} =
    require('../scenario/blame/watched-runs') as typeof import('../scenario/blame/watched-runs');
  const {PASSED_LABS_FOLDER: notesFolder} =
    require('../scenario/blame/passed-labs') as typeof import('../scenario/blame/passed-labs');
  const {Reach} = require('../host/reach') as typeof import('../host/reach');
  const host = new InProcessHost({watchdog: search.watchdog, reach: new Reach()});
  const judged = withBulkNoted(
    results.map(({definition, result}) => judgedAs(definition, result.shown)),
    results.map(({result}) => result.shown));
  try {
    return await findFixFirst(
      judged, subject, {...search, host, plainHost, budget, notesFolder, recordsValues: true});
  } finally {
    await host.close();
  }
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
  const scenarios = scenariosWithoutMocha(run);
  if (scenarios === undefined) return undefined;
  if (scenarios.length === 0) throw new WrongUse(`no tests are here for ${words.join(', ')}`);
  const {grep} = options;
  if (grep === undefined) return runScenarios(scenarios, running, shown);
  const found = scenarios.filter(one => fullTitleOf(one).includes(grep));
  if (found.length === 0) throw noSuchTitle(grep);
  return runScenarios(found, running, shown);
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
