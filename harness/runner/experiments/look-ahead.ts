/**
 * Finds and runs the direct tests of a function that belongs to a later step.
 *
 * A student may write a whole class at once, and then test its first step. Those tests also call
 * the methods of later steps, and fail if one of them does too much.
 * Read next: experiments/problem-order.ts; feedback/progress/unselected-direct-tests.ts, for the
 * earlier steps.
 */
import type {ListedTest} from '../../guests/direct/direct-types';
import {kitModules} from '../../host/surroundings';
import {findStepNumber} from '../../feedback/progress/units';
import {fullTitleOf} from '../../feedback/report/scenario-list';
import type {ScenarioDefinition} from '../../scenario/definition';
import {isCostly} from '../../scenario/errors/loops';
import type {ScenarioResult} from '../../scenario/outcome';
import {registry} from '../../scenario/registry';
import {resultOf} from '../../scenario/results';
import type {ResultOptions} from '../../scenario/results';
import {failedAtOwnCheck, readUnitOf} from '../../feedback/progress/test-steps';

interface FunctionTest {
  readonly definition: ScenarioDefinition;
  /** The function that it tests: 'timing.resultsReceived'. */
  readonly calls: string;
  readonly step: number;
}

/**
 * A function counts from the step of its first direct test. One that a later step only extends is
 * left out, because its later tests fail until the student gets there.
 */
export function listLaterFunctions(
  failed: ScenarioDefinition, ran: readonly ScenarioDefinition[],
): readonly string[] {
  const failedStep = findStepNumber(readUnitOf(failed), fullTitleOf(failed));
  const isLater = ({definition, step}: FunctionTest): boolean =>
    step > failedStep && !ran.includes(definition);
  return [...Map.groupBy(listDirectTests(failed), ({calls}) => calls)]
    .filter(([, tests]) => tests.every(isLater))
    .map(([name]) => name);
}

/** Returns the function's first failure at a test's own check. The map is empty if it has none. */
export async function testAhead(
  later: string, cured: ScenarioDefinition, {subject, host}: ResultOptions,
): Promise<ReadonlyMap<ScenarioResult, ScenarioDefinition>> {
  for (const test of listDirectTests(cured).filter(({calls}) => calls === later)) {
    const {definition} = test;
    const result = await resultOf(definition, {subject, host, explain: false});
    if (failedAtOwnCheck(result, definition)) {
      return new Map([[withStepTold(result, test, cured), definition]]);
    }
    // Each further test might wait for the same loop.
    if (isCostly(result.shown)) break;
  }
  return new Map();
}

function withStepTold(
  result: ScenarioResult, {calls, step}: FunctionTest, cured: ScenarioDefinition,
): ScenarioResult {
  const curedStep = findStepNumber(readUnitOf(cured), fullTitleOf(cured));
  const name = calls.split('.').at(-1)!;
  const what = `This test belongs to step ${step}. A test of step ${curedStep} runs ${name} too, ` +
    `and passes if ${calls} is empty.`;
  const failure = result.shown.failure!;
  const facts = [...failure.parts.facts ?? [], {who: 'Step', what}];
  return {
    ...result, title: `${result.title} (a test of step ${step})`, isOutsideStep: true,
    shown: {...result.shown, failure: {...failure, parts: {...failure.parts, facts}}},
  };
}

/** Lists the direct tests of a test's lab or part, in the order of their steps. */
function listDirectTests(neighbour: ScenarioDefinition): readonly FunctionTest[] {
  return registry.homeScenariosOf(readUnitOf(neighbour)).flatMap(definition => {
    const file = registry.directFiles.get(definition.body);
    if (file === undefined) return [];
    const {tests} = kitModules.load(file) as {tests: readonly ListedTest[]};
    return tests.filter(({name}) => name === definition.name)
      .map(({calls, step}) => ({definition, calls, step}));
  });
}
