/**
 * Turns a compiler's first error in a file into the likely place of the slip, and what to do.
 *
 * A compiler names the place where it gave up. After a forgotten }, that is the end of the file.
 * Promises: the place is a line of the file. A guess is worded as one. It reads only its arguments,
 * so the terminal, the site and the grader say the same.
 * Read next: unmatched-brackets.ts; broken-file.ts, which makes a failure of this.
 */
import {isUnmarkedUtf16} from '../../system/saved-text';
import {outlineSource} from './source-outline';
import type {Mark, Outline, Span} from './source-outline';
import {foreignSyntaxHint} from './type-error-hint';
import {findUnmatchedBracket, partnerOf} from './unmatched-brackets';

export interface CompilerError {
  readonly line: number;
  /** Only TypeScript's parser gives a column. Without one, the file has parsed. */
  readonly column?: number | undefined;
  /** The compiler's words, without their code: "'}' expected." */
  readonly message: string;
}

export interface Slip {
  readonly line: number;
  readonly column?: number | undefined;
  /** A clause without a full stop: 'the { on this line is probably never closed'. */
  readonly finding: string;
  readonly hint: string;
}

interface BrokenSource {
  readonly error: CompilerError;
  readonly lines: readonly string[];
  readonly outline: Outline;
}

type SlipFinder = (source: BrokenSource) => Slip | undefined;

/** The compiler counts lines by these. */
const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/;
const CURLY_QUOTE = /[‘’“”„´]/;

const HINTS_BY_MESSAGE: readonly (readonly [message: RegExp, hint: string])[] = [
  [/^await is only valid/, 'Write "async" before the function that has this "await".'],
  [/^Cannot use 'import\.meta'/, 'Take "import.meta" out. To try your code, write a script in a ' +
    'file of its own, and run it with npx flotilla run FILE.'],
  [/has already been declared/, 'Rename one of the two, or delete one.'],
  [/^Invalid character/, 'Delete the marked character, which may be invisible, and type it anew.'],
];
const GENERAL_HINT = 'TypeScript stopped reading here. The mistake is usually at this place, or ' +
  'just before it.';
const ZERO_BYTES_SLIP: Slip = {
  line: 1, finding: 'it has zero bytes, like UTF-16 without a byte order mark',
  hint: 'Save the file as UTF-8.',
};

/** An open comment or string hides brackets, so those are looked for first. */
const FINDERS: readonly SlipFinder[] = [
  findConflictMarker, findNestedComment, findOpenComment, findOpenTemplate, findCurlyQuote,
  findOpenString, findBracketSlip, findForeignSyntax, findMissingComma,
];

export function explainSyntaxError(text: string, error: CompilerError): Slip {
  if (isUnmarkedUtf16(text)) return ZERO_BYTES_SLIP;
  const lines = text.replace(/^\uFEFF/, '').split(LINE_BREAK);
  if (error.column !== undefined) {
    const source = {error, lines, outline: outlineSource(lines.join('\n'))};
    for (const find of FINDERS) {
      const slip = find(source);
      if (slip !== undefined) return slip;
    }
  }
  const [, hint = GENERAL_HINT] = HINTS_BY_MESSAGE.find(([said]) => said.test(error.message)) ?? [];
  return withinFile({...inCompilersWords(error), hint}, lines);
}

/** The compiler puts an error at the end of a file on the line after the last one. */
export function withinFile<Place extends Pick<Slip, 'line' | 'column'>>(
  place: Place, lines: readonly string[],
): Place {
  const lastLine = lines.findLastIndex(text => text.trim() !== '') + 1;
  if (place.line <= lastLine || lastLine === 0) return place;
  return {...place, line: lastLine, column: lines[lastLine - 1]!.trimEnd().length + 1};
}

function inCompilersWords({line, column, message}: CompilerError): Omit<Slip, 'hint'> {
  return {line, column, finding: message.replace(/\.$/, '')};
}

function placeOf({line, column}: Mark): Pick<Slip, 'line' | 'column'> {
  return {line, column};
}

function findConflictMarker({error}: BrokenSource): Slip | undefined {
  if (!error.message.startsWith('Merge conflict marker')) return undefined;
  return {
    line: error.line, finding: 'Git has left the marks of a merge conflict here',
    hint: 'Keep the version that you want. Delete the other one, and the lines that begin with ' +
      '<<<<<<<, ======= and >>>>>>>.',
  };
}

/** A comment without its end takes the end of the next comment, if there is one. */
export function lacksItsEnd({text, isClosed}: Pick<Span, 'text' | 'isClosed'>): boolean {
  return !isClosed || /\n[ \t]*\/\*/.test(text);
}

/** A comment around a function ends with the function's own comment, and its end is left over. */
function findNestedComment({error, lines, outline}: BrokenSource): Slip | undefined {
  const comment = outline.comments.find(span => span.isClosed && span.text.includes('/*', 2));
  if (comment === undefined || comment.line > error.line) return undefined;
  const leftOver = [...outline.codeLines.values()].find(({line, endColumn}) =>
    line >= comment.lastLine && lines[line - 1]!.endsWith('*/', endColumn - 1));
  return leftOver && {
    ...placeOf(comment), finding: 'the comment that begins here probably ends too early',
    hint: `Comments do not nest, so it ends on line ${comment.lastLine}, and the */ on line ` +
      `${leftOver.line} is left over. Put // before each line instead.`,
  };
}

