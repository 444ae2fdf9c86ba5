/**
 * A run that a person begins in: an ordinary one of a scenario, up to an instant of theirs.
 *
 * Until then everything is as it was, byte for byte. From then on it is theirs: the test that had
 * the world waits for ever.
 * Read next: live-run.ts.
 */
import type {ScenarioDefinition} from '../../scenario/definition';
import {runSeed} from '../../scenario/run';
import type {RunOptions, SeedRun} from '../../scenario/run';
import type {Step} from '../../world/trace';
import type {LiveOptions} from './live-run';

export type RunAsTold =
  Pick<RunOptions, 'seed' | 'off' | 'sparing' | 'crashesAfterPrints' | 'dealsProtoKey'>;

export interface RunBefore {
  readonly definition: ScenarioDefinition;
  /** What of it a token says: seed and faults. Each run needs its own. */
  readonly told: () => RunAsTold;
  /** As it went by itself. */
  readonly run: SeedRun;
  /** When anything happened, in order. */
  readonly instants: readonly Instant[];
}

export interface Instant {
  readonly atMs: number;
  /** The servers that did something. */
  readonly servers: readonly string[];
}

/** The test looks at what has come of it. */
export const THE_END: Instant = {atMs: Infinity, servers: []};

/** Runs it once, to know when something happens. */
export async function runBefore(
  definition: ScenarioDefinition, told: () => RunAsTold, {subject, host}: LiveOptions,
): Promise<RunBefore> {
  const run = await runSeed(definition, {...told(), subject, host, wholeTrace: true});
  return {definition, told, run, instants: [...instantsOf(run.trace.steps), THE_END]};
}

function instantsOf(steps: readonly Step[]): readonly Instant[] {
  const servers = new Map<number, Set<string>>();
  for (const step of steps) {
    if (step.kind !== 'input' && step.kind !== 'crash') continue;
    const known = servers.get(step.atMs);
    if (known === undefined) servers.set(step.atMs, new Set([step.box]));
    else known.add(step.box);
  }
  return [...servers].map(([atMs, all]) => ({atMs, servers: [...all].sort()}));
}
