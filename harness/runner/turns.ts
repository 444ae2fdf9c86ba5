/**
 * Gives each scenario its result when its turn comes, under mocha or on the site.
 *
 * Promises: a scenario gets at most one result. One that has run early only waits for its turn.
 * After a costly loop, each test gets only a first try. That may leave it out, but never fails it.
 * Read next: first-news.ts; scenario/first-tries.ts; experiments/run-explainer.ts;
 * slow-failures.ts; mocha/mocha-tests.ts.
 */
import {variables} from '../host/surroundings';
import type {ConsoleReportOptions} from '../feedback/report/console-report';
import type {LabReport} from '../feedback/report/lab-report';
import {output} from '../feedback/report/output';
import type {NotRun} from '../feedback/report/report-ending';
import {canRunHere} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {tryAfterLoop, tryWithFewTurns} from '../scenario/first-tries';
import {
  endedInCostlyLoop, endedInCountedLoop, endedInLoop, waitedForLoop,
} from '../scenario/errors/loops';
import {failedToLoad} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {describeScenario, resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import {tellFirstNews} from './first-news';
import type {SlowFailures} from './slow-failures';

export interface TurnOptions {
  /** Replaces `resultOf`, for a caller that has some results already. */
  readonly run?: typeof resultOf;
  /** Gets each result as soon as it is known, which may be before its turn. */
  readonly onVerdict?: (definition: ScenarioDefinition, result: ScenarioResult) => void;
  /** Gets each test that is left out because the code loops. */
  readonly onLoopSkip?: (definition: ScenarioDefinition) => void;
  readonly signal?: AbortSignal | undefined;
}

export class Turns {
  private readonly resultsByTest = new Map<ScenarioDefinition, ScenarioResult | undefined>();
  /** In these labs, a test has waited for a loop although it had few turns. */
  private readonly givenUpLabs = new Set<number>();
  /** The report may have told the failure of one of these, so none is left out. */
  private readonly ranAhead = new Set<ScenarioDefinition>();
  private slowFailures: SlowFailures | undefined;
  private mayLeaveOutLongTests = false;
  private hasLooped = false;
  /** The place of the first costly loop that has ended a test. */
  private costlyLoop: string | undefined;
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
    const tried = first && await this.runOnce(first, {isFirstTry: true});
    if (tried === undefined || !failedToLoad(tried.shown)) report.notice(opening);
    // With --bail, a test that ran early might never get its turn.
    if (shown.bails === true) return;
    const failed = await tellFirstNews(
      runnable, (test, how) => this.runOnce(test, how), {report, before: shown.before});
    if (failed === undefined) return;
    const run = (test: ScenarioDefinition): Promise<ScenarioResult | undefined> => {
      this.ranAhead.add(test);
      return this.runOnce(test);
    };
    const {plain, colour} = report.options;
    const ahead = {tests: runnable, failed, run};
    const explained = await shown.explainEarly?.({plain, colour}, ahead);
    if (explained === undefined) return;
    report.tellEarly(explained);
    if (shown.write === undefined) await output.flush();
  }

  async take(definition: ScenarioDefinition): Promise<ScenarioResult | NotRun> {
    if (!canRunHere(definition)) return {...describeScenario(definition), needsNode: true};
    const isLeftOut = !this.ranAhead.has(definition) &&
      await this.slowFailures?.leavesOut(definition, this.running);
    if (isLeftOut === true) return describeScenario(definition);
    const result = await this.runOnce(definition);
    if (result === undefined) {
      this.options.onLoopSkip?.(definition);
      return this.describeLeftOut(definition);
    }
    await this.running.onResult?.(definition, result);
    if (result.verdict === 'failed') this.noteFailure(definition, result);
    return result;
  }

  private describeLeftOut(definition: ScenarioDefinition): NotRun {
    const loop = this.costlyLoop;
    const isLong = definition.options.isLong === true;
    const reason = isLong || loop === undefined ? {isAfterLoop: true as const} : {loop};
    return {...describeScenario(definition), ...reason};
  }

  private noteFailure(definition: ScenarioDefinition, result: ScenarioResult): void {
    if (!this.mayLeaveOutLongTests) return;
    const loaded = require('./slow-failures') as typeof import('./slow-failures');
    this.slowFailures ??= new loaded.SlowFailures();
    this.slowFailures.note(definition, result);
  }

  /** Returns undefined if the test might wait for a loop. It then has no verdict. */
  private async runOnce(
    definition: ScenarioDefinition, {isFirstTry = false} = {},
  ): Promise<ScenarioResult | undefined> {
    const {resultsByTest, testCount, running, costlyLoop, options: {run = resultOf, signal}} = this;
    signal?.throwIfAborted();
    if (testCount !== undefined) {
      output.showProgress(`${resultsByTest.size} of ${testCount} tests are done`);
    }
    if (resultsByTest.has(definition)) return resultsByTest.get(definition);
    const {isLong = false, isUngraded = false} = definition.options;
    if (this.givenUpLabs.has(definition.lab)) return undefined;
    // With a long test's data, each turn of the same loop may be so slow that only a clock helps.
    if (isLong && this.hasLooped) return undefined;
    const runTest = (options: ResultOptions): Promise<ScenarioResult> => run(definition, options);
    let result: ScenarioResult | undefined;
    if (costlyLoop !== undefined) result = await tryAfterLoop(costlyLoop, running, runTest);
    // A short direct test has few turns in any case, and a long one needs all.
    else if (isFirstTry && !isUngraded) result = await tryWithFewTurns(running, runTest);
    else result = await runTest(running);
    if (result !== undefined || costlyLoop !== undefined) resultsByTest.set(definition, result);
    if (result !== undefined) this.noteResult(definition, result);
    return result;
  }

  private noteResult(definition: ScenarioDefinition, result: ScenarioResult): void {
    const {shown} = result;
    const {isLong = false, isUngraded = false} = definition.options;
    const place = shown.failure?.parts.stack?.[0];
    if (place !== undefined && endedInCostlyLoop(shown)) {
      const hadFewTurns = isUngraded ? !isLong : this.costlyLoop !== undefined;
      if (hadFewTurns && waitedForLoop(shown)) this.givenUpLabs.add(definition.lab);
      this.costlyLoop ??= place;
    }
    this.hasLooped ||= endedInCountedLoop(shown) || endedInLoop(shown);
    this.options.onVerdict?.(definition, result);
  }
}
