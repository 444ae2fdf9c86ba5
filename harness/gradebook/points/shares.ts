/**
 * How the points of a lab are shared among its scenarios.
 *
 * Scenarios that the policy names have the points it says. Of the rest, the hidden ones share
 * `hiddenShare` and the public ones what is left, each by its weight.
 * Promises: the shares of all scenarios of a lab add up to what the lab is worth.
 * Read next: docs/policy.md, "What a test is worth".
 */
import type {Weights} from '../../grade/model/found';
import type {Policy} from '../../grade/model/policy';

/** One scenario, as far as its points depend on it. */
export interface Weighted {
  readonly name: string;
  readonly isHidden: boolean;
  readonly weight: number;
}

export interface WeightedLab {
  readonly lab: number;
  readonly weights: Weights;
  readonly scenarios: readonly Weighted[];
}

/** @param worth what the whole lab is worth. */
export function sharesOf(
  {lab, weights, scenarios}: WeightedLab, worth: number,
  {hiddenShare, scenarioPoints = {}}: Pick<Policy, 'hiddenShare' | 'scenarioPoints'>,
): (scenario: Weighted) => number {
  const left = {worth, public: weights.public, hidden: weights.hidden};
  for (const {name, isHidden, weight} of scenarios) {
    const points = scenarioPoints[`${lab}-${name}`];
    if (points === undefined) continue;
    left.worth -= points;
    left[isHidden ? 'hidden' : 'public'] -= weight;
  }
  // Sums of fractions do not end at 0 exactly.
  const isNone = (weight: number): boolean => weight < 1e-6;
  const hidden = isNone(left.hidden) ? 0 : isNone(left.public) ? 1 : hiddenShare;
  return ({name, isHidden, weight}) => {
    const points = scenarioPoints[`${lab}-${name}`];
    if (points !== undefined) return points;
    const [share, all] = isHidden ? [hidden, left.hidden] : [1 - hidden, left.public];
    return isNone(all) ? 0 : Math.max(0, left.worth) * share * weight / all;
  };
}
