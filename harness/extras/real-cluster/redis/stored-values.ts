/**
 * Which characters stand for the bytes of a value in the store.
 *
 * A byte is the character of its number, and JSON writes most control characters as six: a megabyte
 * of them would be six in the log, and more on the wire. So in a long value with many of them, each
 * character that JSON escapes is kept 256 further on, where it escapes nothing: U+0100 for NUL.
 * Promises: both forms of a value have its length, and any mixture of them is read as its bytes.
 * Read next: key-commands.ts.
 */

/** A shorter value is never much work. */
const LONG_CHARACTERS = 10_000;
/** One in so many characters makes it worth the while: other characters grow, too. */
const ONE_IN = 20;
const NAMED = new Set(Buffer.from('\b\t\n\f\r'));
const QUOTES = new Set(Buffer.from('"\\'));

/** What the store is given for a value that came as bytes. */
export function storedForm(value: string): string {
  if (value.length < LONG_CHARACTERS) return value;
  const bytes = Buffer.from(value, 'latin1');
  let long = 0;
  for (const byte of bytes) if (byte < 32 && !NAMED.has(byte)) long++;
  if (long * ONE_IN < bytes.length) return value;
  // Two bytes a character, the lower first.
  const pairs = Buffer.alloc(2 * bytes.length);
  for (let n = 0; n < bytes.length; n++) {
    const byte = bytes[n]!;
    pairs[2 * n] = byte;
    if (byte < 32 || QUOTES.has(byte)) pairs[2 * n + 1] = 1;
  }
  return pairs.toString('utf16le');
}

/** The bytes of a value that the store has, each the character of its number. */
export function bytesOf(stored: string): string {
  if (!/[^\0-\u00ff]/.test(stored)) return stored;
  const pairs = Buffer.from(stored, 'utf16le');
  const bytes = Buffer.alloc(stored.length);
  for (let n = 0; n < bytes.length; n++) bytes[n] = pairs[2 * n]!;
  return bytes.toString('latin1');
}

/** Whether the store may have this value in another form: only then two strings are one value. */
export function hasForms(value: string): boolean {
  return value.length >= LONG_CHARACTERS && /[\0-\u0007\u000b\u000e-\u001f]/.test(value);
}
