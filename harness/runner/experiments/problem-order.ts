/**
 * Makes the further runs that the order of problems asks for, and starts the search for suspects.
 *
 * Promises: the results that it adds are in no step's record.
 * Read next: feedback/report/order-of-problems.ts, which has the order; look-ahead.ts.
 */
import type {InProcessHost} from '../../host/in-process-host';
import {putCauseFirst} from '../../feedback/report/order-of-problems';
import type {Order} from '../../feedback/report/order-of-problems';
import {findProblems, resultSymptom} from '../../feedback/report/problems';
import type {Problem, Symptom} from '../../feedback/report/problems';
import {withBulkNoted} from '../../scenario/reruns/bounded-runs';
import type {ScenarioDefinition} from '../../scenario/definition';
import {PASSED_LABS_FOLDER, judgedAs, loadDiagnosis} from '../../scenario/diagnosis';
import type {
  Diagnosis, FixFirstSearch, FunctionToFix, History, OpenSearch, Trial,
} from '../../scenario/diagnosis';
import {endedInTimeout, waitedForLoop, wasEnded} from '../../scenario/errors/loops';
import type {ScenarioResult} from '../../scenario/outcome';
import type {ResultOptions} from '../../scenario/results';
import {codeForLab} from '../../scenario/run';
import {isInOpenStep, withStep} from '../../feedback/progress/test-steps';

export interface RunToOrder {
  /** In the order of the tests. */
  readonly definitionsByResult: ReadonlyMap<ScenarioResult, ScenarioDefinition>;
  readonly running: ResultOptions;
  readonly search: Omit<FixFirstSearch, 'host'>;
  readonly historyFor?: (failed: ScenarioDefinition) => History | undefined;
  /** This host notes which statements run. */
  readonly watchedHost: InProcessHost;
}

export interface OrderedProblems extends Order {
  /** It has the run's results, and then the failures that a look ahead has found. */
  readonly definitionsByResult: RunToOrder['definitionsByResult'];
}

/** At least one test must have failed. */
export async function orderProblems(given: RunToOrder): Promise<OrderedProblems> {
  const definitionsByResult = new Map(given.definitionsByResult);
  const run = {...given, definitionsByResult};
  const results = [...definitionsByResult.keys()];
  const lastLab = Math.max(...results.filter(hasFailed).map(({lab}) => lab));
  const symptomOf = (failure: ScenarioResult): Symptom => {
    const test = definitionsByResult.get(failure)!;
    const canWait = test.lab < lastLab && isInOpenStep(test);
    return {...withStep(resultSymptom(failure), test), canWait};
  };
  const order = await putCauseFirst(findProblems(results, symptomOf), {
    symptomOf,
    openSearch: problem => openSearch(problem, run),
    listLaterFunctions: failure => listLaterFunctions(failure, run),
    emptyInTurn: (failure, functions) => emptyInTurn(failure, functions, run),
    testAhead: async (later, cured) => {
      const added = await loadLookAhead().testAhead(
        later, definitionsByResult.get(cured)!, codeForLab(run.running, cured));
      for (const [result, test] of added) definitionsByResult.set(result, test);
      return findProblems([...added.keys()], symptomOf);
    },
  });
  return {...order, definitionsByResult};
}

function hasFailed({verdict}: ScenarioResult): boolean {
  return verdict === 'failed';
}

function loadLookAhead(): typeof import('./look-ahead') {
  return require('./look-ahead') as typeof import('./look-ahead');
}

function listLaterFunctions(
  failure: ScenarioResult, {definitionsByResult, search}: RunToOrder,
): readonly string[] {
  if (search.isWholeStep !== true || search.watchdog === undefined) return [];
  return loadLookAhead()
    .listLaterFunctions(definitionsByResult.get(failure)!, [...definitionsByResult.values()]);
}

async function* emptyInTurn(
  failure: ScenarioResult, functions: readonly string[],
  {definitionsByResult, running, search: {watchdog}, watchedHost}: RunToOrder,
): AsyncIterable<Trial> {
  const {subject, budget} = codeForLab(running, failure);
  if (watchdog === undefined || subject.program !== undefined) return;
  // Each trial would take as long as the failure did.
  if (waitedForLoop(failure.shown) || wasEnded(failure.shown)) return;
  const judged = judgedAs(definitionsByResult.get(failure)!, failure.shown);
  const trials = {functions, subject, watchdog, budget, host: watchedHost};
  yield* loadDiagnosis().emptyInTurn(judged, trials);
}

async function openSearch(problem: Problem, run: RunToOrder): Promise<OpenSearch | undefined> {
  const question = prepareSearch(problem, run);
  return question && loadDiagnosis().openSearch(...question);
}

/** Searches for the suspects of a problem whose earlier labs have been checked already. */
export async function findFunction(
  problem: Problem, run: RunToOrder,
): Promise<FunctionToFix | undefined> {
  const question = prepareSearch(problem, run);
  return question && loadDiagnosis().functionToFix(...question);
}

/** Returns undefined if the problem gets no search. */
function prepareSearch(
  {failures}: Problem, {definitionsByResult, running, search, watchedHost, historyFor}: RunToOrder,
): Parameters<Diagnosis['openSearch']> | undefined {
  const {subject, host: plainHost, budget} = codeForLab(running, failures[0]);
  if (subject.program !== undefined) return undefined;
  if (failures[0].shown.failure!.parts.namesItsMistake === true) return undefined;
  const outcomes = [...definitionsByResult.keys()].map(({shown}) => shown);
  // The search would wait for the clock again and again, and the failure names its line.
  if (outcomes.some(endedInTimeout)) return undefined;
  const judged = [...definitionsByResult].map(([{shown}, test]) => judgedAs(test, shown));
  const problem = failures.map(result => definitionsByResult.get(result)!);
  const history = historyFor?.(problem[0]!);
  return [withBulkNoted(judged, outcomes), subject, {
    ...search, problem, history, plainHost, budget,
    host: watchedHost, notesFolder: PASSED_LABS_FOLDER,
  }];
}
