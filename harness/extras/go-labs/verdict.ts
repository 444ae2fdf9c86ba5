/**
 * Says whether Raft's guarantees held, and sets apart what only lab 12 asks.
 *
 * Read next: protocols/own-raft/guarantees.ts.
 */
import {breaksRaft} from '../../protocols/own-raft/guarantees';
import type {Judgement, ResultsByTest} from '../../runner/test-run';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {ScenarioResult} from '../../scenario/outcome';
import {counted} from '../../world/text-layout';

/**
 * @param notes lines that follow the verdict.
 * @throws Error if the kit itself has failed in a test, because there is no verdict then.
 */
export function judgeGuarantees(results: ResultsByTest, notes: readonly string[]): Judgement {
  const reported = new Map<ScenarioDefinition, ScenarioResult>();
  const extras: string[] = [];
  let failedCount = 0;
  for (const [test, result] of results) {
    const {failure} = result.shown;
    if (failure?.parts.kind === 'kit') throw new Error(`${failure.token}: ${failure.parts.claim}`);
    if (failure !== undefined && !breaksRaft(test, failure.parts)) {
      extras.push(`  - ${result.title} (${result.name})`);
      continue;
    }
    if (result.verdict !== 'passed') failedCount++;
    // The points of some tests would mislead.
    reported.set(test, {...result, points: 0});
  }
  const tests = counted(reported.size, 'test');
  const lines = [
    failedCount === 0 ? `Raft's guarantees held in ${tests}.`
      : `Raft's guarantees did not hold in ${failedCount} of ${tests}.`,
    ...notes,
  ];
  if (failedCount > 0) lines.push('Below, 12a to 12d are your parts A to D, and S1 is server 0.');
  if (extras.length > 0) {
    lines.push('', 'Not met, but only lab 12 asks for these, so they fail nothing:', ...extras);
  }
  return {lines: [...lines, ''], reported};
}
