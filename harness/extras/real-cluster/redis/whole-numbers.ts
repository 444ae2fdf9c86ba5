/**
 * Numbers as Redis reads them: written in one way only, and of 64 bits.
 *
 * Promises: `007`, `+7`, `-0` and ` 7` are no numbers. What is one comes back as it was written.
 * Read next: key-commands.ts, which counts with them.
 */
import {RefusedRequest} from './command';

const NOT_A_NUMBER = 'ERR value is not an integer or out of range';

export const LEAST = -(2n ** 63n);

/** @throws RefusedRequest */
export function wholeNumber(text: string): bigint {
  const value = /^(?:0|-?[1-9]\d{0,18})$/.test(text) ? BigInt(text) : undefined;
  if (value === undefined || !isIn64Bits(value)) throw new RefusedRequest(NOT_A_NUMBER);
  return value;
}

export function isIn64Bits(value: bigint): boolean {
  return BigInt.asIntN(64, value) === value;
}
