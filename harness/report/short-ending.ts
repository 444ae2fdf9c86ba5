/**
 * Ends a report for a small terminal, if the run has failed without a scenario's problem.
 *
 * The causes are code that does not load, a unit test, an unwritten function, a type error, and an
 * earlier step that has broken.
 * Promises: the usual report stays whole, and a summary of its first failure precedes the sum.
 * Read next: short-screen.ts, the same for a scenario's problem.
 */
import {handoutOf} from '../scenario/outcome';
import {LabFailure} from '../world/lab-failure';
import type {Fact} from '../world/lab-failure';
import {wrap} from '../world/text-layout';
import {findLoadErrors} from './load-report';
import {countRows, tidy} from './look';
import {notWrittenYet} from './not-written';
import {projectFrames} from './plain-test';
import type {Ending} from './report-ending';
import {paintQuote, quoteBrokenFile} from './report-quotes';
import {clipLines, growSections, indentForms} from './screen-sections';
import type {Lines, ScreenRoom, SizedLook} from './screen-sections';
import {
  claimForms, findComparedValues, labelLines, shortRetryLines, textWidthIn,
} from './short-screen';

const READING_ORDER = ['claim', 'facts', 'place', 'quote', 'hint', 'broken', 'next'] as const;
const GROWTH_ORDER = [
  'claim', 'broken', 'hint', 'quote', 'claim', 'facts', 'claim', 'hint', 'next', 'next',
] as const;

interface Summary {
  readonly claim: string;
  /** The words that follow "Next:". */
  readonly task: string;
  readonly facts?: readonly Fact[];
  readonly place?: string | undefined;
  readonly quote?: Lines;
  readonly hint?: string | undefined;
  /** True if the usual ending only says what to write, and the failure is further up. */
  readonly isUnwritten?: boolean;
}

/** @param writeUsual writes the ending that a taller terminal gets. */
export function shortEndingLines(
  ending: Ending, room: ScreenRoom, writeUsual: (ending: Ending) => string[],
): string[] {
  const look = {...ending.options, width: textWidthIn(room)};
  const summary = summarizeLoadError(ending, look) ?? summarizeUnitTest(ending, look) ??
    summarizeUnwritten(ending) ?? summarizeTypeError(ending);
  const lines = writeUsual(ending);
  const notice = ending.notice?.filter(line => line !== '') ?? [];
  if (summary === undefined) return lines.toSpliced(-1, 0, ...repeatNotice(notice, room, look));
  const {claim, task, facts = [], place, quote = [], hint, isUnwritten = false} = summary;
  const retry = shortRetryLines(task, look);
  const fits = countRows([...lines.slice(0, -1), ...retry], room.columns) <= room.rowsMax;
  if (fits && !isUnwritten && notice.length === 0) return lines.toSpliced(-1, 0, ...retry);

  const {end} = ending;
  const usualNext = isUnwritten && end.nextLines?.length ? end.nextLines : retry;
  const hintLines = (linesMax: number): Lines =>
    (hint === undefined ? [] : labelLines('Hint:', hint, look, linesMax));
  const factLines = (shown: typeof facts, linesMax: number): Lines =>
    shown.flatMap(({who, what}) =>
      clipLines(wrap(tidy(`${who.padEnd(8)} ${what}`, look), look.width), linesMax, look));
  const values = findComparedValues(facts);
  const firstFacts = values.length > 0 ? values : facts.slice(0, 1);
  const shown = growSections({
    claim: indentForms(claimForms([claim], look)),
    facts: indentForms([factLines(firstFacts, 1), factLines(facts, 2)]),
    place: [place === undefined ? [] : labelLines('Code:', place, look, 1)],
    quote: [[], quote],
    hint: [[], hintLines(2), hintLines(Infinity)],
    broken: [[], notice.filter(isHeadline)],
    next: [shortRetryLines(task, look, 1), retry, usualNext],
  }, {...room, readingOrder: READING_ORDER, growthOrder: GROWTH_ORDER});
  const hasTakenNext = shown.get('next') === end.nextLines;
  const above = hasTakenNext ? writeUsual({...ending, end: {...end, nextLines: []}}) : lines;
  return above.toSpliced(-1, 0, '', ...[...shown.values()].flat());
}

/** A notice has a headline, the failure's claim, and a command on its last line. */
function repeatNotice(notice: Lines, room: ScreenRoom, look: SizedLook): Lines {
  if (notice.length === 0) return [];
  const details = notice.slice(0, -1).filter(line => !isHeadline(line));
  const firstDetail = clipLines(details, 1, look);
  const shown = growSections({
    headline: [notice.filter(isHeadline)],
    details: [firstDetail, details],
    command: [notice.slice(-1)],
  }, {...room, readingOrder: ['headline', 'details', 'command'], growthOrder: ['details']});
  return ['', ...[...shown.values()].flat()];
}

function isHeadline(line: string): boolean {
  return !line.startsWith(' ');
}

function summarizeLoadError({results, end, options}: Ending, look: SizedLook): Summary | undefined {
  const [error] = findLoadErrors(results, end.typeErrors, options.testedSubject);
  if (error === undefined) return undefined;
  const {claim, hint, brokenFile} = error;
  const {file, line} = brokenFile;
  const quote = options.readCode && quoteBrokenFile(brokenFile, options.readCode);
  return {
    claim, hint,
    task: 'fix the code that does not load',
    place: line === undefined ? file : `${file}:${line}`,
    quote: paintQuote(quote, {...look, hasShortQuotes: true}, {indent: 2, width: look.width}),
  };
}

function summarizeUnitTest({plainTests}: Ending, look: SizedLook): Summary | undefined {
  const test = plainTests.find(({state}) => state === 'failed');
  if (test === undefined) return undefined;
  const {error, title} = test;
  const task = 'make this test pass';
  const name = {who: 'Test', what: title};
  if (!(error instanceof Error)) return {claim: `thrown: ${String(error)}`, facts: [name], task};
  const [frame] = projectFrames(error.stack ?? '', look);
  const place = frame?.replace(/^ at /, '');
  if (error instanceof LabFailure) {
    const {claim, facts = [], hint} = error.parts;
    return {claim, facts, hint, place, task};
  }
  const message = (error.message || error.name).replace(/\s+/g, ' ');
  return {claim: message, facts: [name], place, task};
}

function summarizeUnwritten({results}: Ending): Summary | undefined {
  const waiting = results.filter(({shown}) => shown.notWritten !== undefined);
  const [first] = waiting.toSorted((a, b) => a.shown.notWritten!.lab - b.shown.notWritten!.lab);
  if (first === undefined) return undefined;
  const todo = first.shown.notWritten!;
  const task = todo.lab === first.lab ? `write it (see ${handoutOf(first)})` : 'write it';
  return {claim: notWrittenYet(todo), task, isUnwritten: true};
}

function summarizeTypeError({end: {typeErrors = []}}: Ending): Summary | undefined {
  const [error] = typeErrors;
  if (error === undefined) return undefined;
  const {file, line, column, text, hint} = error;
  return {claim: text, hint, place: `${file}:${line}:${column}`, task: 'fix this type error'};
}
