/**
 * Says whether Raft's guarantees held, and sets apart what only lab 12 asks.
 *
 * Read next: protocols/own-raft/guarantees.ts.
 */
import {breaksRaft} from '../protocols/own-raft/guarantees';
import type {Judgement, ResultsByTest} from '../runner/lab-run';
import type {ScenarioDefinition} from '../scenario/definition';
import type {ScenarioResult} from '../scenario/outcome';
import {counted} from '../world/text-layout';

/** @param notes lines that follow the verdict. */
export function judgeGuarantees(results: ResultsByTest, notes: readonly string[]): Judgement {
  const reported = new Map<ScenarioDefinition, ScenarioResult>();
  const extras: string[] = [];
  let failedCount = 0;
  for (const [test, result] of results) {
    const parts = result.shown.failure?.parts;
    if (parts !== undefined && parts.kind !== 'kit' && !breaksRaft(test, parts)) {
      extras.push(`  - ${result.title} (${result.name})`);
      continue;
    }
    if (result.verdict !== 'passed' && !isKitBug(result)) failedCount++;
    // The points of some tests would mislead.
    reported.set(test, {...result, points: 0});
  }
  const kitBugCount = [...reported.values()].filter(isKitBug).length;
  const tests = counted(reported.size - kitBugCount, 'test');
  const lines: string[] = [];
  if (kitBugCount > 0) {
    lines.push(`A bug in the lab kit left ${counted(kitBugCount, 'test')} without a verdict.`);
  }
  if (failedCount > 0) {
    lines.push(`Raft's guarantees did not hold in ${failedCount} of ${tests}.`);
  } else if (kitBugCount === 0 || kitBugCount < reported.size) {
    lines.push(`Raft's guarantees held in ${tests}.`);
  }
  lines.push(...notes);
  if (failedCount > 0) lines.push('Below, 12a to 12d are your parts A to D, and S1 is server 0.');
  if (extras.length > 0) {
    lines.push('', 'Not met, but only lab 12 asks for these, so they fail nothing:', ...extras);
  }
  return {lines: [...lines, ''], reported};
}

export function isKitBug(result: ScenarioResult): boolean {
  return result.shown.failure?.parts.kind === 'kit';
}
