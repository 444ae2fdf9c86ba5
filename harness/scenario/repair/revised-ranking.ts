/**
 * Revises the chances of the suspects by the trial edits that passed their tests.
 *
 * The constants are set by hand, from how often each kind of repair was in the right function of
 * generated mutants.
 * Promises: without a repair, the order stays as it was. No edit undoes the larger mistakes, so
 * edits that fail say little.
 * Read next: repair-search.ts; after-trial-edits.ts.
 */
import {isInsertion} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import {withCallees} from '../blame/duties';
import type {Ranked} from '../blame/ranking';
import type {Candidate} from './repair-search';

/**
 * A repair multiplies its function's odds by this. Adding one to an argument can make up for a
 * mistake in the function that is called. Taking code away, or adding a statement, can often hide a
 * mistake in another function.
 */
const FACTORS_BY_KIND: Readonly<Record<Edit['kind'], number>> = {
  'loose end': 50, 'exchange': 55, 'adjustment': 20, 'removal': 20, 'insertion': 20,
  'condition': 50, 'clause': 10, 'blocker': 8, 'move': 20,
};
/** A statement's factor is multiplied by this if it also works in a helper. */
const HELPER_FACTOR = 0.5;
/** The clues can be wrong altogether, so no repaired function counts as less likely than this. */
const CHANCE_MIN = 0.05;
/** A repair also shows that the clues were less certain than they seemed. */
const CHANCE_EXPONENT = 0.7;

export function oddsAfterRepair({chance, edit}: Candidate): number {
  return Math.max(chance, CHANCE_MIN) ** CHANCE_EXPONENT * FACTORS_BY_KIND[edit.kind];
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
  ranked: readonly Ranked[], repairs: readonly Candidate[],
): readonly Ranked[] {
  const odds = ranked.map(({suspect, chance}) => {
    const repair = repairs.find(one => one.suspect === suspect);
    if (repair === undefined) return chance;
    const isInHelper = repairs.some(other => isSameInHelper(other, repair));
    return oddsAfterRepair(repair) * (isInHelper ? HELPER_FACTOR : 1);
  });
  const total = odds.reduce((sum, one) => sum + one, 0);
  return ranked.map(({suspect}, n) => ({suspect, chance: odds[n]! / total}))
    .sort((a, b) => b.chance - a.chance);
}
