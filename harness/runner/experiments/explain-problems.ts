/**
 * Makes the further runs that explain the worst problem.
 *
 * Promises: no verdict depends on them. "Fix first" and the short run are about the first problem.
 * That problem is told before the search for its suspects, which waits until all tests are over.
 * Read next: run-explainer.ts; feedback/report/problem-lines.ts; told-in-short.ts.
 */
import {InProcessHost} from '../../host/in-process-host';
import {Reach} from '../../host/reach';
import {adviseOnCode} from '../../feedback/failure/code-advice';
import type {Look} from '../../feedback/report/look';
import {output} from '../../feedback/report/output';
import {ownCodeReader} from '../../feedback/failure/own-code';
import {listOtherProblems} from '../../feedback/report/problem-lines';
import type {
  ExplainedProblems, ProblemTeller, ShortFailure,
} from '../../feedback/report/problem-lines';
import {findProblems, resultSymptom} from '../../feedback/report/problems';
import type {Problem} from '../../feedback/report/problems';
import type {TypeErrorLine} from '../../feedback/report/report-ending';
import {isRandom} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {FixFirst, FixFirstSearch, History} from '../../scenario/diagnosis';
import {isCostly} from '../../scenario/errors/loops';
import type {ScenarioResult} from '../../scenario/outcome';
import {explained} from '../../scenario/results';
import type {ResultOptions} from '../../scenario/results';
import {withNeededDelay} from './needed-delay';
import {withNeededInputs} from './needed-inputs';
import {findFunction, orderProblems} from './problem-order';
import type {OrderedProblems, RunToOrder} from './problem-order';
import {withStep} from '../../feedback/progress/test-steps';
import {shrinkFailure} from './told-in-short';
import type {TraceWriter} from '../replay/trace-writer';

/** Shrinking keeps whole traces, so its events cost more than those of a test. */
const SHRINKING_EVENTS_MAX = 60_000;
/** The first two runs only repeat the failure, so fewer than these shorten next to nothing. */
const RUNS_MIN = 4;
/** Tests that stall take long already. Shrinking gives up this share of their events. */
const STALLED_SHARE = 1 / 8;
/** With --verbose, this many problems get a trace. Each may take megabytes. */
const TRACES_MAX = 3;

export interface FinishedRun {
  /** In the order of the tests. */
  readonly definitionsByResult: ReadonlyMap<ScenarioResult, ScenarioDefinition>;
  readonly running: ResultOptions;
  readonly traces: TraceWriter;
  readonly watchdog: FixFirstSearch['watchdog'];
  readonly search: Omit<FixFirstSearch, 'host'>;
  readonly historyFor?: (failed: ScenarioDefinition) => History | undefined;
  readonly typeErrors?: readonly TypeErrorLine[];
  readonly look: Look;
  readonly isVerbose: boolean;
  readonly signal?: AbortSignal | undefined;
  /** Called at most once, and only if a search for the function to fix follows. */
  readonly tellFirst?: ProblemTeller | undefined;
}

/** A step's first problem, as it was told while other tests were still to run. */
export interface EarlyProblem extends Pick<FinishedRun, 'definitionsByResult'> {
  readonly told: ExplainedProblems;
  /** This is the told failure as its test gave it, before the further runs. */
  readonly failure: ScenarioResult;
}

type SearchedRun = FinishedRun & RunToOrder;

/** At least one test must have failed. */
export function explainProblems(finished: FinishedRun): Promise<ExplainedProblems> {
  return withWatchedHost(finished, async given => {
    const {order, run} = await findOrder(given);
    const known = await shortenFirst(order, run);
    const problems = await withLaterTraces(known.problems, run);
    const {earlierLab, search} = order;
    if (search !== undefined) {
      await run.tellFirst?.(beforeSearch({...known, problems}, run));
      output.showProgress('Looking for the function to fix');
    }
    const fixFirst = earlierLab ?? await search?.findFunction();
    return withFixFirst({...known, problems, fixFirst}, run);
  });
}

/** No test that is still to run may be able to change the first problem. */
export function explainFirstProblem(soFar: FinishedRun): Promise<EarlyProblem> {
  return withWatchedHost(soFar, async given => {
    const {order, run} = await findOrder(given);
    const {problems: [first], short} = await shortenFirst(order, run);
    const known = {problems: [{...first!, failures: [first!.failures[0]] as const}], short};
    const told = order.search !== undefined ? beforeSearch(known, run)
      : await withFixFirst({...known, fixFirst: order.earlierLab}, run);
    const [failure] = order.problems[0]!.failures;
    return {told: {...told, isEarly: true}, failure, definitionsByResult: run.definitionsByResult};
  });
}

/** Adds the other problems and the suspects to a problem that was told early. */
export function finishExplaining(
  early: EarlyProblem, finished: FinishedRun,
): Promise<ExplainedProblems> {
  const {told: {problems: [told], short, fixFirst, isSearching}, failure} = early;
  // A look ahead may have added a failure.
  const definitionsByResult =
    new Map([...finished.definitionsByResult, ...early.definitionsByResult]);
  return withWatchedHost({...finished, definitionsByResult}, async run => {
    const all = findProblems([...definitionsByResult.keys()],
      result => withStep(resultSymptom(result), definitionsByResult.get(result)!));
    const first = all.find(({failures}) => failures.includes(failure))!;
    const alike = first.failures.filter(other => other !== failure);
    const problems = await withLaterTraces([
      {...first, failures: [told!.failures[0], ...alike]}, ...all.filter(other => other !== first),
    ], run);
    if (isSearching !== true) return withFixFirst({problems, short, fixFirst}, run);
    output.showProgress('Looking for the function to fix');
    const found = await findFunction({...first, failures: [failure, ...alike]}, run);
    return withFixFirst({problems, short, fixFirst: found}, run);
  });
}

