/**
 * Gives each scenario its result when its turn comes, under mocha or on the site.
 *
 * Promises: a scenario runs at most once. One that has run early only waits for its turn.
 * Read next: first-news.ts; run-explainer.ts; slow-failures.ts; mocha-tests.ts.
 */
import {variables} from '../host/surroundings';
import type {ConsoleReportOptions} from '../report/console-report';
import type {LabReport} from '../report/lab-report';
import {output} from '../report/output';
import type {NotRun} from '../report/report-ending';
import {canRunHere} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {endedInCountedLoop} from '../scenario/loops';
import {failedToLoad} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {RepeatedLoop} from '../scenario/repeated-loop';
import {describeScenario, resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import {tellFirstNews} from './first-news';
import type {SlowFailures} from './slow-failures';

export interface TurnOptions {
  /** Replaces `resultOf`, for a caller that has some results already. */
  readonly run?: (definition: ScenarioDefinition) => Promise<ScenarioResult>;
  readonly signal?: AbortSignal | undefined;
}

export class Turns {
  private readonly resultsByTest = new Map<ScenarioDefinition, ScenarioResult>();
  private readonly loops = new RepeatedLoop();
  /** The report may have told the failure of one of these, so none is left out. */
  private readonly ranAhead = new Set<ScenarioDefinition>();
  private slowFailures: SlowFailures | undefined;
  private mayLeaveOutLongTests = false;
  private hasLooped = false;
  private testCount: number | undefined;

  constructor(readonly running: ResultOptions, private readonly options: TurnOptions = {}) {}

  /** Tells of broken earlier steps and of the first failure, before any test has its turn. */
  async open(
    definitions: readonly ScenarioDefinition[], report: LabReport, shown: ConsoleReportOptions,
  ): Promise<void> {
    this.testCount = definitions.length;
    // A CI job runs every test, because nobody waits for it.
    const isInCi = !['', 'false'].includes(variables()['CI'] ?? '');
    this.mayLeaveOutLongTests = shown.isWhole === true && !isInCi;
    const runnable = definitions.filter(canRunHere);
    const opening = await shown.openingLines?.(report.options) ?? [];
    const first = opening.length > 0 ? runnable[0] : undefined;
    // A file that does not load breaks the earlier steps too, and has a report of its own.
    const hasLoaded = first === undefined || !failedToLoad((await this.runOnce(first)).shown);
    if (hasLoaded) report.notice(opening);
    // With --bail, a test that ran early might never get its turn.
    if (shown.bails === true) return;
    const failed =
      await tellFirstNews(runnable, test => this.runOnce(test), {report, before: shown.before});
    if (failed === undefined) return;
    const run = (test: ScenarioDefinition): Promise<ScenarioResult> => {
      this.ranAhead.add(test);
      return this.runOnce(test);
    };
    const {plain, colour} = report.options;
    const isSkipped = (test: ScenarioDefinition): boolean => this.isSkippedAfterLoop(test);
    const ahead = {tests: runnable, failed, run, isSkipped};
    const explained = await shown.explainEarly?.({plain, colour}, ahead);
    if (explained === undefined) return;
    report.tellEarly(explained);
    if (shown.write === undefined) await output.flush();
  }

  async take(definition: ScenarioDefinition): Promise<ScenarioResult | NotRun> {
    if (!canRunHere(definition)) return {...describeScenario(definition), needsNode: true};
    const leftOut = this.ranAhead.has(definition) ? undefined : await this.leaveOut(definition);
    if (leftOut !== undefined) return leftOut;
    const result = await this.runOnce(definition);
    await this.running.onResult?.(definition, result);
    this.loops.note(result);
    if (result.verdict === 'failed') this.noteFailure(definition, result);
    return result;
  }

  /** Returns undefined if the test must run. */
  private async leaveOut(definition: ScenarioDefinition): Promise<NotRun | undefined> {
    const loop = this.loops.placeIn(definition.lab);
    if (loop !== undefined) return {...describeScenario(definition), loop};
    if (this.isSkippedAfterLoop(definition)) {
      return {...describeScenario(definition), isAfterLoop: true};
    }
    const isLeftOut = await this.slowFailures?.leavesOut(definition, this.running);
    return isLeftOut === true ? describeScenario(definition) : undefined;
  }

  /** With a long test's data, each turn of the same loop may be so slow that only a clock helps. */
  private isSkippedAfterLoop(definition: ScenarioDefinition): boolean {
    const {isLong = false} = definition.options;
    return isLong && this.hasLooped && !this.resultsByTest.has(definition);
  }

  private noteFailure(definition: ScenarioDefinition, result: ScenarioResult): void {
    if (!this.mayLeaveOutLongTests) return;
    const loaded = require('./slow-failures') as typeof import('./slow-failures');
    this.slowFailures ??= new loaded.SlowFailures();
    this.slowFailures.note(definition, result);
  }

  private async runOnce(definition: ScenarioDefinition): Promise<ScenarioResult> {
    const {resultsByTest, testCount, options: {run, signal}} = this;
    signal?.throwIfAborted();
    if (testCount !== undefined) {
      output.showProgress(`${resultsByTest.size} of ${testCount} tests are done`);
    }
    const result = resultsByTest.get(definition) ??
      await (run?.(definition) ?? resultOf(definition, this.running));
    resultsByTest.set(definition, result);
    this.hasLooped ||= endedInCountedLoop(result.shown);
    return result;
  }
}
