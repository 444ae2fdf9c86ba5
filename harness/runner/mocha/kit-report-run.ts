/**
 * A run of mocha with the kit's own report, and the work that goes on beside mocha.
 *
 * Promises: running a scenario early, or on a second core, only prepares a result. Mocha's test
 * takes it from there.
 * Read next: turns.ts; second-core.ts; makers-tools.ts.
 */
import {endReport, openReport} from '../../feedback/report/console-report';
import type {ConsoleReportOptions} from '../../feedback/report/console-report';
import type {LabReport} from '../../feedback/report/lab-report';
import {FlotillaReporter} from './mocha-reporter';
import {output} from '../../feedback/report/output';
import type {NotRun} from '../../feedback/report/report-ending';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {ScenarioResult} from '../../scenario/outcome';
import {describeScenario, resultOf} from '../../scenario/results';
import type {ResultOptions} from '../../scenario/results';
import {computedOnce} from '../../system/computed-once';
import type {KitSpecRun} from '../makers-tools';
import {hasOnlyLabs, scenariosAmong} from './mocha-choice';
import type {ChosenTests, LoadedTest} from './mocha-choice';
import {wantsLongTests} from './mocha-files';
import type {MochaFiles} from './mocha-files';
import type {ReportedRun} from './mocha-tests';
import type {RunSetup} from '../run-setup';
import {SecondCore} from '../second-core';
import type {ResultsByTest, TestRun} from '../test-run';
import {Turns} from '../turns';

export class KitReportRun implements ReportedRun {
  readonly files: readonly string[];
  readonly settings = {};
  private readonly turns: Turns;
  private readonly kitSpecs: KitSpecRun | undefined;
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
    this.turns = new Turns(running, {
      run: this.findResult.bind(this),
      onLoopSkip: test => run.progress?.noteLoopSkip(test),
      signal: shown.signal,
    });
    this.kitSpecs = startKitSpecs(kit, run);
    this.files = [...labs, ...examples, ...this.kitSpecs === undefined ? kit : []];
  }

  async open(mocha: Mocha, {tests, postponed}: ChosenTests): Promise<readonly LoadedTest[]> {
    this.shown = {...this.shown, postponed};
    const reportedTests = await this.judge(tests);
    this.tests = reportedTests;
    this.report = openReport(this.shown, this.chooseReportClass());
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
    await this.reportKitSpecs();
    await this.run.typesChecked;
  });

  async end(): Promise<number> {
    await this.reportKitSpecs();
    this.reportUnreachedTests();
    await endReport(this.report!, this.shown);
    return this.failedBesideCount;
  }

  stop(): void {
    this.secondCore?.stop();
  }

  private chooseReportClass(): typeof LabReport | undefined {
    if (this.run.options.problemLine !== true) return undefined;
    const {EditorReport} =
      require('../../feedback/report/editor-report') as
        typeof import('../../feedback/report/editor-report');
    return EditorReport;
  }

  /** Mocha says nothing of the tests after --bail has stopped it, or after a hook has failed. */
  private reportUnreachedTests(): void {
    const unreached = this.tests.filter(test => test.state === undefined && !wasRetried(test));
    const scenarios = scenariosAmong(unreached).map(describeScenario);
    const plainCount = this.shown.bails === true ? unreached.length - scenarios.length : 0;
    this.report!.unreached({scenarios, plainCount});
  }

  private async findResult(
    definition: ScenarioDefinition, running: ResultOptions,
  ): Promise<ScenarioResult> {
    const prepared = this.judgedResults?.get(definition) ?? this.secondCore?.take(definition);
    return prepared ?? resultOf(definition, running);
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

  private readonly reportKitSpecs = computedOnce(async (): Promise<void> => {
    await this.kitSpecs?.finish(tests => {
      for (const test of tests) this.report!.plainTest(test);
      this.failedBesideCount += tests.filter(({state}) => state === 'failed').length;
    });
  });
}

/** Mocha gives the verdict of a retried test to a copy. Only a test that ran has a duration. */
function wasRetried({duration}: LoadedTest): boolean {
  return duration !== undefined;
}

/** Returns undefined if this process must run the files itself. */
function startKitSpecs(files: readonly string[], {options}: TestRun): KitSpecRun | undefined {
  // --grep looks among all tests, and --bail needs one order.
  if (files.length === 0 || options.grep !== undefined || options.bail === true) return undefined;
  const {hasMakersTools, loadMakersTools} =
    require('../makers-tools') as typeof import('../makers-tools');
  if (!hasMakersTools()) return undefined;
  return loadMakersTools().startKitSpecs(files, {withLong: wantsLongTests(options)});
}
