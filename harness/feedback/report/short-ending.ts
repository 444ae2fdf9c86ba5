/**
 * Ends a report for a small terminal, if the run has failed without a scenario's problem.
 *
 * The causes are code that does not load, a unit test, an unwritten function, a type error, and an
 * earlier step that has broken.
 * Promises: the usual report stays whole, and a summary of its first failure precedes the sum.
 * Read next: first-problem.ts; short-screen.ts, which shares out the rows.
 */
import {handoutOf} from '../../scenario/outcome';
import {LabFailure} from '../../world/lab-failure';
import type {FailureParts} from '../../world/lab-failure';
import {describeThrown, findFirstProblem} from './first-problem';
import type {FirstProblem} from './first-problem';
import {countRows} from './look';
import {notWrittenYet} from './not-written';
import {projectFrames} from './plain-test';
import {labelledLines, retryLines} from './problem-lines';
import type {Ending} from './report-ending';
import {paintQuote, quoteBrokenFile} from '../failure/report-quotes';
import {clipLines} from './screen-sections';
import type {Forms, Lines, ScreenRoom, SizedLook} from './screen-sections';
import {
  claimForms, factForms, fillShortScreen, retryForms, sentenceForms, textWidthIn, titleForms,
} from './short-screen';
import type {ShortLook} from './short-screen';

interface Summary extends Pick<FailureParts, 'claim' | 'facts' | 'why'> {
  readonly hint?: string | undefined;
  readonly title?: string;
  /** The words that follow "Next:". */
  readonly task: string;
  readonly place?: string | undefined;
  readonly quote?: Lines;
}

/** @param writeUsual writes the ending that a taller terminal gets. */
export function shortEndingLines(
  ending: Ending, room: ScreenRoom, writeUsual: (ending: Ending) => string[],
): string[] {
  const {end, options} = ending;
  const first = findFirstProblem({...ending, ...end, subject: options.testedSubject});
  const lines = writeUsual(ending);
  if (first?.kind === 'scenario') return lines;
  const look = {...options, width: textWidthIn(room)};
  // VS Code may cover the top row, so only a title goes there.
  const belowTop = {...room, rowsMax: room.rowsMax - 1};
  const notice = ending.notice?.filter(line => line !== '') ?? [];
  if (first === undefined) return lines.toSpliced(-1, 0, ...repeatNotice(notice, belowTop, look));

  const summary = summarize(first, look);
  const {title, claim, task, place, quote = [], hint, why} = summary;
  const retry = retryLines(task, look);
  const fits = countRows([...lines.slice(0, -1), ...retry], room.columns) <= belowTop.rowsMax;
  // The usual ending only says what to write, and the failure is further up.
  const isUnwritten = first.kind === 'unwritten';
  if (fits && !isUnwritten && notice.length === 0) return lines.toSpliced(-1, 0, ...retry);

  const labelledForms = (label: string, text?: string): Forms =>
    (text === undefined ? [] : sentenceForms(labelledLines(label, text, look), look));
  const code = place === undefined ? [] : clipLines(labelledLines('Code:', place, look), 1, look);
  const usualNext = isUnwritten && end.nextLines?.length ? end.nextLines : retry;
  const shown = fillShortScreen({
    heading: title === undefined ? [] : titleForms(title, look),
    claim: claimForms([claim], look),
    facts: factForms(summary, look),
    why: labelledForms('Why:', why?.text),
    advice: labelledForms('Hint:', hint),
    suspects: [code, [...code, ...quote]],
    loss: [notice.filter(isHeadline)],
    next: [...retryForms(retry, look), usualNext],
  }, lines.at(-1), look, title === undefined ? belowTop : room);
  const hasTakenNext = shown.get('next') === end.nextLines;
  const above = hasTakenNext ? writeUsual({...ending, end: {...end, nextLines: []}}) : lines;
  return [...above.slice(0, -1), '', ...shown.values()].flat();
}

/** A notice has a headline, the failure's claim, and a command on its last line. */
function repeatNotice(notice: Lines, room: ScreenRoom, look: SizedLook): Lines {
  if (countRows(notice, room.columns) <= room.rowsMax) return notice.length ? ['', ...notice] : [];
  const details = notice.slice(0, -1).filter(line => !isHeadline(line));
  return ['', ...notice.filter(isHeadline), ...clipLines(details, 1, look), notice.at(-1)!];
}

function isHeadline(line: string): boolean {
  return !line.startsWith(' ');
}

function summarize(first: Exclude<FirstProblem, {kind: 'scenario'}>, look: ShortLook): Summary {
  if (first.kind === 'load error') {
    const {file, line} = first.error.brokenFile;
    const quote = look.readCode && quoteBrokenFile(first.error.brokenFile, look.readCode);
    return {
      ...first.error,
      task: 'fix the code that does not load',
      place: line === undefined ? file : `${file}:${line}`,
      quote: paintQuote(quote, {...look, hasShortQuotes: true}, {width: look.width}),
    };
  }
  if (first.kind === 'unit test') {
    const {error, title} = first.test;
    const [frame] = error instanceof Error ? projectFrames(error.stack ?? '', look) : [];
    return {
      ...error instanceof LabFailure && error.parts,
      title,
      claim: describeThrown(error).replace(/\s+/g, ' '),
      place: frame?.replace(/^ at /, ''),
      task: 'make this test pass',
    };
  }
  if (first.kind === 'type error') {
    const {file, line, column, text, hint} = first.error;
    return {claim: text, hint, place: `${file}:${line}:${column}`, task: 'fix this type error'};
  }
  const {result} = first;
  const todo = result.shown.notWritten!;
  const task = todo.lab === result.lab ? `write it (see ${handoutOf(result)})` : 'write it';
  return {claim: notWrittenYet(todo), task};
}
