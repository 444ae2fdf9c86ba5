/**
 * The warm-up's network, and the orders in which its servers can take the parts of a test.
 *
 * Read next: 01-two-leaders.spec.ts.
 */

/** Each message takes 20 ms, which is long enough to see it in a picture. */
export const SLOW = {delayMsMin: 20, delayMsMax: 20};

export const ORDERS = [
  ['S1', 'S2', 'S3'], ['S2', 'S3', 'S1'], ['S3', 'S1', 'S2'],
  ['S1', 'S3', 'S2'], ['S2', 'S1', 'S3'], ['S3', 'S2', 'S1'],
] as const;

export function orderOf(seed: number): readonly [string, string, string] {
  return ORDERS[(seed + ORDERS.length - 1) % ORDERS.length]!;
}
