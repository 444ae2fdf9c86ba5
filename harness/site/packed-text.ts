/**
 * Stores deflated text in a script, because many hosts do not compress.
 *
 * Two digits of base 91 hold 13 bits. That adds 23 % to the bytes, where base64 would add a third.
 * Read next: packed-script.ts.
 */
import {inflateSync} from 'fflate';

/** The digits are the characters from # to ~, except the backslash. */
const FIRST_CODE = 35;
const BACKSLASH_CODE = 92;
const BASE = 91;
const BITS_PER_PAIR = 13;
const BITS_PER_BYTE = 8;

/** Zeros fill up the last pair. Inflating ignores them. */
export function encodeDeflated(bytes: Uint8Array): string {
  const codes = new Uint8Array(2 * Math.ceil(bytes.length * BITS_PER_BYTE / BITS_PER_PAIR));
  let position = 0;
  let bits = 0;
  let bitCount = 0;
  for (let index = 0; index < codes.length; index += 2) {
    for (; bitCount < BITS_PER_PAIR; bitCount += BITS_PER_BYTE) {
      bits |= (bytes[position++] ?? 0) << bitCount;
    }
    const pair = bits % (1 << BITS_PER_PAIR);
    codes[index] = encodeDigit(pair % BASE);
    codes[index + 1] = encodeDigit(Math.floor(pair / BASE));
    bits >>= BITS_PER_PAIR;
    bitCount -= BITS_PER_PAIR;
  }
  return new TextDecoder().decode(codes);
}

export function unpackText(packed: string): string {
  const bytes = new Uint8Array(Math.floor(packed.length / 2 * BITS_PER_PAIR / BITS_PER_BYTE));
  let position = 0;
  let bits = 0;
  let bitCount = 0;
  for (let index = 0; index < packed.length; index += 2) {
    const pair = readDigit(packed, index) + BASE * readDigit(packed, index + 1);
    bits |= pair << bitCount;
    for (bitCount += BITS_PER_PAIR; bitCount >= BITS_PER_BYTE; bitCount -= BITS_PER_BYTE) {
      // The array keeps only the lowest byte.
      bytes[position++] = bits;
      bits >>= BITS_PER_BYTE;
    }
  }
  return new TextDecoder().decode(inflateSync(bytes));
}

function encodeDigit(digit: number): number {
  const code = FIRST_CODE + digit;
  return code < BACKSLASH_CODE ? code : code + 1;
}

function readDigit(packed: string, index: number): number {
  const code = packed.charCodeAt(index);
  return (code < BACKSLASH_CODE ? code : code - 1) - FIRST_CODE;
}
