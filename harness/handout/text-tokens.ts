/**
 * Takes a text apart into tokens, for the search for leaks.
 *
 * The search reads millions of tokens, so it compares their hashes first. Those of words and signs
 * in ASCII need neither a pattern nor a string.
 * Promises: `hashTokens` gives one hash for each token of `listTokens`, whatever surrounds it.
 * Read next: token-windows.ts.
 */

const PATTERN = [
  /[\p{L}_$][\p{L}\p{N}_$]*/u, /\p{N}+/u, /=>|[=!]==?|\|\||&&|\?[?.]|\.{3}|\+\+|--|[+*-]=/u,
  /[^\s\p{L}\p{N}_$]/u,
].map(({source}) => source).join('|');
const ALL_TOKENS = new RegExp(PATTERN, 'gu');
const NEXT_TOKEN = new RegExp(PATTERN, 'yu');

/** Formatters put commas and semicolons as they like, so these are dropped. All quotes are one. */
const DROPPED = /^[,;*/]$/;
const QUOTE = /^["`]$/;

const ASCII = 128;
/** A `FIRST_SIGN` may begin a longer token, such as `=>`. An `OTHER` lies beyond ASCII. */
const [LETTER, DIGIT, SPACE, SIGN, FIRST_SIGN, OTHER] = [1, 2, 3, 4, 5, 6];
const KINDS = Uint8Array.from({length: ASCII}, (_, code) => findKind(String.fromCharCode(code)));
/** A character that is no token has 0. */
const LONE_HASHES = Int32Array.from(KINDS, (_, code) => hashFirst(String.fromCharCode(code)));

export function listTokens(text: string): readonly string[] {
  return (text.match(ALL_TOKENS) ?? []).filter(token => !DROPPED.test(token))
    .map(token => (QUOTE.test(token) ? '\'' : token));
}

export function hashTokens(text: string): Int32Array {
  // A typed array is quicker to read than the many forms that a string has in V8.
  const bytes = Buffer.from(`${text} `, 'utf16le');
  const codes = new Uint16Array(bytes.buffer, bytes.byteOffset, text.length + 1);
  const hashes = new Int32Array(text.length);
  let count = 0;
  for (let at = 0; at < text.length;) {
    const kind = kindOf(codes[at]!);
    let end = at + 1;
    if (kind === LETTER) while (kindOf(codes[end]!) <= DIGIT) end++;
    const next = kindOf(codes[end]!);
    const needsPattern = kind === LETTER ? next === OTHER
      : kind === FIRST_SIGN ? next >= SIGN : kind === DIGIT || kind === OTHER;
    if (needsPattern) {
      NEXT_TOKEN.lastIndex = at;
      // Only white space fails to match.
      if (!NEXT_TOKEN.test(text)) {
        at++;
        continue;
      }
      end = NEXT_TOKEN.lastIndex;
    }
    if (end > at + 1 || kind === OTHER) hashes[count++] = hashCodes(codes, at, end);
    else if (LONE_HASHES[codes[at]!] !== 0) hashes[count++] = LONE_HASHES[codes[at]!]!;
    at = end;
  }
  return hashes.slice(0, count);
}

function findKind(character: string): number {
  if (/\s/.test(character)) return SPACE;
  if (/\d/.test(character)) return DIGIT;
  if (/[\w$]/.test(character)) return LETTER;
  return '=!|&?.+*-'.includes(character) ? FIRST_SIGN : SIGN;
}

function kindOf(code: number): number {
  return code < ASCII ? KINDS[code]! : OTHER;
}

function hashFirst(character: string): number {
  const [token] = listTokens(character);
  return token === undefined ? 0 : hashCodes(Uint16Array.of(token.charCodeAt(0)), 0, 1);
}

function hashCodes(codes: Uint16Array, start: number, end: number): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = start; at < end; at++) {
    hash = Math.imul(hash ^ codes[at]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
