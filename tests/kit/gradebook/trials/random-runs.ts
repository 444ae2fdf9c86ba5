/**
 * Settings for the tests that draw semesters.
 *
 * FULL_SIZE=1 draws many more, TERM_COUNT=50 draws that many, and TERM_SEED=2 draws other ones.
 * TERM_SHRINK=1 shrinks a failing semester, which can take minutes.
 */
import * as fc from 'fast-check';
import {bySize} from '../../full-size';

interface Settings {
  readonly numRuns: number;
  readonly plugins: readonly fc.UniversalPlugin[];
  readonly endOnFailure: boolean;
}

const USUAL_SEED = 36;

export const SEED = Number(process.env['TERM_SEED'] ?? USUAL_SEED);

/**
 * Draws again a semester that once failed at full size, whatever the settings are.
 *
 * @param number is what fast-check printed as `path`. It holds while the arbitrary is the same.
 */
export async function redrawTerm<Term>(
  arbitrary: fc.Arbitrary<Term>, number: number, {unbiased = true} = {},
): Promise<Term> {
  const terms = unbiased ? fc.noBias(arbitrary) : arbitrary;
  return (await fc.sample(terms, {seed: USUAL_SEED, numRuns: number + 1}))[number]!;
}

export function randomRuns(
  counts: {usual: number; full: number}, {unbiased = true} = {},
): Settings {
  return {
    numRuns: Number(process.env['TERM_COUNT'] ?? bySize(counts)),
    // A bias would make the first runs tiny, and the usual size has only those.
    plugins: [
      ...unbiased ? [fc.unbiased()] : [], fc.defaultReporter({includeErrorInReport: true}),
    ],
    endOnFailure: process.env['TERM_SHRINK'] !== '1',
  };
}
