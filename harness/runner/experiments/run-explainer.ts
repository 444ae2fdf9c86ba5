/**
 * Gathers the results that explain a run's failure, and decides whether a step is explained early.
 *
 * A step's first problem is sure once the tests of one function or object have run, up to this
 * step, and one of them has failed at its own check. No other test can then come before it.
 * Promises: a problem that was told early stays the first. No test runs twice for it.
 * Read next: explain-problems.ts; feedback/report/order-of-problems.ts; turns.ts.
 */
import type {TestsAhead} from '../../feedback/report/console-report';
import type {Look} from '../../feedback/report/look';
import {output} from '../../feedback/report/output';
import type {ExplainedProblems, ProblemTeller} from '../../feedback/report/problem-lines';
import {allowsTrialEdits} from '../../scenario/course/course';
import type {ScenarioDefinition} from '../../scenario/definition';
import {endedInCostlyLoop, waitedForLoop} from '../../scenario/errors/loops';
import {failedToLoad} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import {explainFirstProblem, explainProblems, finishExplaining} from './explain-problems';
import type {EarlyProblem, FinishedRun} from './explain-problems';
import {isSelection, isVerbose, isWholeStep} from '../test-options';
import type {TestRun} from '../test-run';
import {failedAtOwnCheck, testsOneFunctionOrObject} from '../../feedback/progress/test-steps';
import {runEarlierSteps} from '../../feedback/progress/unselected-direct-tests';

type DefinitionsByResult = FinishedRun['definitionsByResult'];

/** The map gets each result when its test has its turn. */
export type RunningTests =
  Pick<FinishedRun, 'definitionsByResult' | 'running' | 'traces' | 'watchdog'>;

export class RunExplainer {
  private ofEarlierSteps: DefinitionsByResult | undefined;
  private early: EarlyProblem | undefined;

  constructor(private readonly run: TestRun, private readonly tests: RunningTests) {}

  /** Returns undefined if a test that has not run yet could still be the first problem. */
  async explainEarly(look: Look, ahead: TestsAhead): Promise<ExplainedProblems | undefined> {
    const ofStep = await runAhead(ahead);
    if (ofStep === undefined) return undefined;
    const known = await this.withEarlierSteps(ofStep, ahead);
    if ([...known.keys()].some(({shown}) => failedToLoad(shown))) return undefined;
    if (![...known].some(([result, test]) => failedAtOwnCheck(result, test))) return undefined;
    this.early = await explainFirstProblem(await this.describeRun(known, look));
    return this.early.told;
  }

  /** All tests are over, and at least one has failed in code that loads. */
  async explain(look: Look, tellFirst?: ProblemTeller): Promise<ExplainedProblems> {
    const {definitionsByResult: ran} = this.tests;
    const [, failed] = [...ran].find(([{verdict}]) => verdict === 'failed')!;
    // --id and --grep ask for particular tests, so their failure stays the one that is told.
    const all = isWholeStep(this.run.options)
      ? await this.withEarlierSteps(ran, {failed, tests: [...ran.values()]}) : ran;
    // Code that does not load has a report of its own, and needs no diagnosis.
    const loaded = new Map([...all].filter(([{shown}]) => !failedToLoad(shown)));
    const finished = await this.describeRun(loaded, look);
    return this.early === undefined ? explainProblems({...finished, tellFirst})
      : finishExplaining(this.early, finished);
  }

  private async withEarlierSteps(
    ofStep: DefinitionsByResult, {failed, tests}: Pick<TestsAhead, 'failed' | 'tests'>,
  ): Promise<DefinitionsByResult> {
    output.showProgress('Running the tests that explain the failure');
    const outcomes = [...ofStep.keys()].map(({shown}) => shown);
    // Even few turns may wait for a loop that only the clock or the sum has stopped.
    if (outcomes.some(waitedForLoop)) this.ofEarlierSteps ??= new Map();
    const running = {...this.tests.running, isAfterLoop: outcomes.some(endedInCostlyLoop)};
    this.ofEarlierSteps ??= await runEarlierSteps(failed, tests, running);
    return new Map([...this.ofEarlierSteps, ...ofStep]);
  }

  private async describeRun(
    definitionsByResult: DefinitionsByResult, look: Look,
  ): Promise<FinishedRun> {
    const {tests, run: {options, lastRun, progress, typesChecked}} = this;
    const search = {
      watchdog: allowsTrialEdits() ? tests.watchdog : undefined,
      isSelection: isSelection(options), isWholeStep: isWholeStep(options),
      recordsValues: options.verbose === true,
    };
    return {
      ...tests, definitionsByResult, search, look,
      isVerbose: isVerbose(options), signal: lastRun?.signal, typeErrors: await typesChecked,
      historyFor: failed => progress?.historyFor(failed),
    };
  }
}

/** Returns undefined if the code does not load. */
async function runAhead(
  {tests, failed, run}: TestsAhead,
): Promise<DefinitionsByResult | undefined> {
  if (failedToLoad((await run(failed))!.shown)) return undefined;
  const definitionsByResult = new Map<ScenarioResult, ScenarioDefinition>();
  for (const test of tests.filter(testsOneFunctionOrObject)) {
    const result = await run(test);
    if (result !== undefined) definitionsByResult.set(result, test);
    // Even few turns of a loop may be slow, so the explanation waits for no more of them.
    else if ([...definitionsByResult.values()].includes(failed)) break;
  }
  return definitionsByResult;
}