async function withWatchedHost<Result>(
  run: FinishedRun, work: (searched: SearchedRun) => Promise<Result>,
): Promise<Result> {
  const running = {...run.running, budget: run.running.budget?.until(run.signal)};
  const watchedHost = new InProcessHost({watchdog: run.watchdog, reach: new Reach()});
  try {
    return await work({...run, running, watchedHost});
  } finally {
    await watchedHost.close();
  }
}

/** The returned run has the failures that a look ahead has found, and the budget for shortening. */
async function findOrder(
  given: SearchedRun,
): Promise<{readonly order: OrderedProblems; readonly run: FinishedRun}> {
  output.showProgress('Checking the earlier labs');
  const order = await orderProblems(given);
  given.signal?.throwIfAborted();
  const {definitionsByResult, search} = order;
  // The search comes last, so these runs must leave it a part of the budget.
  const budget = search === undefined ? given.running.budget : given.running.budget?.half();
  return {order, run: {...given, definitionsByResult, running: {...given.running, budget}}};
}

async function shortenFirst(
  {problems: [first, ...others]}: OrderedProblems, run: FinishedRun,
): Promise<ExplainedProblems> {
  output.showProgress('Shortening the failures');
  const traced = await withTrace(first!, run);
  const short = await shrinkProblem(first!, run);
  run.signal?.throwIfAborted();
  return {problems: [traced, ...others], short};
}

/** The problems that are told next get the traces. A loss of data may have moved up to them. */
async function withLaterTraces(
  found: readonly Problem[], run: FinishedRun,
): Promise<readonly Problem[]> {
  if (!run.isVerbose) return found;
  const problems = [...found];
  for (const problem of listOtherProblems({problems: found}).slice(0, TRACES_MAX - 1)) {
    problems[found.indexOf(problem)] = await withTrace(problem, run);
  }
  return problems;
}

function beforeSearch(known: ExplainedProblems, run: FinishedRun): ExplainedProblems {
  const {parts} = known.problems[0]!.failures[0].shown.failure!;
  const failed = {parts: {...parts, places: []}, typeErrors: run.typeErrors ?? []};
  const advice = adviseOnCode(failed, ownCodeReader(run.running.subject));
  return {...known, advice, isSearching: true};
}

async function withFixFirst(
  {problems, short, fixFirst}: ExplainedProblems, {typeErrors = [], running}: FinishedRun,
): Promise<ExplainedProblems> {
  const {parts} = problems[0]!.failures[0].shown.failure!;
  return {
    problems, fixFirst,
    short: await markStory(short, fixFirst),
    advice: adviseOnCode({parts, fixFirst, typeErrors}, ownCodeReader(running.subject)),
  };
}

/** An error here must not cost the report, which can tell the story without its mark. */
async function markStory(
  short: ShortFailure | undefined, fixFirst: FixFirst | undefined,
): Promise<ShortFailure | undefined> {
  const isSure = fixFirst?.kind === 'function' && fixFirst.isUnsure !== true;
  const suspect = isSure ? fixFirst.place.split(' ')[0] : undefined;
  return await short?.withMark?.(suspect).catch(() => undefined) ?? short;
}

/** Finds the faults and messages that the told failure needs, and writes its trace. */
async function withTrace(
  {harm, failures: [told, ...others]}: Problem, run: FinishedRun,
): Promise<Problem> {
  const definition = run.definitionsByResult.get(told)!;
  const shown = await explained(definition, told.shown, {...run.running, explain: true});
  const tested = await withNeededInputs(definition, shown, run.running);
  const whole = {...told, shown: await withNeededDelay(definition, tested, run.running)};
  await run.traces.write(definition, whole);
  return {harm, failures: [whole, ...others]};
}

/** Shrinks the problem's first random test. Undefined if that says less than the told test. */
export async function shrinkProblem(
  {failures}: Problem,
  run: Pick<FinishedRun, 'definitionsByResult' | 'running' | 'look' | 'isVerbose'>,
): Promise<ShortFailure | undefined> {
  const {definitionsByResult, look, running: {subject, host, budget: reportBudget}} = run;
  const random = failures.find(result =>
    isRandom(definitionsByResult.get(result)!) && !isCostly(result.shown));
  if (random === undefined) return undefined;
  const failed = [...definitionsByResult.keys()].filter(({verdict}) => verdict === 'failed');
  const failedEvents = failed.reduce((sum, {shown}) => sum + shown.events, 0);
  const budget = reportBudget?.share(SHRINKING_EVENTS_MAX - STALLED_SHARE * failedEvents);
  if (budget?.allows(RUNS_MIN * random.shown.events) === false) return undefined;
  // A written test is short already. Only a story that ends in damage says more.
  const needsDamage = random !== failures[0] && !run.isVerbose;
  return shrinkFailure(definitionsByResult.get(random)!, {
    subject, host, budget, reportBudget, look, needsDamage,
    seed: random.shown.seed, marksLater: true,
  });
}
