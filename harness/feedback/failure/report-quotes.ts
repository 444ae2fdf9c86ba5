/**
 * Chooses the lines of code that a report quotes.
 *
 * Promises: no line is chosen twice. A failure has the first choice, then "Fix first", and then
 * the type errors.
 * Read next: code-quote.ts; report/report-ending.ts, which fits them to the screen.
 */
import type {FixFirst} from '../../scenario/diagnosis';
import type {ScenarioResult} from '../../scenario/outcome';
import {isTypeScriptSource} from '../../system/source-names';
import type {BrokenFile, FailureParts} from '../../world/lab-failure';
import {findQuote, isSamePlace, quoteLines, quotePlace} from './code-quote';
import type {CodeQuote, CodeReader, QuotedPlace} from './code-quote';
import {hasDelay} from './deciding-delay';
import type {LabReportOptions} from '../report/lab-report';
import {paintFor} from '../report/look';
import type {Look} from '../report/look';
import type {ExplainedProblems} from '../report/problem-lines';

const WIDTH = 100;
/** Errors after the first few are often their consequences. */
const TYPE_ERRORS_QUOTED_MAX = 5;

export interface QuoteLook extends Look {
  /** True if there is room only for the marked line of a quote. */
  readonly hasShortQuotes?: boolean | undefined;
}

export interface QuotingLook extends QuoteLook {
  readonly quotes?: ReportQuotes | undefined;
}

export interface ReportQuotes {
  readonly ofFailures: ReadonlyMap<ScenarioResult, CodeQuote>;
  readonly ofFixFirst?: CodeQuote | undefined;
  readonly ofTypeErrors: ReadonlyMap<QuotedPlace, CodeQuote>;
}

interface NamedLines {
  /** These failures are told in full. */
  readonly failures: readonly ScenarioResult[];
  readonly fixFirst?: FixFirst | undefined;
  readonly typeErrors: readonly QuotedPlace[];
}

/** Lists the ways to quote in a report, from the most generous to the shortest. */
export function quotingLooks(
  named: ExplainedProblems & Pick<NamedLines, 'typeErrors'>, options: LabReportOptions,
): readonly QuotingLook[] {
  const {plain, colour, brief = false, readCode = () => undefined} = options;
  const told = named.problems.map(({failures}) => failures[0]);
  const isFitted = brief && told.length > 0;
  const failures = told.slice(0, isFitted ? 1 : undefined);
  const {short} = named;
  if (isFitted && short !== undefined && hasDelay(short.result)) failures.push(short.result);
  const typeErrors = named.typeErrors.slice(0, isFitted ? 1 : undefined);
  const quotes = chooseQuotes({failures, typeErrors, fixFirst: named.fixFirst}, readCode);
  const ofFailureOnly = {ofFailures: quotes.ofFailures, ofTypeErrors: new Map()};
  return [
    {plain, colour, quotes},
    {plain, colour, quotes, hasShortQuotes: true},
    {plain, colour, quotes: ofFailureOnly, hasShortQuotes: true},
    {plain, colour},
  ];
}

export function chooseQuotes(named: NamedLines, read: CodeReader): ReportQuotes {
  const chosen: CodeQuote[] = [];
  const quoteEach = <Item>(
    items: readonly Item[], quoteOf: (item: Item) => CodeQuote | undefined,
  ): Map<Item, CodeQuote> => {
    const quotesByItem = new Map<Item, CodeQuote>();
    for (const item of items) {
      const quote = quoteOf(item);
      if (quote === undefined || chosen.some(other => isSamePlace(quote, other))) continue;
      chosen.push(quote);
      quotesByItem.set(item, quote);
    }
    return quotesByItem;
  };
  const ofFailures =
    quoteEach(named.failures, ({shown}) => quoteFailure(shown.failure!.parts, read));
  const [ofFixFirst] =
    quoteEach([named.fixFirst], found => quoteFixFirst(found, read, chosen[0])).values();
  const typeErrors = named.typeErrors.slice(0, TYPE_ERRORS_QUOTED_MAX);
  const ofTypeErrors = quoteEach(typeErrors, error => quotePlace(error, read));
  return {ofFailures, ofFixFirst, ofTypeErrors};
}

export function quoteBrokenFile(
  {file, line, column}: BrokenFile, read: CodeReader,
): CodeQuote | undefined {
  return line === undefined ? undefined : quotePlace({file, line, column}, read);
}

/** Some failures have no stack, so only the claim names their line. */
export function quoteFailure(
  {kind, claim, brokenFile, stack = []}: FailureParts, read: CodeReader,
): CodeQuote | undefined {
  if (brokenFile !== undefined) return quoteBrokenFile(brokenFile, read);
  const quote = kind === 'kit' ? undefined : findQuote([...stack, claim], read);
  if (quote === undefined || isTypeScriptSource(quote.file)) return quote;
  // A program gets no search for the function to fix, so its callers show their code.
  const ofFrames = stack.flatMap(frame => findQuote([frame], read) ?? []);
  return {...quote, callers: ofFrames.filter(caller => !isSamePlace(caller, quote))};
}

/** The head of a function adds nothing to the line in which the code has stopped. */
export function quoteFixFirst(
  found: FixFirst | undefined, read: CodeReader, ofFailure?: CodeQuote,
): CodeQuote | undefined {
  if (found?.kind !== 'function') return undefined;
  if (found.isUnsure === true && found.line === undefined) return undefined;
  const head = findQuote([found.place], read);
  if (head === undefined) return undefined;
  if (found.line !== undefined) return quotePlace({file: head.file, line: found.line}, read);
  return head.file === ofFailure?.file ? undefined : head;
}

/** Writes a quote for a terminal. No quote gives no lines. */
export function paintQuote(
  quote: CodeQuote | undefined, look: QuoteLook, {indent = 2, width = WIDTH} = {},
): string[] {
  if (quote === undefined) return [];
  const paint = paintFor(look);
  const layout = {width: width - indent, plain: look.plain, isShort: look.hasShortQuotes};
  return quoteLines(quote, layout)
    .map(row => ' '.repeat(indent) + (row.startsWith('>') ? paint.bold(row) : row));
}
