/**
 * Requests that a person types, without redis-cli: words on a line, parted by blanks.
 *
 * Source: Redis's own rules for such lines, `sdssplitargs`.
 * Promises: a quote that is opened is closed, and ends its word. Within double quotes `\n` and its
 * like stand for one byte, and so does `\x41`; within single quotes only `\'` means something else.
 * Read next: resp-requests.ts.
 */
import type {Words} from './resp-requests';

/** Not `\s`: byte 160 is half a letter in UTF-8, and no blank. */
const BLANKS = ' \\t\\r\\n\\v\\f';
/** Plain bytes, then perhaps a part in quotes. */
const WORD = new RegExp(
  `([^${BLANKS}"']*)(?:"((?:[^"\\\\]|\\\\[^])*)"|'((?:[^'\\\\]|\\\\'|\\\\(?!'))*)')?` +
  `(?:[${BLANKS}]+|$)`, 'y');
const LEADING_BLANKS = new RegExp(`^[${BLANKS}]+`);

const ESCAPES: Readonly<Record<string, string>> = {n: '\n', r: '\r', t: '\t', b: '\b', a: '\u0007'};

/** @returns undefined if a quote is not closed, or if its word goes on behind it. */
export function wordsOfLine(line: string): Words | undefined {
  const text = line.replace(LEADING_BLANKS, '');
  const words: string[] = [];
  for (let at = 0; at < text.length;) {
    WORD.lastIndex = at;
    const found = WORD.exec(text);
    if (found === null) return undefined;
    const [whole, plain = '', double = '', single = ''] = found;
    words.push(plain + unescaped(double) + single.replace(/\\'/g, '\''));
    at += whole.length;
  }
  return words;
}

function unescaped(text: string): string {
  return text.replace(/\\(?:x([\da-f]{2})|([^]))/gi, (_, hex?: string, letter = '') =>
    (hex === undefined ? ESCAPES[letter as string] ?? letter
      : String.fromCharCode(Number.parseInt(hex, 16))));
}
