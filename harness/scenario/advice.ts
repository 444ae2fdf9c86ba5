/**
 * Lets a test or a protocol add advice to a failure, where it knows more than the rule's row.
 *
 * Read next: rules/row.ts.
 */
import {LabFailure, dropGuess} from '../world/lab-failure';
import type {Fact, FailureParts, RuleId} from '../world/lab-failure';
import type {Step} from '../world/trace';
import type {ServerRow} from './outcome';
import type {ServerProgram} from './subject';

export interface FailedRun {
  readonly parts: FailureParts;
  readonly lab: number;
  readonly atMs: number;
  /** The last steps of the run, oldest first. */
  readonly steps: readonly Step[];
  readonly servers: readonly ServerRow[];
  /** The program that was the server in lab 12, if it was not TypeScript. */
  readonly program?: ServerProgram | undefined;
}

export interface Advice extends Pick<FailureParts, 'why' | 'hint' | 'functions'> {
  /** The event that the advice is about. With it, the advice replaces the test's own. */
  readonly evidence?: Fact;
  /** @deprecated Nothing reads it. */
  readonly hintSteps?: readonly number[];
}

export type HintEntry<Run> = string | Advice | ((run: Run) => string | Advice);

export type HintTable<Run = FailedRun> = {readonly [rule in RuleId]?: HintEntry<Run>};

/** Adds the advice of the first table that has the rule. A protocol's `advise` can call it. */
export function withAdvice<Run extends FailedRun>(
  run: Run, tables: readonly HintTable<Run>[],
): FailureParts {
  const {parts} = run;
  const entries = tables.map(table => parts.rule && table[parts.rule]);
  const entry = entries.find(candidate => candidate !== undefined);
  if (entry === undefined) return parts;
  const found = typeof entry === 'function' ? entry(run) : entry;
  const {evidence, ...texts}: Advice = typeof found === 'string' ? {hint: found} : found;
  if (evidence === undefined) return {...texts, ...parts};
  return {...dropGuess(parts), ...texts, facts: [evidence, ...parts.facts ?? []]};
}

/**
 * Runs part of a test. If one of `rules` breaks meanwhile, its failure gets the parts that it
 * lacks from `more`. Failures of other rules pass unchanged.
 */
export async function explaining<T>(
  rules: readonly RuleId[], more: () => Pick<FailureParts, 'hint' | 'functions'>,
  act: () => Promise<T>,
): Promise<T> {
  try {
    return await act();
  } catch (error) {
    if (!(error instanceof LabFailure) || !rules.some(id => id === error.parts.rule)) throw error;
    throw new LabFailure({...more(), ...error.parts});
  }
}
