/**
 * Long tests run a fixed sample of their cases. FULL_SIZE=1 runs all of them, at full size.
 *
 * Read next: docs/writing-tests.md, which says when to do that.
 */
export const IS_FULL_SIZE = process.env['FULL_SIZE'] === '1';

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
