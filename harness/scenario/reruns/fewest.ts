/**
 * Takes out of a list what something does not need: by halves first, then one by one.
 *
 * Promises: the same list and answers give the same few, and no more questions than so many.
 * Read next: short-run.ts.
 */

/**
 * @param needed what of some members is needed, if they are enough; undefined if they are not.
 * @param runsMost how often it is asked at most.
 */
export async function fewest<T>(
  all: readonly T[], needed: (some: readonly T[]) => Promise<readonly T[] | undefined>,
  runsMost: number,
): Promise<readonly T[]> {
  let best = all;
  let runs = 0;
  const without = async (left: readonly T[]): Promise<boolean> => {
    runs++;
    const found = await needed(left);
    if (found !== undefined) best = found;
    return found !== undefined;
  };
  for (let size = Math.ceil(all.length / 2); size > 0;) {
    const before = best;
    // From the end, since what comes late depends on what comes early.
    for (let end = best.length; end > 0 && runs < runsMost;) {
      const start = Math.max(0, end - size);
      await without([...best.slice(0, start), ...best.slice(end)]);
      end = Math.min(start, best.length);
    }
    // What needed a member that is gone may be of no use now.
    if (size > 1) size = Math.ceil(size / 2);
    else if (best === before && !await withoutTwo()) return best;
    if (runs >= runsMost) return best;
  }
  return best;

  /** Some are there only for each other. */
  async function withoutTwo(): Promise<boolean> {
    for (let one = best.length - 1; one > 0; one--) {
      for (let other = one - 1; other >= 0 && runs < runsMost; other--) {
        if (await without(best.filter((_, n) => n !== one && n !== other))) return true;
      }
    }
    return false;
  }
}
