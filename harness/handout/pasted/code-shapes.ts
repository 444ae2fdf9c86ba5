/**
 * Cuts code into windows of tokens that survive a formatter and a renaming.
 *
 * Keywords, operators, commas and the fields of other objects count. Other names and all strings
 * are alike. Comments, parentheses, braces and semicolons are dropped.
 * For example, `if (entry.term > max) fail('late');` has the shape `if _ term > _ _ "`.
 * ../token-windows.ts keeps names, strings and comments, because it looks for exact copies.
 * Promises: any text is read in linear time, and without loading a compiler.
 * Read next: find-pasted.ts.
 */

const WINDOW_TOKENS = 20;

// The end of a comment or a string is optional, so that no text is scanned twice.
const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/u;
const STRING = /"(?:[^"\\\n]|\\.){0,500}"?|'(?:[^'\\\n]|\\.){0,500}'?|`[^`]*`?/u;
const NAME_OR_NUMBER = /#?[\p{L}\p{N}_$]+/u;
const LONG_OPERATOR = /\.{3}|=>|[=!]==?|&&|\|\|/u;
const OTHER_CHARACTER = /\S|\n/u;
const TOKEN_KINDS = [COMMENT, STRING, NAME_OR_NUMBER, LONG_OPERATOR, OTHER_CHARACTER];
const TOKEN = new RegExp(TOKEN_KINDS.map(({source}) => source).join('|'), 'gu');
/** This matches a comment, a line break, and each of `(){};.` by itself. */
const DROPPED = /^([(){};.\n]$|\/[/*])/;
const NAME = /^#?[\p{L}_$]/u;
const KEYWORDS = new Set([
  'await', 'case', 'catch', 'class', 'delete', 'else', 'false', 'for', 'function', 'if', 'in',
  'new', 'null', 'of', 'return', 'this', 'throw', 'true', 'typeof', 'undefined', 'void', 'while',
]);

export interface CodeWindow {
  readonly shape: string;
  readonly firstLine: number;
  readonly lastLine: number;
}

interface Token {
  readonly shape: string;
  readonly line: number;
}

export function* codeWindows(code: string): Generator<CodeWindow> {
  const tokens = readTokens(code);
  const shapes = tokens.map(({shape}) => shape);
  for (let end = WINDOW_TOKENS; end <= tokens.length; end++) {
    const start = end - WINDOW_TOKENS;
    yield {
      shape: shapes.slice(start, end).join(' '),
      firstLine: tokens[start]!.line,
      lastLine: tokens[end - 1]!.line,
    };
  }
}

function readTokens(code: string): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  let previous = '';
  for (const word of code.match(TOKEN) ?? []) {
    const lastShape = tokens.at(-1)?.shape;
    // Formatters add trailing commas.
    if (lastShape === ',' && previous === ',' && ')]}'.includes(word)) tokens.pop();
    if (!DROPPED.test(word)) {
      const isField = previous === '.' && lastShape !== 'this';
      tokens.push({shape: isField ? word : foldToken(word), line});
    }
    if (word.includes('\n')) line += word.split('\n').length - 1;
    if (word !== '\n') previous = word;
  }
  return tokens;
}

function foldToken(word: string): string {
  if (/^['"`]/.test(word)) return '"';
  return NAME.test(word) && !KEYWORDS.has(word) ? '_' : word;
}
