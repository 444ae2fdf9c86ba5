/**
 * Ranks the suspects of a graded problem with the help of the lab's direct tests.
 *
 * A direct test may have found a second mistake. So it adds no suspect, and only moves its own
 * function to the front (feedback/diagnosis/ranking/short-list.ts).
 * Read next: suspected-function.ts; direct-stage.ts.
 */
import {withBulkNoted} from '../../scenario/reruns/bounded-runs';
import type {ScenarioDefinition} from '../../scenario/definition';
import {judgedAs, loadDiagnosis} from '../../scenario/diagnosis';
import type {FixFirstSearch, FunctionToFix, Judged} from '../../scenario/diagnosis';
import {endedInTimeout, isCostly, wasEnded} from '../../scenario/errors/loops';
import type {Outcome} from '../../scenario/outcome';
import {runSeed} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';

export interface SuspectSearch extends Pick<FixFirstSearch, 'host' | 'readCompiled'> {
  readonly subject: Subject;
  readonly graded: readonly Judged[];
  /** The tests that have failed with the problem. The told one comes first. */
  readonly problem: readonly ScenarioDefinition[];
  readonly directTests: readonly ScenarioDefinition[];
}

/** @throws Error if a direct test ran into the clock, or ended its process. */
export async function nameSuspects(search: SuspectSearch): Promise<FunctionToFix | undefined> {
  const judged = [...await runDirectTests(search), ...search.graded];
  return loadDiagnosis().functionToFix(judged, search.subject, {...search, isGraded: true});
}

async function runDirectTests(
  {directTests, subject, host}: SuspectSearch,
): Promise<readonly Judged[]> {
  const judged: Judged[] = [];
  const outcomes: Outcome[] = [];
  for (const test of directTests) {
    const {outcome} = await runSeed(test, {subject, host, seed: test.seeds[0]!});
    if (wasEnded(outcome) || endedInTimeout(outcome)) throw new Error(`${test.name} was stopped`);
    // Any other failure, such as a file that does not load, says nothing about a function.
    if (outcome.verdict === 'passed' || outcome.failure?.parts.isDirect === true) {
      judged.push(judgedAs(test, outcome));
      outcomes.push(outcome);
    }
    // Each further test might wait for the same loop.
    if (outcome.verdict === 'failed' && isCostly(outcome)) break;
  }
  return withBulkNoted(judged, outcomes);
}
