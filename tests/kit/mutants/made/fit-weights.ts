/**
 * Fits the weights of harness/scenario/blame/clues.ts to mutants, by logistic regression.
 *
 * Promises: it uses no mutant of the samples in named-first.long.spec.ts.
 * Read next: fit-weights.long.spec.ts, which runs it.
 */
import type {Watchdog} from '../../../../harness/host/watchdog';
import {ClueFinder, WEIGHTS} from '../../../../harness/scenario/blame/clues';
import type {Clues} from '../../../../harness/scenario/blame/clues';
import {chancesOf, ranInAllFailures} from '../../../../harness/scenario/blame/ranking';
import {evidenceAgainstFunctions, functionPlace} from '../../../../harness/scenario/fix-first';
import {afterFailures, drawMutants, isPlaceOf} from './named-first';
import type {Sample} from './named-first';

export interface Example {
  readonly cluesBySuspect: readonly Clues[];
  /** The position of the changed function among the suspects. */
  readonly culprit: number;
}

const NAMES = Object.keys(WEIGHTS) as (keyof Clues)[];
const ROUNDS = 2_000;
/** A large weight is penalized, so that a rare clue does not get one by luck. */
const PENALTY = 0.3;
/** Students have harmless type errors too, so one in this many examples gets one. */
const DECOY_PERIOD = 5;

export async function examplesIn(
  sample: Sample, watchdog: Watchdog | undefined,
): Promise<readonly Example[]> {
  const examples: Example[] = [];
  for (const mutant of drawMutants(sample)) {
    const evidence =
      await afterFailures(mutant, {lab: sample[1], watchdog}, evidenceAgainstFunctions);
    if (!evidence || evidence.failing.length === 0) continue;
    const [finder, suspects] = [new ClueFinder(evidence), ranInAllFailures(evidence)];
    const culprit = suspects.findIndex(one => isPlaceOf(mutant, functionPlace(one)));
    const decoy = examples.length % DECOY_PERIOD === 0 ? examples.length % suspects.length : -1;
    const cluesBySuspect = suspects.map((one, n) =>
      ({...finder.against(one), ...n === decoy ? {mistyped: 1} : {}}));
    if (culprit !== -1) examples.push({cluesBySuspect, culprit});
  }
  return examples;
}

/** Gradient descent on the log-likelihood of the culprits. */
export function fitWeights(examples: readonly Example[]): Clues {
  let weights = byName(() => 0);
  for (let round = 0; round < ROUNDS; round++) {
    const before = weights;
    const chances = examples.map(({cluesBySuspect}) => chancesOf(cluesBySuspect, before));
    const slope = (name: keyof Clues): number => examples
      .reduce((sum, {cluesBySuspect, culprit}, n) => sum + cluesBySuspect[culprit]![name] -
        cluesBySuspect.reduce((mean, clues, k) => mean + clues[name] * chances[n]![k]!, 0), 0);
    weights = byName(name =>
      before[name] + (slope(name) - PENALTY * before[name]) / examples.length);
  }
  return byName(name => Math.round(10 * weights[name]) / 10);
}

function byName(value: (name: keyof Clues) => number): Clues {
  return Object.fromEntries(NAMES.map(name => [name, value(name)])) as Clues;
}
