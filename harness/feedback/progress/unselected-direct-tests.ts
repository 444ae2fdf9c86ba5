/**
 * Runs the direct and object tests that a selection has left out, up to a failed test's step.
 *
 * A student may skip a step, and a mistake in it then fails the tests of a later one.
 * Promises: tests of later steps do not run, because their code may not be written yet.
 * Read next: runner/experiments/run-explainer.ts; diagnosis/fix-first.ts.
 */
import {findStepNumber} from '../progress/units';
import {fullTitleOf} from '../report/scenario-list';
import {canRunHere} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import {tryWithFewTurns} from '../../scenario/first-tries';
import {isCostly} from '../../scenario/errors/loops';
import type {ScenarioResult} from '../../scenario/outcome';
import {registry} from '../../scenario/registry';
import {resultOf} from '../../scenario/results';
import type {ResultOptions} from '../../scenario/results';
import {readUnitOf, testsOneFunctionOrObject} from './test-steps';

type DefinitionsByResult = ReadonlyMap<ScenarioResult, ScenarioDefinition>;

interface Running extends Pick<ResultOptions, 'subject' | 'host'> {
  /** After a costly loop, a graded test gets only a first try. */
  readonly isAfterLoop?: boolean;
}

export interface DirectResult {
  readonly definition: ScenarioDefinition;
  readonly result: ScenarioResult;
  readonly step: number;
}

/**
 * Runs the tests of one function or object that the steps before a failed test's step have.
 * An object's random tests and its large tests are left out, because they take long.
 */
export async function runEarlierSteps(
  failed: ScenarioDefinition, selected: readonly ScenarioDefinition[], running: Running,
): Promise<DefinitionsByResult> {
  const unit = readUnitOf(failed);
  const isQuick = ({seeds, options}: ScenarioDefinition): boolean => (options.isUngraded === true
    ? options.isLong !== true || running.isAfterLoop !== true
    : seeds.length === 1 && options.isSearched !== true);
  const earlier = registry.homeScenariosOf(unit).filter(test =>
    testsOneFunctionOrObject(test) && isQuick(test) && canRunHere(test) &&
    !selected.includes(test) && stepOf(test) < stepOf(failed));
  return new Map((await runUntilCostly(earlier, running)).map(({definition, result, step}) => {
    const title = `${result.title} (a test of step ${step})`;
    return [{...result, title, isOutsideStep: true}, definition];
  }));
}

/** The results come in the order of their steps. */
export function runUnselectedDirectTests(
  failed: ScenarioDefinition, selected: readonly ScenarioDefinition[], running: Running,
): Promise<readonly DirectResult[]> {
  const direct = registry.homeScenariosOf(readUnitOf(failed))
    .filter(({options}) => options.isUngraded === true);
  // A direct test that has failed needs no later one to explain it.
  const candidates = direct.includes(failed) ? direct.slice(0, direct.indexOf(failed)) : direct;
  const tests = candidates
    .filter(test => !selected.includes(test) && stepOf(test) <= stepOf(failed));
  return runUntilCostly(tests, running);
}

function stepOf(test: ScenarioDefinition): number {
  return findStepNumber(readUnitOf(test), fullTitleOf(test));
}

async function runUntilCostly(
  tests: readonly ScenarioDefinition[], {subject, host, isAfterLoop}: Running,
): Promise<readonly DirectResult[]> {
  const running = {subject, host, explain: false};
  const results: DirectResult[] = [];
  for (const definition of tests) {
    const result = isAfterLoop === true && definition.options.isUngraded !== true
      ? await tryWithFewTurns(running, limited => resultOf(definition, limited))
      : await resultOf(definition, running);
    if (result === undefined) break;
    results.push({definition, result, step: stepOf(definition)});
    // Each further test might wait for the same loop.
    if (isCostly(result.shown)) break;
  }
  return results;
}
