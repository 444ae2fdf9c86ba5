/**
 * Other ways to the situation that a test is about: the server has voted before, has led, or has a
 * read open. The test must come out the same after each of them.
 *
 * Promises: seed 1 has no past, and each further seed has one. A past is only a way there. If the
 * code cannot go it, because a function is missing or wrong, this seed is skipped and other tests
 * report that function.
 * Read next: protocols/raft/pasts.ts, the pasts of a Raft server.
 */
import {isAssertionError} from '../guests/assertions';
import {LabFailure} from '../world/lab-failure';
import type {FailureParts} from '../world/lab-failure';
import type {ScenarioDefinition, ScenarioOptions, Scene} from './definition';
import {NotWrittenFault} from './errors/fault-watch';

/** @typeParam Played the scene of the scenario's protocol. */
export interface Past<Played = Scene, PastRow = never> {
  /** A failure shows it: 'S1 had voted for S2 in term 103'. */
  readonly told: string;
  /** Options that differ from the scenario's, such as the disks before the past. */
  readonly options?: Partial<ScenarioOptions>;
  /** In a table: the row that follows this past, if the past has changed its numbers. */
  readonly row?: PastRow;
  /** Happens before the body. A past in the middle of a body stands in its row: see `inThePast`. */
  readonly play?: (scene: Played) => Promise<unknown>;
}

/** The code under test did not get through a past. */
export class SkippedPast extends Error {
  override readonly name = 'SkippedPast';
}

/** A run that skipped its past has this goal, so that the kit's tests can see it. */
export const PAST_SKIPPED = 'past skipped';

export function pastOfSeed<One>(
  pasts: readonly One[] | undefined, seed: number,
): One | undefined {
  return pasts?.[seed - 2];
}

/** The scenario as this seed runs it. */
export function withPastOptions(definition: ScenarioDefinition, seed: number): ScenarioDefinition {
  const {options} = pastOfSeed(definition.options.pasts, seed) ?? {};
  return options === undefined ? definition
    : {...definition, options: {...definition.options, ...options}};
}

/** @throws SkippedPast */
export async function playPast({options}: ScenarioDefinition, scene: Scene): Promise<void> {
  const play = pastOfSeed(options.pasts, scene.seed)?.play as Past['play'];
  if (play !== undefined) await inThePast(() => play(scene));
}

/** Plays a past. An endless loop is still reported, because it takes long. @throws SkippedPast */
export async function inThePast(play: () => Promise<unknown> | undefined): Promise<void> {
  try {
    await play();
  } catch (error) {
    const isOfTheCode = error instanceof NotWrittenFault || (error instanceof LabFailure &&
      error.parts.kind !== 'kit' && (error.parts.cause ?? 'fault') === 'fault');
    throw isOfTheCode || isAssertionError(error) ? new SkippedPast(error.message) : error;
  }
}

const LEFTOVER_HINT = 'This run had earlier events, which are marked "before". Does your code ' +
  'still use a value from back then that it should have reset?';

/** Adds the past to a failure. */
export function toldWithPast(
  parts: FailureParts, {pasts}: ScenarioOptions, seed: number,
): FailureParts {
  const past = pastOfSeed(pasts, seed);
  if (past === undefined || parts.kind === 'kit') return parts;
  return {
    ...parts, facts: [{who: 'before', what: past.told}, ...parts.facts ?? []],
    hint: hintAfterPast(parts),
  };
}

/**
 * A hint that the test gave in advance is about another mistake, so it is replaced. A hint on
 * safety or progress stays, because a past may only have changed the order of events.
 */
function hintAfterPast({kind, hint}: FailureParts): string {
  if (hint === undefined) return LEFTOVER_HINT;
  if (kind === 'progress') return hint;
  return kind === 'safety' ? `${hint} ${LEFTOVER_HINT}` : LEFTOVER_HINT;
}
