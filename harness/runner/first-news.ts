/**
 * Runs tests ahead of their turn, so that a failing test is named early.
 *
 * Promises: the order depends on no clock. Last time's failures come first, then direct tests,
 * then the rows of tables, then other tests of one world. After a new failure it runs a few more,
 * and names the one that would be problem 1 among them.
 * Read next: turns.ts, which keeps these results until their turn.
 */
import type {LabReport} from '../feedback/report/lab-report';
import {verdictKey} from '../feedback/report/since-last-run';
import type {Verdicts} from '../feedback/report/since-last-run';
import type {ScenarioDefinition} from '../scenario/definition';
import {isCostly} from '../scenario/errors/loops';
import type {ScenarioResult} from '../scenario/outcome';

/** The first failure waits for this many events of other tests, which is a fraction of a second. */
const FURTHER_EVENTS_MAX = 15_000;

/** A test that might wait for a loop has no result. */
type Run = (
  definition: ScenarioDefinition, how?: {readonly isFirstTry: boolean},
) => Promise<ScenarioResult | undefined>;

/** Returns the first test that has failed, if any has. */
export async function tellFirstNews(
  definitions: readonly ScenarioDefinition[], run: Run,
  {report, before}: {readonly report: LabReport; readonly before: Verdicts | undefined},
): Promise<ScenarioDefinition | undefined> {
  const rows = definitions.filter(({options}) => options.isRow);
  const short = definitions.filter(({seeds, options}) =>
    !options.isSearched && (seeds.length === 1 || options.pasts));
  const lastFailures = (['failed', 'not written'] as const).flatMap(verdict =>
    [...rows, ...short, ...definitions].filter(test => before?.get(verdictKey(test)) === verdict));
  const direct = short.filter(({options}) => options.isUngraded);
  const retried = lastFailures.flatMap(test => [...listShorterTests(test, direct), test]);
  const early = [...new Set([...retried, ...direct, ...rows, ...short])];
  // A direct test stops a costly loop at once. So a test that meets one waits until those have run.
  const lastDirectAt = early.findLastIndex(test => direct.includes(test));
  for (const [position, definition] of early.entries()) {
    const isFirstTry = position < lastDirectAt;
    const result = await run(definition, {isFirstTry});
    if (result === undefined) {
      if (isFirstTry) early.splice(lastDirectAt + 1, 0, definition);
      continue;
    }
    if (result.verdict !== 'failed') {
      if (definition === lastFailures[0]) report.news(result);
      continue;
    }
    // Last time's failure is named at once, because the student has just tried to fix it.
    const further = retried.includes(definition) ? [] : early.slice(position + 1);
    const resultsByTest = new Map([[definition, result]]);
    await runFurther(further, run, resultsByTest);
    report.news(worstFailure(definitions.flatMap(test => resultsByTest.get(test) ?? [])));
    return definition;
  }
  return undefined;
}

/** A long direct test waits for the short ones of its step, which show an endless loop at once. */
function listShorterTests(
  test: ScenarioDefinition, direct: readonly ScenarioDefinition[],
): readonly ScenarioDefinition[] {
  if (test.options.isLong !== true) return [];
  return direct.filter(({lab, part, group, options}) =>
    lab === test.lab && part === test.part && group === test.group && options.isLong !== true);
}

/** Stops after a direct test's failure, which is rarely outranked, and after a slow failure. */
async function runFurther(
  tests: readonly ScenarioDefinition[], run: Run,
  resultsByTest: Map<ScenarioDefinition, ScenarioResult>,
): Promise<void> {
  let events = 0;
  for (const test of tests) {
    const {shown, seedsRun} = [...resultsByTest.values()].at(-1)!;
    events += shown.events * seedsRun;
    if (events > FURTHER_EVENTS_MAX || isCostly(shown) || shown.failure?.parts.isDirect) return;
    const result = await run(test);
    if (result === undefined) return;
    resultsByTest.set(test, result);
  }
}

function worstFailure(results: readonly ScenarioResult[]): ScenarioResult {
  const {findProblems} = require('../feedback/report/problems') as
    typeof import('../feedback/report/problems');
  return findProblems(results)[0]!.failures[0];
}
