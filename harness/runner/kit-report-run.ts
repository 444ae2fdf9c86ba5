/**
 * A run of mocha with the kit's own report, and the work that goes on beside mocha.
 *
 * Promises: running a scenario early, or on a second core, only prepares a result. Mocha's test
 * takes it from there.
 * Read next: turns.ts; second-core.ts; spec-processes.ts.
 */
import os from 'node:os';
import {endReport, openReport} from '../report/console-report';
import type {ConsoleReportOptions} from '../report/console-report';
import type {LabReport} from '../report/lab-report';
import {FlotillaReporter} from '../report/mocha-reporter';
import {output} from '../report/output';
import type {NotRun} from '../report/report-ending';
import type {ScenarioDefinition} from '../scenario/definition';
import type {ScenarioResult} from '../scenario/outcome';
import {describeScenario, resultOf} from '../scenario/results';
import {computedOnce} from '../system/computed-once';
import {hasOnlyLabs, scenariosAmong} from './mocha-choice';
import type {ChosenTests, LoadedTest} from './mocha-choice';
import {wantsLongTests} from './mocha-files';
import type {MochaFiles} from './mocha-files';
import type {ReportedRun} from './mocha-tests';
import type {RunSetup} from './run-setup';
import {SecondCore} from './second-core';
import type {SpecProcesses} from './spec-processes';
import type {ResultsByTest, TestRun} from './test-run';
import {Turns} from './turns';

export class KitReportRun implements ReportedRun {
  readonly files: readonly string[];
  readonly settings = {};
  private readonly turns: Turns;
  private readonly specProcesses: SpecProcesses | undefined;
  private shown: ConsoleReportOptions;
  private report: LabReport | undefined;
  private secondCore: SecondCore | undefined;
  private judgedResults: ResultsByTest | undefined;
  private tests: readonly LoadedTest[] = [];
  private failedBesideCount = 0;

  constructor(
    private readonly run: TestRun, {running, shown}: RunSetup, {labs, examples, kit}: MochaFiles,
  ) {
    this.shown = shown;
    this.turns = new Turns(running, {run: test => this.findResult(test), signal: shown.signal});
    // --grep looks among all tests, and --bail needs one order, so this process loads them all.
    const {grep, bail} = run.options;
    const hasOtherProcesses = kit.length > 0 && grep === undefined && bail !== true;
    this.files = [...labs, ...examples, ...hasOtherProcesses ? [] : kit];
    if (hasOtherProcesses) this.specProcesses = startSpecProcesses(kit, run);
  }

  async open(mocha: Mocha, {tests, postponed}: ChosenTests): Promise<readonly LoadedTest[]> {
    this.shown = {...this.shown, postponed};
    const reportedTests = await this.judge(tests);
    this.tests = reportedTests;
    this.report = openReport(this.shown);
    mocha.reporter(FlotillaReporter, {report: this.report});
    if (!hasOnlyLabs(this.run) || this.judgedResults !== undefined) return reportedTests;
    const scenarios = scenariosAmong(tests);
    this.secondCore = new SecondCore(scenarios, this.turns.running);
    this.secondCore.startWhenIdle();
    await this.turns.open(scenarios, this.report, this.shown);
    return tests;
  }

  take(definition: ScenarioDefinition): Promise<ScenarioResult | NotRun> {
    return this.turns.take(definition);
  }

  readonly finishOtherWork = computedOnce(async (): Promise<void> => {
    this.stop();
    await this.reportSpecProcesses();
    await this.run.typesChecked;
  });

  async end(): Promise<number> {
    await this.reportSpecProcesses();
    this.reportUnreachedTests();
    await endReport(this.report!, this.shown);
    return this.failedBesideCount;
  }

  stop(): void {
    this.secondCore?.stop();
  }

  /** Mocha says nothing of the tests after --bail has stopped it, or after a hook has failed. */
  private reportUnreachedTests(): void {
    const unreached = this.tests.filter(test => test.state === undefined && !wasRetried(test));
    const scenarios = scenariosAmong(unreached).map(describeScenario);
    const plainCount = this.shown.bails === true ? unreached.length - scenarios.length : 0;
    this.report!.unreached({scenarios, plainCount});
  }

  private async findResult(definition: ScenarioDefinition): Promise<ScenarioResult> {
    const prepared = this.judgedResults?.get(definition) ?? this.secondCore?.take(definition);
    return prepared ?? resultOf(definition, this.turns.running);
  }

  /** A judge sees all results first, and chooses those that are reported. */
  private async judge(tests: readonly LoadedTest[]): Promise<readonly LoadedTest[]> {
    const {judge} = this.run;
    if (judge === undefined) return tests;
    const {lines, reported} = judge(await this.runAll(scenariosAmong(tests)));
    process.stdout.write(`${lines.join('\n')}\n`);
    this.judgedResults = reported;
    this.shown = {...this.shown, hasNews: false};
    return tests.filter(({scenario}) => scenario !== undefined && reported.has(scenario));
  }

  private async runAll(scenarios: readonly ScenarioDefinition[]): Promise<ResultsByTest> {
    const results = new Map<ScenarioDefinition, ScenarioResult>();
    for (const definition of scenarios) {
      this.shown.signal?.throwIfAborted();
      output.showProgress(`${results.size} of ${scenarios.length} tests are done`);
      results.set(definition, await resultOf(definition, this.turns.running));
    }
    return results;
  }

  private readonly reportSpecProcesses = computedOnce(async (): Promise<void> => {
    const {specProcesses} = this;
    if (specProcesses === undefined) return;
    // The labs are over, so their core is free.
    void specProcesses.work();
    for await (const tests of specProcesses.all()) {
      for (const test of tests) this.report!.plainTest(test);
      this.failedBesideCount += tests.filter(({state}) => state === 'failed').length;
    }
    const {recordCosts} = require('./spec-costs') as typeof import('./spec-costs');
    recordCosts(specProcesses.costsOfPassedFiles());
  });
}

/** Mocha gives the verdict of a retried test to a copy. Only a test that ran has a duration. */
function wasRetried({duration}: LoadedTest): boolean {
  return duration !== undefined;
}

function startSpecProcesses(files: readonly string[], {options}: TestRun): SpecProcesses {
  const loaded = require('./spec-processes') as typeof import('./spec-processes');
  const specProcesses = new loaded.SpecProcesses(files);
  // Long tests wait for other processes half of their time.
  const count = os.availableParallelism() - (wantsLongTests(options) ? 0 : 1);
  for (let started = 0; started < count; started++) void specProcesses.work();
  return specProcesses;
}
