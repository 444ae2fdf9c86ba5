/**
 * Turns the bytes of a file into text, as an editor, a spreadsheet or a shell has saved them.
 *
 * Promises: a byte order mark or valid UTF-8 decides, and anything else is Windows-1252. Valid
 * UTF-8 loads no library.
 * Read next: gradebook/inputs/lists/list-text.ts, which also writes a file back.
 */
type EncodingLibrary = typeof import('@exodus/bytes/encoding-lite.js');

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';

export interface SavedText {
  /** It lacks the byte order mark. */
  readonly text: string;
  readonly encoding: Encoding;
  readonly hasMark: boolean;
}

export const BYTE_ORDER_MARK = '\uFEFF';

/** This follows the name of a file for which `isUnmarkedUtf16` holds. */
export const ZERO_BYTES_ADVICE =
  'has zero bytes, like UTF-16 without a byte order mark: save it as UTF-8';

export function readSavedText(bytes: Buffer): SavedText {
  if (isUtf8(bytes)) return splitOffMark(bytes.toString(), 'utf-8');
  const encoding = loadLibrary().getBOMEncoding(bytes) ?? 'windows-1252';
  return splitOffMark(decodeAs(encoding, bytes), encoding);
}

function splitOffMark(whole: string, encoding: Encoding): SavedText {
  const hasMark = whole.startsWith(BYTE_ORDER_MARK);
  return {text: hasMark ? whole.slice(1) : whole, encoding, hasMark};
}

export function decodeSavedText(bytes: Buffer): string {
  return readSavedText(bytes).text;
}

/**
 * UTF-16 without a mark passes for another encoding, with a zero beside each ASCII character.
 * Only the first line and the starts of lines count, because one zero in a name proves nothing.
 */
export function isUnmarkedUtf16(text: string): boolean {
  return /^[^\n]*\0|\n\0/.test(text);
}

/** The site's worker has no `isUtf8` in its `buffer`. */
export function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', {fatal: true}).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/** A byte order mark stays in the text. */
export function decodeAs(encoding: Encoding, bytes: Uint8Array): string {
  const library = loadLibrary();
  return new library.TextDecoder(encoding, {ignoreBOM: true}).decode(bytes);
}

/** The library also finds byte order marks. */
function loadLibrary(): EncodingLibrary {
  return require('@exodus/bytes/encoding-lite.js') as EncodingLibrary;
}
