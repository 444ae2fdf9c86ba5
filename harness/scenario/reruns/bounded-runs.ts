/**
 * Runs a scenario again, but only for as long as it stays short.
 *
 * Promises: length is counted in events, so every machine stops the same runs.
 * Read next: rerun-budget.ts.
 */
import type {Input} from '../../host/box';
import {isRandom} from '../definition';
import type {ScenarioDefinition} from '../definition';
import type {Outcome, Verdict} from '../outcome';
import {runSeed} from '../run';
import type {RunOptions} from '../run';

/** Inputs and effects of a short run. */
export const SHORT_EVENTS = 1_500;
/** No run is repeated beyond so many. */
export const LONG_EVENTS = 50_000;

/** A call that returns this many characters takes as long as thousands of events. */
const BULKY_RESULT_LENGTH = 500_000;
const BULKY_INPUT_LENGTH = 100_000;

/** A test that has run, with all that is known of its cost. */
export interface RanTest {
  readonly definition: ScenarioDefinition;
  readonly verdict?: Verdict;
  readonly events?: number;
  readonly hasLongLife?: boolean;
  /** True if it failed with a huge result, and a cheaper failure can be repeated in its place. */
  readonly isBulky?: boolean;
}

/** Tables and stories show most mistakes of a lab, and take little time. */
export function isTableOrStory(definition: ScenarioDefinition): boolean {
  return !isRandom(definition) && definition.options.mustReach === undefined;
}

/** A long life that has failed counts as short, because no other test shows a leak. */
export function mayBeShort(
  {definition, verdict, events = 0, hasLongLife, isBulky}: RanTest,
): boolean {
  if (isBulky === true || hasLongLife === true && verdict === 'passed') return false;
  return isTableOrStory(definition) && events <= SHORT_EVENTS;
}

/** @param outcomes the run that was shown of each test, in the same order. */
export function withBulkNoted<Test extends RanTest>(
  tests: readonly Test[], outcomes: readonly Outcome[],
): readonly Test[] {
  const noted = tests.map((one, n) => ({...one, isBulky: hasBulkyResult(outcomes[n]!)}));
  return noted.some(one => one.verdict === 'failed' && mayBeShort(one)) ? noted : tests;
}

function hasBulkyResult({failure}: Outcome): boolean {
  return failure?.trace.steps.some(step => step.kind === 'effect' &&
    step.effect.kind === 'result' && step.effect.value.length > BULKY_RESULT_LENGTH) ?? false;
}

function lengthOf(input: Input): number {
  switch (input.kind) {
    case 'boot': return input.disk.reduce((sum, record) => sum + record.length, 0);
    case 'receive': return input.message.length;
    case 'call': return input.arguments.length;
    case 'timer': return 0;
  }
}

/**
 * Undefined if the run has more than so many inputs and effects, or its long life was skipped. A
 * run that skips long lives also stops at a huge input.
 */
export async function runIfShort(
  definition: ScenarioDefinition, run: RunOptions, eventsMost = SHORT_EVENTS,
): Promise<Outcome | undefined> {
  const {outcome, isTooLong} = await runUpTo(definition, run, eventsMost);
  return isTooLong ? undefined : outcome;
}

/**
 * A run that was too long has no verdict, but its outcome tells how far it got.
 *
 * @param isFarEnough ends it early, at an input.
 */
export async function runUpTo(
  definition: ScenarioDefinition, run: RunOptions, eventsMost: number,
  isFarEnough?: (events: number, nowMs: number) => boolean,
): Promise<{readonly outcome: Outcome; readonly isTooLong: boolean}> {
  let isTooLong = false;
  const {outcome} = await runSeed(definition, {
    ...run, prepare: world => world.observe({
      input: (_box, input) => {
        isTooLong ||= world.events > eventsMost ||
          isFarEnough?.(world.events, input.nowMs) === true ||
          run.skipsLongLife === true && lengthOf(input) > BULKY_INPUT_LENGTH;
        if (isTooLong) throw new Error('this run is too long to be repeated');
      },
    }),
  });
  isTooLong ||= run.skipsLongLife === true && outcome.hasLongLife === true;
  return {outcome, isTooLong: isTooLong || outcome.events > eventsMost};
}
