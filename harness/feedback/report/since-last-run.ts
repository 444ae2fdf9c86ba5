/**
 * Tells what a save changed: tests that pass now, and tests that do not any more.
 *
 * Read next: report-ending.ts.
 */
import type {ScenarioResult, Verdict} from '../../scenario/outcome';
import {cut} from '../../world/text-layout';
import type {Look} from './look';
import {tidy} from './look';

const WIDTH = 100;

/** Verdicts of a run, by lab and name of the scenario. */
export type Verdicts = ReadonlyMap<string, Verdict>;

export function verdictsOf(results: readonly ScenarioResult[]): Verdicts {
  return new Map(results.map(result => [verdictKey(result), result.verdict]));
}

/**
 * @param before the run before; undefined if this is the first.
 * @param isComplete is false if the run has stopped before some of its tests.
 */
export function sinceLastRun(
  results: readonly ScenarioResult[], before: Verdicts | undefined, look: Look,
  {isComplete}: {readonly isComplete: boolean},
): readonly string[] {
  if (before === undefined) return [];
  const changed = results.filter(result => {
    const verdict = before.get(verdictKey(result));
    return verdict !== undefined && (verdict === 'passed') !== (result.verdict === 'passed');
  });
  const lines = [
    ...group('started passing', changed.filter(({verdict}) => verdict === 'passed'), look),
    ...group('stopped passing', changed.filter(({verdict}) => verdict !== 'passed'), look),
  ];
  return lines.length === 0 && isComplete ? ['Since the last save, the same tests pass.'] : lines;
}

function group(what: string, results: readonly ScenarioResult[], look: Look): readonly string[] {
  if (results.length === 0) return [];
  const titles = results.map(({title}) => title).join('; ');
  const text = `Since the last save, ${results.length} ${what}: ${titles}`;
  return [cut(tidy(text, look), WIDTH, tidy('…', look))];
}

export function verdictKey({lab, name}: Pick<ScenarioResult, 'lab' | 'name'>): string {
  return `${lab} ${name}`;
}
