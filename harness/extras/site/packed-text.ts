/**
 * Stores deflated text in a script, because many hosts do not compress.
 *
 * The digits are those of Z85. They add a quarter to the bytes, where base64 would add a third.
 * Read next: packed-script.ts.
 */
import {inflateSync} from 'fflate';

const DIGITS =
  '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#';
const BYTES_PER_WORD = 4;
const DIGITS_PER_WORD = 5;

/** Zeros fill up the last word. Inflating ignores them. */
export function encodeDeflated(bytes: Uint8Array): string {
  const wordCount = Math.ceil(bytes.length / BYTES_PER_WORD);
  const words = new DataView(new ArrayBuffer(wordCount * BYTES_PER_WORD));
  new Uint8Array(words.buffer).set(bytes);
  const codes = new Uint8Array(wordCount * DIGITS_PER_WORD);
  for (let index = 0; index < wordCount; index++) {
    let word = words.getUint32(index * BYTES_PER_WORD);
    for (let place = DIGITS_PER_WORD - 1; place >= 0; place--) {
      codes[index * DIGITS_PER_WORD + place] = DIGITS.charCodeAt(word % DIGITS.length);
      word = Math.floor(word / DIGITS.length);
    }
  }
  return new TextDecoder().decode(codes);
}

export function unpackText(packed: string): string {
  const valuesByCode =
    Int8Array.from({length: 128}, (_, code) => DIGITS.indexOf(String.fromCharCode(code)));
  const wordCount = packed.length / DIGITS_PER_WORD;
  const words = new DataView(new ArrayBuffer(wordCount * BYTES_PER_WORD));
  for (let index = 0; index < wordCount; index++) {
    let word = 0;
    for (let place = 0; place < DIGITS_PER_WORD; place++) {
      const code = packed.charCodeAt(index * DIGITS_PER_WORD + place);
      word = word * DIGITS.length + valuesByCode[code]!;
    }
    words.setUint32(index * BYTES_PER_WORD, word);
  }
  return new TextDecoder().decode(inflateSync(new Uint8Array(words.buffer)));
}
