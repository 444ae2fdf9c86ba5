/**
 * Runs the short tests that `--grep` has left out, as far as they belong to earlier steps.
 *
 * A few failures alone say little, and an edit that repairs them may break something else. Tests of
 * later steps are of no use, because their code may not be written yet.
 * Promises: only tests that pass are returned, so a report never speaks of a failure it hides.
 * Read next: ../fix-first.ts.
 */
import type {ScenarioDefinition} from '../definition';
import type {Outcome} from '../outcome';
import {registry} from '../registry';
import type {RunOptions} from '../run';
import {labOf, testsCode} from './earlier-labs';
import {isTableOrStory, runIfShort} from './watched-runs';

const EVENTS_MAX = 20_000;

export async function passedInEarlierSteps(
  firstFailure: ScenarioDefinition, selected: ReadonlySet<ScenarioDefinition>,
  {subject, host, budget: whole}: Pick<RunOptions, 'subject' | 'host' | 'budget'>,
): Promise<ReadonlyMap<ScenarioDefinition, Outcome>> {
  const all = registry.scenariosNamed(labOf(firstFailure));
  const nearestFirst = all.slice(0, all.indexOf(firstFailure)).reverse()
    .filter(one => isTableOrStory(one) && testsCode(one) && !selected.has(one));
  const budget = whole?.share(EVENTS_MAX);
  const outcomesByTest = new Map<ScenarioDefinition, Outcome>();
  for (const definition of nearestFirst) {
    if (budget?.allows() === false) break;
    const seed = definition.seeds[0]!;
    const outcome = await runIfShort(definition, {subject, host, budget, seed});
    if (outcome?.verdict === 'passed') outcomesByTest.set(definition, outcome);
  }
  return outcomesByTest;
}
