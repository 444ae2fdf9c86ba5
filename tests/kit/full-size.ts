/**
 * Long tests run a fixed sample of their cases. FULL_SIZE=1 runs all of them, at full size.
 *
 * Read next: CONTRIBUTING.md, which says when to do that; full-size-only.ts.
 */
export const IS_FULL_SIZE = process.env['FULL_SIZE'] === '1';

const FURTHER_CASE = 'a further case of a sampled test, for FULL_SIZE=1';
const LISTED_TEST = 'needs FULL_SIZE=1, and tests/kit/full-size-only.ts says why';

/** Chooses between a size for every run and one for FULL_SIZE=1. */
export function bySize<T>({usual, full}: {readonly usual: T; readonly full: T}): T {
  return IS_FULL_SIZE ? full : usual;
}

/** Keeps the first case of each kind, or all cases with FULL_SIZE=1. */
export function oneOfEachKind<T>(cases: readonly T[], kindOf: (one: T) => string): readonly T[] {
  if (IS_FULL_SIZE) return cases;
  const kinds = cases.map(kindOf);
  return cases.filter((one, n) => kinds.indexOf(kindOf(one)) === n);
}

/** Mocha's `it`, for a test without a small form. It needs a row in full-size-only.ts. */
export function itAtFullSize(title: string, body: Mocha.Func | Mocha.AsyncFunc): void {
  if (IS_FULL_SIZE) it(title, body);
  else noteReason(it(title), LISTED_TEST);
}

/** `bySize` for a loop that makes one test of each case. Each case left out shows as skipped. */
export function casesToTest<T>(
  {usual, full}: {readonly usual: readonly T[]; readonly full: readonly T[]},
): readonly T[] {
  expectSample(usual, full);
  if (IS_FULL_SIZE) return full;
  const leftOut = full.length - usual.length;
  for (let number = 1; number <= leftOut; number++) {
    noteReason(it(`further case ${number} of ${leftOut}`), FURTHER_CASE);
  }
  return usual;
}

/** `oneOfEachKind` for such a loop. */
export function kindsToTest<T>(cases: readonly T[], kindOf: (value: T) => string): readonly T[] {
  return casesToTest({usual: oneOfEachKind(cases, kindOf), full: cases});
}

/** For cases with several tests each. All tests of a case that is left out show as skipped. */
export function testCases<T>(
  {usual, full}: {readonly usual: readonly T[]; readonly full: readonly T[]},
  makeTests: (value: T) => void,
): void {
  expectSample(full.filter(value => usual.includes(value)), full);
  for (const value of full) {
    if (IS_FULL_SIZE || usual.includes(value)) {
      makeTests(value);
      continue;
    }
    const suite = describe.skip('at full size', () => makeTests(value)) as Mocha.Suite;
    suite.eachTest(test => noteReason(test, FURTHER_CASE));
  }
}

function expectSample(usual: readonly unknown[], full: readonly unknown[]): void {
  if (usual.length === 0 && full.length > 0) {
    throw new Error('the usual sample has none of the cases, so CI would never run this test');
  }
}

function noteReason(test: Mocha.Test, skipReason: string): void {
  Object.assign(test, {skipReason});
}
