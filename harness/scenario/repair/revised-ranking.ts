/**
 * Revises the chances of the suspects by the results of trial edits.
 *
 * The factors are rounded from a logistic regression on generated mutants.
 * Promises: a repair never lowers its function's odds. Edits that were tried in vain do.
 * Read next: repair-search.ts; after-trial-edits.ts.
 */
import {isInsertion} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import {withCallees} from '../blame/duties';
import type {Ranked} from '../blame/ranking';
import type {Candidate, TrialResults} from './repair-search';

/**
 * A repair multiplies its function's odds by this. Adding one to an argument can make up for a
 * mistake in the function that is called. Taking code away, or adding a statement, can often hide a
 * mistake in another function.
 */
const FACTORS_BY_KIND: Readonly<Record<Edit['kind'], number>> = {
  'loose end': 35, 'exchange': 45, 'adjustment': 8, 'removal': 8, 'insertion': 9,
};
/** A statement counts this much less if it also works in a helper. */
const HELPER_FACTOR = 0.3;
/** The odds fall to this share if edits that cover all mistakes of a function have missed. */
const IN_VAIN_FACTOR = 0.22;

export function oddsAfterRepair({chance, edit}: Candidate): number {
  return chance * FACTORS_BY_KIND[edit.kind];
}

export function isSameStatement(one: Candidate, other: Candidate): boolean {
  return isInsertion(one.edit.kind) && one.edit.text === other.edit.text;
}

/** In a helper, the same statement serves all its callers. */
function isSameInHelper(one: Candidate, repair: Candidate): boolean {
  return isSameStatement(one, repair) && one.suspect !== repair.suspect &&
    withCallees(repair.suspect.callees).has(one.suspect);
}

export function revisedRanking(
  ranked: readonly Ranked[], {repairs, misses}: TrialResults,
): readonly Ranked[] {
  const odds = ranked.map(({suspect, chance}) => {
    const repair = repairs.find(one => one.suspect === suspect);
    if (repair !== undefined) {
      const isInHelper = repairs.some(other => isSameInHelper(other, repair));
      return oddsAfterRepair(repair) * (isInHelper ? HELPER_FACTOR : 1);
    }
    const tried = misses.reduce((sum, one) => sum + (one.suspect === suspect ? one.share : 0), 0);
    return chance * IN_VAIN_FACTOR ** tried;
  });
  const total = odds.reduce((sum, one) => sum + one, 0);
  return ranked.map(({suspect}, n) => ({suspect, chance: odds[n]! / total}))
    .sort((a, b) => b.chance - a.chance);
}
