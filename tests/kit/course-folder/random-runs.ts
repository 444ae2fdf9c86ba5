/**
 * Settings for the tests that draw semesters.
 *
 * FULL_SIZE=1 draws many more, TERM_COUNT=50 draws that many, and TERM_SEED=2 draws other ones.
 * TERM_SHRINK=1 shrinks a failing semester, which can take minutes.
 */
import {sample} from 'fast-check';
import type {Arbitrary, Parameters} from 'fast-check';
import {bySize} from '../full-size';

type Settings = Pick<Parameters, 'numRuns' | 'unbiased' | 'includeErrorInReport' | 'endOnFailure'>;

const USUAL_SEED = 36;

export const SEED = Number(process.env['TERM_SEED'] ?? USUAL_SEED);

/**
 * Draws again a semester that once failed at full size, whatever the settings are.
 *
 * @param number is what fast-check printed as `path`. It holds while the arbitrary is the same.
 */
export function redrawTerm<Term>(
  arbitrary: Arbitrary<Term>, number: number, {unbiased = true} = {},
): Term {
  return sample(arbitrary, {seed: USUAL_SEED, numRuns: number + 1, unbiased})[number]!;
}

export function randomRuns(counts: {usual: number; full: number}): Settings {
  return {
    numRuns: Number(process.env['TERM_COUNT'] ?? bySize(counts)),
    // A bias would make the first runs tiny, and the usual size has only those.
    unbiased: true,
    includeErrorInReport: true,
    endOnFailure: process.env['TERM_SHRINK'] !== '1',
  };
}
