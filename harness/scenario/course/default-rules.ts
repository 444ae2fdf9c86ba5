/**
 * Decides the safety cap and the step points for a policy that omits them.
 *
 * Every command that scores takes both from here. A decided policy states each rule that is on, so
 * a recorded policy that lacks a rule was graded without it.
 * Read next: points.ts, which applies both; gradebook/journal/graded-rules.ts.
 */
import {allLabs} from '../labs';
import {DEFAULT_CAP} from '../points';
import {listDefaultStepLabs} from './test-step';

export interface ScoringRules {
  /** The share of its points that a lab or a part keeps at most, if it harms data. */
  readonly safety?: {readonly labAtMost?: number};
  /** In these labs, the public tests earn at least their step points. */
  readonly stepPoints?: readonly number[];
}

/**
 * Adds each rule that the policy omits, unless the term has gone without it so far.
 *
 * @param soFar the rules by which the term has been scored. A new term has none.
 */
export function withDefaultRules<Stated extends ScoringRules>(
  policy: Stated, soFar?: ScoringRules,
): Stated {
  const getsCap = policy.safety?.labAtMost === undefined && (soFar === undefined || hasCap(soFar));
  const getsSteps = policy.stepPoints === undefined && (soFar === undefined || hasSteps(soFar));
  return {
    ...policy,
    ...getsCap && {safety: {labAtMost: DEFAULT_CAP}},
    ...getsSteps && {stepPoints: listDefaultStepLabs(allLabs())},
  };
}

export function statesBothRules({safety, stepPoints}: ScoringRules): boolean {
  return safety?.labAtMost !== undefined && stepPoints !== undefined;
}

/** True if `now` has a rule that was off in `before`. */
export function turnsRuleOn(before: ScoringRules, now: ScoringRules): boolean {
  return (hasCap(now) && !hasCap(before)) || (hasSteps(now) && !hasSteps(before));
}

function hasCap({safety}: ScoringRules): boolean {
  return (safety?.labAtMost ?? 1) < 1;
}

function hasSteps({stepPoints = []}: ScoringRules): boolean {
  return stepPoints.length > 0;
}
