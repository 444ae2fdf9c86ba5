/**
 * Quotes a line of a student's code with its neighbours, for every report that names one.
 *
 * Promises: it opens no file. A place is only a name that it passes to a reader, and the reader
 * decides which files may be quoted. The quoted text cannot move the cursor or hide a line.
 * Read next: own-code.ts, the reader at home; grade/cards/graded-quotes.ts, the grader's.
 */
import {cut, escapeControls, toAscii} from '../../world/text-layout';

/** Returns the lines of a file that a report names, or undefined if it may not be quoted. */
export type CodeReader = (file: string) => readonly string[] | undefined;

export interface QuotedPlace {
  readonly file: string;
  readonly line: number;
  readonly column?: number | undefined;
}

export interface CodeQuote extends QuotedPlace {
  /** The number of the first of `lines`. */
  readonly firstLine: number;
  readonly lines: readonly string[];
  /** The lines that called this one, innermost first. */
  readonly callers?: readonly CodeQuote[];
}

export interface QuoteLayout {
  readonly width: number;
  readonly plain: boolean;
  /** True if there is room only for the marked line. */
  readonly isShort?: boolean | undefined;
}

/** A quote has this many lines of code at most. */
export const QUOTED_LINES = 3;
/** A box may report any text as a place, so the search in it is bounded. */
const SEARCHED_LENGTH_MAX = 1_000;
const PLACES_IN_TEXT_MAX = 3;
const WORDS_IN_PATH_MAX = 10;
/** This matches '.ts:61' in 'vote (skeleton/election.ts:61)'. */
const LINE_NUMBER = /\.[a-z]{1,5}:(\d{1,7})(?![\d…])/g;
/** The compiler counts lines by these. */
const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/;
/** An empty line or the end of a block comment tells nothing about the line below it. */
const SAYS_NOTHING = /^\s*$|\*\/\s*$/;
const INVISIBLE = /[\p{Cf}\p{Cs}]/gu;

/** Makes a reader that asks for the text of each file once. */
export function codeReader(readText: (file: string) => string | undefined): CodeReader {
  const linesByFile = new Map<string, readonly string[] | undefined>();
  return file => {
    if (!linesByFile.has(file)) {
      linesByFile.set(file, readText(file)?.replace(/^\uFEFF/, '').split(LINE_BREAK));
    }
    return linesByFile.get(file);
  };
}

/** Quotes the first place in these texts that the reader knows. */
export function findQuote(texts: readonly string[], read: CodeReader): CodeQuote | undefined {
  for (const place of texts.flatMap(possiblePlaces)) {
    const quote = quotePlace(place, read);
    if (quote !== undefined) return quote;
  }
  return undefined;
}

/** A folder's name may have spaces and brackets, so a file's name may begin after any of them. */
export function possiblePlaces(text: string): readonly QuotedPlace[] {
  const searched = text.slice(0, SEARCHED_LENGTH_MAX);
  const numbers = [...searched.matchAll(LINE_NUMBER)].slice(0, PLACES_IN_TEXT_MAX);
  return numbers.flatMap(number => {
    const head = searched.slice(0, number.index + number[0].indexOf(':'));
    const starts = [0, ...[...head.matchAll(/[ (]/g)].map(({index}) => index + 1)];
    const line = Number(number[1]);
    return starts.slice(-WORDS_IN_PATH_MAX).map(start => ({file: head.slice(start), line}));
  });
}

export function quotePlace(
  {file, line, column}: QuotedPlace, read: CodeReader,
): CodeQuote | undefined {
  const all = read(file);
  if (all?.[line - 1] === undefined) return undefined;
  const firstLine = SAYS_NOTHING.test(all[line - 2] ?? '') ? line : line - 1;
  const lines = all.slice(firstLine - 1, firstLine - 1 + QUOTED_LINES);
  while (firstLine + lines.length - 1 > line && lines.at(-1)!.trim() === '') lines.pop();
  return {file, line, column, firstLine, lines};
}

export function isSamePlace(first: QuotedPlace, second: QuotedPlace | undefined): boolean {
  return first.file === second?.file && first.line === second.line;
}

/** Numbers the lines and marks the named one. A known column gets a caret below it. */
export function quoteLines(quote: CodeQuote, layout: QuoteLayout): string[] {
  const {line, column, firstLine, lines} = quote;
  const numberWidth = String(firstLine + lines.length - 1).length;
  const margin = (mark: string, number: number | string): string =>
    `${mark} ${String(number).padStart(numberWidth)} | `;
  const width = layout.width - margin('>', line).length;
  const ellipsis = layout.plain ? '...' : '…';
  // A file may be one line of half a megabyte.
  const clean = (text: string): string => legibleCode(text.slice(0, 2 * width), layout);
  return lines.flatMap((text, position) => {
    const number = firstLine + position;
    if (number !== line && layout.isShort === true) return [];
    const code = cut(clean(text).trimEnd(), width, ellipsis).replace(/\p{Cs}/gu, '');
    const row = (margin(number === line ? '>' : ' ', number) + code).trimEnd();
    if (number !== line || column === undefined || layout.isShort === true) return [row];
    const offset = clean(text.slice(0, column - 1)).length;
    return offset < width ? [row, `${margin(' ', '')}${' '.repeat(offset)}^`] : [row];
  });
}

function legibleCode(text: string, {plain}: QuoteLayout): string {
  const safe = escapeControls(text.replaceAll('\t', '  ')).replace(INVISIBLE, toAscii);
  return plain ? toAscii(safe) : safe;
}
