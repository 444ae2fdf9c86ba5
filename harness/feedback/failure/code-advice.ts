/**
 * Looks at the text of the code that failed, for a type error, a misused "in" or array[-1].
 *
 * The failing code is the statements on the failure's stack, and the suspected functions.
 * Promises: it runs nothing, and changes neither a verdict nor the suspects.
 * Read next: report/last-screen.ts; extras/site/engine/problem-cards.ts.
 */
import type {FixFirst} from '../../scenario/diagnosis';
import {isOftenHarmless, withoutStringsAndComments} from '../../scenario/errors/type-error-hint';
import {isTypeScriptSource} from '../../system/source-names';
import type {FailureParts} from '../../world/lab-failure';
import {findQuote, isSamePlace} from './code-quote';
import type {CodeReader, QuotedPlace} from './code-quote';
import type {TypeErrorLine} from '../report/report-ending';

/** The last word of the collection is its name, or the method that returns it. */
const USE_OF_IN = /([\w.]+) in ((?:[\w#]+[?!]?\.)*#?(\w+))(\(|(?![\w.[]))/;
const KEY_LOOP = /\bfor *\((?:\w+ )?\w+ in /;
const NEGATIVE_POSITION = /(?:(\w+)|[)\]])(?:!|\?\.)?\[ *(-\w+) *\]/;
const NOT_INDEXABLE = /^TS705[23]:/;
const GIVEN_LIST = /^(?:servers|entries|votesGranted)$/;
const LISTING_METHODS = 'filter|map|slice|keys|values|entries|entriesFrom';

export interface CodeAdvice {
  readonly typeError?: TypeErrorLine | undefined;
  /** This replaces the failure's own hint. An empty text removes it. */
  readonly hint?: string | undefined;
}

interface CodeLine extends QuotedPlace {
  readonly code: string;
}

interface FailedCode {
  readonly parts: FailureParts;
  readonly fixFirst?: FixFirst | undefined;
  readonly typeErrors: readonly TypeErrorLine[];
}

export function adviseOnCode(
  {parts, fixFirst, typeErrors}: FailedCode, read: CodeReader,
): CodeAdvice {
  if (parts.kind === 'kit') return {};
  const {stack = [], places = []} = parts;
  let suspects = fixFirst === undefined ? places : [];
  if (fixFirst?.kind === 'function') suspects = [fixFirst.place, ...fixFirst.otherPlaces ?? []];
  const lines = [...stack, ...suspects].flatMap(place => readStatement(place, read));

  const errors = lines.flatMap(line => typeErrors.filter(error => isSamePlace(error, line)))
    .sort((a, b) => Number(isOftenHarmless(a.text)) - Number(isOftenHarmless(b.text)));
  const [hint] = lines.flatMap(line =>
    describeMisusedIn(line, read) ?? describeNegativePosition(line, read, errors) ?? []);
  if (errors.length === 0) return {hint};
  const stoppedAt = findQuote(stack, read);
  const errorThere = errors.find(error => isSamePlace(error, stoppedAt));
  if (hint !== undefined) return {typeError: errorThere ?? errors[0], hint};
  // A rule's hint is about Raft, and would lead away from a line that is not even well typed.
  return errorThere === undefined ? {typeError: errors[0]} : {typeError: errorThere, hint: ''};
}

/** Reads a statement or a function to its last bracket. A beginner's indentation may be wrong. */
function readStatement(place: string, read: CodeReader): readonly CodeLine[] {
  const start = findQuote([place], read);
  if (start === undefined || !isTypeScriptSource(start.file)) return [];
  const {file} = start;
  const texts = read(file)!;
  const lines: CodeLine[] = [];
  let depth = 0;
  for (let line = start.line; line <= texts.length; line++) {
    const text = texts[line - 1]!;
    const code = /^\s*(\/\*|\*)/.test(text) ? '' : withoutStringsAndComments(text);
    lines.push({file, line, code});
    depth += code.split(/[([{]/).length - code.split(/[)\]}]/).length;
    const goesOn = /=>?\s*$/.test(code) || /^\s*[{.]/.test(texts[line] ?? '');
    if (depth <= 0 && !goesOn) break;
  }
  return lines;
}

/** The type checker accepts "in" on a list of servers, because a position is a string too. */
function describeMisusedIn({file, line, code}: CodeLine, read: CodeReader): string | undefined {
  const [, key, collection, name, bracket] = USE_OF_IN.exec(code) ?? [];
  if (name === undefined) return undefined;
  const source = read(file)!.map(withoutStringsAndComments).join('\n');
  const isList = bracket === '(' ? LISTING_METHODS.split('|').includes(name)
    : isNameOfList(name, source);
  const isMeantAsPosition = [`${collection}[${key}]`, `Number(${key})`, `[+${key}]`]
    .some(use => source.includes(use));
  if (!isList || isMeantAsPosition) return undefined;
  if (KEY_LOOP.test(code)) {
    return `Did you mean "of" in ${file}:${line}? "for … in" gives the positions of an array ` +
      '("0", "1", …), and nothing for a Set or a Map.';
  }
  return `Did you mean includes(…) or has(…) in ${file}:${line}? "in" does not look at the ` +
    'contents of an array, a Set or a Map.';
}

function describeNegativePosition(
  {file, line, code}: CodeLine, read: CodeReader, errors: readonly TypeErrorLine[],
): string | undefined {
  const [, name, position] = NEGATIVE_POSITION.exec(code) ?? [];
  if (position === undefined) return undefined;
  const errorsHere = errors.filter(error => isSamePlace(error, {file, line}));
  if (errorsHere.some(({text}) => NOT_INDEXABLE.test(text))) return undefined;
  const source = read(file)!.map(withoutStringsAndComments).join('\n');
  if (name !== undefined && isNameOfRecord(name, source)) return undefined;
  return `In JavaScript, array[${position}] is undefined. To read from the end in ` +
    `${file}:${line}, write .at(${position}).`;
}

function isNameOfRecord(name: string, source: string): boolean {
  return new RegExp(`\\b${name} *(?:[:=] *\\{|: *Record<|= *Object\\.fromEntries)`).test(source);
}

function isNameOfList(name: string, source: string): boolean {
  const isDeclared = (rest: string): boolean => new RegExp(`\\b${name} *${rest}`).test(source);
  if (isNameOfRecord(name, source)) return false;
  return GIVEN_LIST.test(name) ||
    isDeclared(': *(?:readonly )?(?:\\w+\\[\\]|(?:Array|Set|Map)<)') ||
    isDeclared(`= *(?:\\[|new (?:Set|Map)\\b|[\\w.]+\\.(?:${LISTING_METHODS})\\()`);
}
