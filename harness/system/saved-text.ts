/**
 * Decodes a text file in whichever encoding an editor or a shell has saved it.
 *
 * Promises: reads UTF-8, UTF-16 in both byte orders, and Windows-1252. A byte order mark is
 * optional, and is dropped.
 * Read next: windows-text.ts.
 */
import {windowsText} from './windows-text';

export function decodeSavedText(bytes: Buffer): string {
  return decode(bytes).replace(/^\uFEFF/, '');
}

/** UTF-16 without a mark is recognised by the zero byte in its first character, which is ASCII. */
function decode(bytes: Buffer): string {
  const [first, second] = bytes;
  const pairs = bytes.subarray(0, bytes.length - bytes.length % 2);
  if ((first === 0xff && second === 0xfe) || second === 0) return pairs.toString('utf16le');
  if ((first === 0xfe && second === 0xff) || first === 0) {
    const copy = Uint8Array.prototype.slice.call(pairs) as Buffer;
    return copy.swap16().toString('utf16le');
  }
  const text = bytes.toString('utf8');
  // One damaged character does not make a file with UTF-8 arrows a Windows-1252 file.
  const hasUtf8 = /[^\x00-\x7f\uFFFD]/.test(text);
  return text.includes('\uFFFD') && !hasUtf8 ? windowsText(bytes) : text;
}
