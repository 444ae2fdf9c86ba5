/**
 * Says whether two gradings ran a lab by the same tests.
 *
 * Promises: pure. A line without `labDigests` has only its kit's digest, which stands for each lab.
 * Read next: grading/kit-digest.ts, which computes the digests.
 */

export interface KitDigests {
  /** This covers all labs. */
  readonly kitDigest: string;
  /** Each of these covers one lab of the run, by its number. Kits before 0.12.0 stored none. */
  readonly labDigests?: Readonly<Record<string, string>> | undefined;
}

interface TestsAndSeeds extends KitDigests {
  readonly runDigest: string;
}

export function hasSameTests(lab: number, one: KitDigests, other: KitDigests): boolean {
  if (one.kitDigest === other.kitDigest) return true;
  const digest = one.labDigests?.[lab];
  return digest !== undefined && digest === other.labDigests?.[lab];
}

export function hasSameTestsAndSeeds(
  lab: number, one: TestsAndSeeds, other: TestsAndSeeds,
): boolean {
  return one.runDigest === other.runDigest && hasSameTests(lab, one, other);
}

/** Takes the digests out of a line, for another line. */
export function digestsIn({kitDigest, labDigests}: KitDigests): KitDigests {
  return {kitDigest, ...labDigests && {labDigests}};
}