function findOpenComment({error, outline}: BrokenSource): Slip | undefined {
  const comment = outline.comments.find(lacksItsEnd);
  if (comment === undefined || comment.line > error.line) return undefined;
  const likely = comment.isClosed ? 'probably ' : '';
  const extent = comment.isClosed ? `line ${comment.lastLine}` : 'the end of the file';
  return {
    ...placeOf(comment), finding: `the comment that begins here is ${likely}never closed`,
    hint: `It hides all code up to ${extent}. End it with */.`,
  };
}

/** A template may have several lines, so it is suspect only if the compiler stops at its end. */
function findOpenTemplate({error, outline}: BrokenSource): Slip | undefined {
  const piece = outline.templates.find(({line, lastLine, isClosed}) => line <= error.line &&
    (!isClosed || line < lastLine && error.line <= lastLine));
  if (piece === undefined) return undefined;
  return {
    line: piece.line, finding: 'a string in backticks on this line is probably never closed',
    hint: 'It needs a ` at each end, and each ${ in it needs its }.',
  };
}

function findCurlyQuote({error, lines, outline}: BrokenSource): Slip | undefined {
  const text = lines[error.line - 1] ?? '';
  const start = outline.openStrings.find(({line}) => line === error.line)?.column ?? error.column!;
  const isAtQuote = start !== error.column || CURLY_QUOTE.test(text.charAt(start - 1));
  const offset = text.slice(start - 1).search(CURLY_QUOTE);
  if (!isAtQuote || offset === -1) return undefined;
  return {
    line: error.line, column: start + offset, finding: 'this line has a curly quote',
    hint: 'Strings need straight quotes, so type \' or " in its place. Text that is pasted from ' +
      'a PDF or a web page often has curly ones.',
  };
}

function findOpenString({error, lines, outline}: BrokenSource): Slip | undefined {
  const open = outline.openStrings.find(({line}) => line === error.line);
  // The apostrophe of a comment in Python's style is no quote.
  if (open === undefined || /^\s*[#*] /.test(lines[error.line - 1]!)) return undefined;
  return {
    ...placeOf(open), finding: `a ${open.text[0]} on this line has no partner`,
    hint: 'A string begins and ends with the same kind of quote, on the same line. Add the ' +
      'missing quote, or delete the extra one.',
  };
}

function findBracketSlip({error, outline}: BrokenSource): Slip | undefined {
  const slip = describeUnmatchedBracket(outline);
  // An error above that line cannot be its consequence.
  return slip !== undefined && slip.line <= error.line ? slip : undefined;
}

function describeUnmatchedBracket(outline: Outline): Slip | undefined {
  const found = findUnmatchedBracket(outline);
  if (found === undefined) return undefined;
  const {text, line} = found.bracket;
  const partner = partnerOf(text);
  const place = placeOf(found.bracket);
  if (found.kind === 'wrong kind') {
    const {opener} = found;
    return {
      ...place, finding: `this ${text} does not match the ${opener.text} on line ${opener.line}`,
      hint: `A ${opener.text} is closed by a ${partnerOf(opener.text)}. Change one of the two.`,
    };
  }
  if (found.kind === 'never closed') {
    const hint = found.lastLine === line
      ? `Add its ${partner}, or delete the ${text} if it is one too many.`
      : `The indentation suggests that the block ends with line ${found.lastLine}. Add the ` +
        `${partner} where it belongs.`;
    return {...place, finding: `a ${text} on this line is probably never closed`, hint};
  }
  if (found.head === undefined) {
    return {
      ...place, finding: `a ${text} on this line probably has no ${partner} to close`,
      hint: `Delete the ${text} if it is one too many, or add its ${partner}.`,
    };
  }
  return {
    line: found.head.line, column: found.head.endColumn,
    finding: `a ${partner} is probably missing on this line`,
    hint: `The indentation suggests that the ${text} on line ${line} closes it. Add the ` +
      `${partner}, or delete that ${text} if it is one too many.`,
  };
}

function findForeignSyntax({error, lines}: BrokenSource): Slip | undefined {
  const hint = foreignSyntaxHint(lines[error.line - 1] ?? '');
  return hint === undefined ? undefined : {...inCompilersWords(error), hint};
}

/** The compiler misses a comma only when it reads the next item, which may be on the next line. */
function findMissingComma({error, outline: {codeLines}}: BrokenSource): Slip | undefined {
  if (!error.message.startsWith('\',\' expected')) return undefined;
  if (codeLines.get(error.line)?.first.column !== error.column) return undefined;
  const previous = [...codeLines.values()].findLast(({line}) => line < error.line);
  return previous && {
    line: previous.line, column: previous.endColumn,
    finding: 'a comma is probably missing at the end of this line',
    hint: `TypeScript expected one before line ${error.line}. Items of a list, fields of an ` +
      'object and arguments have commas between them.',
  };
}
