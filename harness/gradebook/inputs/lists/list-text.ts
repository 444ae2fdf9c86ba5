/**
 * The text of a list, whatever a spreadsheet saved it in.
 *
 * Promises: a list that is read can be written again byte for byte.
 * Read next: table.ts; system/saved-text.ts, which decides the encoding.
 */
import {
  BYTE_ORDER_MARK, ZERO_BYTES_ADVICE, isUnmarkedUtf16, readSavedText,
} from '../../../system/saved-text';
import type {SavedText} from '../../../system/saved-text';
import {ListMistake} from './list-mistake';

/** How a workbook begins: a zip, or the older format of Excel. */
const WORKBOOKS = ['PK\x03\x04', '\xd0\xcf\x11\xe0'];

/** @throws ListMistake */
export function readListText(bytes: Buffer, what: string): SavedText {
  if (WORKBOOKS.includes(bytes.toString('latin1', 0, 4))) {
    throw new ListMistake(`${what} is a workbook, not a CSV file: save it as "CSV UTF-8"`);
  }
  const saved = readSavedText(bytes);
  if (isUnmarkedUtf16(saved.text)) throw new ListMistake(`${what} ${ZERO_BYTES_ADVICE}`);
  // A decoder replaces the bytes that are not of its encoding, so they do not come back.
  if (!encodeListText(saved).equals(bytes)) {
    const encoding = saved.encoding.toUpperCase();
    throw new ListMistake(`${what} begins with the byte order mark of ${encoding}, but not all ` +
      `of it is ${encoding}: check its names, and save it as "CSV UTF-8"`);
  }
  return saved;
}

export function encodeListText({text, encoding, hasMark}: SavedText): Buffer {
  const whole = hasMark ? BYTE_ORDER_MARK + text : text;
  if (encoding === 'utf-8') return Buffer.from(whole);
  if (encoding === 'windows-1252') {
    const singleByte = require('@exodus/bytes/single-byte.js') as
      typeof import('@exodus/bytes/single-byte.js');
    return Buffer.from(singleByte.windows1252fromString(whole));
  }
  const utf16 = require('@exodus/bytes/utf16.js') as typeof import('@exodus/bytes/utf16.js');
  const order = encoding === 'utf-16le' ? 'uint8-le' : 'uint8-be';
  return Buffer.from(utf16.utf16fromString(whole, order));
}
