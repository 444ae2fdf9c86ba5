/**
 * Runs the short tests that `--grep` has left out, the nearest ones first.
 *
 * A few failures alone say little, and an edit that repairs them may break something else. The code
 * of later steps may not be written yet, so those tests are tried only until a few have failed.
 * Promises: only tests that pass are returned, so a report never speaks of a failure it hides.
 * Read next: ../fix-first.ts.
 */
import {testsCode} from '../../../scenario/definition';
import type {ScenarioDefinition} from '../../../scenario/definition';
import {LoopGuard} from '../../../scenario/first-tries';
import {endedInLoop, waitedForLoop} from '../../../scenario/errors/loops';
import type {Outcome} from '../../../scenario/outcome';
import {registry} from '../../../scenario/registry';
import type {RunOptions} from '../../../scenario/run';
import {labOf} from './earlier-labs';
import {isTableOrStory, runIfShort} from '../../../scenario/reruns/bounded-runs';

const EVENTS_MAX = 30_000;
const LATER_FAILURES_MAX = 3;

export async function unselectedThatPass(
  firstFailure: ScenarioDefinition, selected: ReadonlySet<ScenarioDefinition>,
  {subject, host, budget: whole}: Pick<RunOptions, 'subject' | 'host' | 'budget'>,
): Promise<ReadonlyMap<ScenarioDefinition, Outcome>> {
  const all = registry.homeScenariosOf(labOf(firstFailure));
  const offset = (one: ScenarioDefinition): number => all.indexOf(one) - all.indexOf(firstFailure);
  const nearestFirst = all
    .filter(one => isTableOrStory(one) && testsCode(one) && !selected.has(one))
    .sort((a, b) => Math.abs(offset(a)) - Math.abs(offset(b)));
  let laterFailures = 0;
  const budget = whole?.share(EVENTS_MAX);
  const outcomesByTest = new Map<ScenarioDefinition, Outcome>();
  const guard = new LoopGuard();
  for (const definition of nearestFirst) {
    if (budget?.allows() === false) break;
    const isLater = offset(definition) > 0;
    if (isLater && laterFailures >= LATER_FAILURES_MAX) continue;
    const seed = definition.seeds[0]!;
    const outcome = await guard.run(definition, {subject, host, budget, seed},
      run => runIfShort(definition, run));
    if (outcome !== undefined && waitedForLoop(outcome)) break;
    if (outcome?.verdict === 'passed') outcomesByTest.set(definition, outcome);
    else if (isLater && outcome !== undefined) {
      laterFailures += endedInLoop(outcome) ? LATER_FAILURES_MAX : 1;
    }
  }
  return outcomesByTest;
}
