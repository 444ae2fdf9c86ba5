/**
 * Lays out a failing step for a terminal, so that its last rows are enough to start on the fix.
 *
 * Each section begins in its shortest form, and grows in order of importance while there is room.
 * Promises: a section that does not fit is printed above the screen, except for older steps.
 * Read next: short-screen.ts, for a small terminal; report-ending.ts, which adds the rest.
 */
import {handoutOf} from '../../scenario/outcome';
import type {ScenarioResult} from '../../scenario/outcome';
import {ERROR_OF_TEST} from '../../scenario/errors/test-error';
import {counted, wrap} from '../../world/text-layout';
import {isSamePlace, quotePlace} from '../failure/code-quote';
import {keepsDelay} from '../failure/deciding-delay';
import {paintFor, tidy} from './look';
import {
  labelledLines, lossAboveLines, nextStepLines, otherProblemLines, ownLossLines, problemHeading,
  repairedLines, retryLines, suspectLines, withoutRepaired,
} from './problem-lines';
import type {ExplainedProblems, ProblemOptions} from './problem-lines';
import {FailureWriter, withQuote} from '../failure/render-failure';
import type {FailureOptions} from '../failure/render-failure';
import {paintQuote} from '../failure/report-quotes';
import {growSections, indent, indentForms} from './screen-sections';
import type {Forms, Lines, ScreenRoom} from './screen-sections';
import {fillShortScreen, retryForms, shortSections, textWidthIn} from './short-screen';

const WIDTH = 100;
const OTHER_PROBLEM_LINES = 10;
const COMPARED = /^ {2}(?:Call|[Ee]xpected|Got)\b/;

const READING_ORDER = [
  'heading', 'claim', 'facts', 'why', 'snippet', 'steps', 'stack', 'cause', 'types', 'advice',
  'picture', 'gap', 'loss', 'suspects', 'next',
] as const;
export type SectionName = (typeof READING_ORDER)[number];
export type Sections = Readonly<Record<SectionName, Forms>>;

/** Each mention lets a section take its next form. */
const GROWTH_ORDER: readonly SectionName[] = [
  'claim', 'advice', 'facts', 'stack', 'cause', 'types', 'heading', 'facts', 'steps', 'snippet',
  'suspects', 'gap', 'why', 'steps', 'steps', 'picture', 'stack',
];

interface ScreenLayout {
  readonly rowsMax: number;
  readonly typeErrorsAbove: number;
  /** The count of tests, which ends a finished report. */
  readonly sum?: string;
  /** A small terminal has only this room, which replaces `rowsMax`. */
  readonly shortRoom?: ScreenRoom | undefined;
}

export interface LastScreen {
  readonly above: Lines;
  readonly screen: Lines;
}

export function layOutLastScreen(
  explained: ExplainedProblems, options: ProblemOptions, layout: ScreenLayout,
): LastScreen {
  const {typeErrorsAbove, rowsMax, sum, shortRoom} = layout;
  const told = chooseToldRun(explained, options);
  const {result} = told;
  const shortLook = shortRoom && {...told.look, width: textWidthIn(shortRoom)};
  const look = shortLook ?? told.look;
  const writer = new FailureWriter(result, result.shown.failure!, look);
  const titleText = tidy(`${result.section}  ${result.title}:`, options);
  const title = indent(wrap(titleText, look.width ?? WIDTH - 2));
  const typeNote = `Your code has ${counted(typeErrorsAbove, 'type error')} (see above).`;
  const replay = writer.command('Replay', writer.replayCommand());
  const usual: Sections = {
    heading: [[], [problemHeading(explained.problems[0]!, 1, options).at(-1)!, ...title]],
    ...failureSections(writer, look),
    types: indentForms([[], typeErrorsAbove === 0 ? [] : writer.label('Note', typeNote)]),
    advice: indentForms(adviceForms(writer, look)),
    picture: indentForms([[], writer.picture()]),
    gap: [[], ['']],
    loss: [lossAboveLines(explained, look)],
    suspects: suspectForms(explained, options) ?? indentForms([writer.places(1), writer.places(3)]),
    next: explained.isSearching === true ? [indent(replay)] : nextForms(explained, look),
  };
  const sections = shortLook ? shortSections(usual, {explained, result, writer}, shortLook) : usual;
  const shown = shortLook ? fillShortScreen(sections, sum, shortLook, shortRoom)
    : growWithLoss(usual, rowsMax, ownLossLines(explained, look));
  const dispensable: SectionName[] = ['gap', 'loss'];
  if (look.story === undefined && shortRoom === undefined) dispensable.push('steps');
  const leftOut = listLeftOutLines(sections, shown, dispensable);
  const more = writer.command('More', options.verboseCommand ?? '');
  const others = withoutRepaired(explained);
  return {
    above: [
      ...otherProblemLines({...others, repairedCount: 0}, OTHER_PROBLEM_LINES, options),
      '', paintFor(options).bold('Details of the problem below:'),
      ...indent(repairedLines(others.repairedCount)), ...leftOut,
      ...indent([...writer.cluster(5), ...writer.prints(4), ...replay, ...more]),
    ],
    screen: [...shown.values(), shortLook ? [] : sum ?? []].flat(),
  };
}

/** Gives the whole form of each section that the screen has shortened, except dispensable ones. */
function listLeftOutLines(
  sections: Sections, shown: ReadonlyMap<string, Lines>, dispensable: readonly SectionName[],
): Lines {
  return READING_ORDER.flatMap(name => {
    const whole = sections[name].at(-1)!;
    return dispensable.includes(name) || whole.join() === shown.get(name)!.join() ? [] : whole;
  });
}

/**
 * The heading says that a problem can lose data. Without the heading, `lossLines` says so. If that
 * line would cost the picture its row, only its mark stands before the claim.
 */
function growWithLoss(
  sections: Sections, rowsMax: number, lossLines: Lines,
): ReadonlyMap<SectionName, Lines> {
  const plan = {readingOrder: READING_ORDER, growthOrder: GROWTH_ORDER, rowsMax, columns: WIDTH};
  const usual = growSections(sections, plan);
  if (lossLines.length === 0 || usual.get('heading')!.length > 0) return usual;
  const withLine = growSections({...sections, heading: [lossLines]}, plan);
  if (withLine.get('picture')!.length >= usual.get('picture')!.length) return withLine;
  const claim = usual.get('claim')!;
  return new Map(usual).set('claim', claim.with(0, claim[0]!.replace(/^ /, '!')));
}

function chooseToldRun(
  {problems, short, advice}: ExplainedProblems, options: ProblemOptions,
): {readonly result: ScenarioResult; readonly look: FailureOptions & ProblemOptions} {
  const [first] = problems[0]!.failures;
  const isShort = short !== undefined && keepsDelay(short.result, first);
  const result = isShort ? short.result : first;
  const quotes = options.quotes?.ofFailures;
  const look = {
    ...options, advice,
    linesAtMost: Infinity,
    quote: quotes?.get(result) ?? quotes?.get(first),
    tracePath: options.tracePathOf?.(result) ?? undefined,
    ...isShort && short.options,
  };
  return {result, look};
}

function failureSections(
  writer: FailureWriter, look: FailureOptions,
): Pick<Sections, 'claim' | 'facts' | 'why' | 'snippet' | 'steps' | 'stack' | 'cause'> {
  const claim = writer.claim(Infinity);
  const steps: Lines[] = [3, 5, 8].map(count => writer.lastSteps(count));
  if (look.story !== undefined) steps.push(look.story);
  const innermost = withQuote(writer.frames(1), look.quote, {...look, hasShortQuotes: true});
  return {
    claim: indentForms([shorten(claim, 3), claim]),
    facts: indentForms(factForms(writer)),
    why: indentForms([[], writer.why(Infinity)]),
    snippet: indentForms([[], writer.code(14)]),
    steps: indentForms(steps),
    stack: indentForms([[], innermost, withQuote(writer.frames(2), look.quote, look)]),
    cause: indentForms([[], writer.causes()]),
  };
}

/** The call and both values always stay. The state and the earlier calls may move up. */
function factForms(writer: FailureWriter): Forms {
  const whole = writer.factLines(10);
  // The later lines of a fact are indented further than its first.
  const facts = whole.join('\n').split(/\n(?= {2}\S)/);
  const isDirect = facts.some(fact => fact.startsWith('  Call '));
  if (!isDirect) return [shorten(whole, 3), shorten(whole, 6), whole];
  const compared = facts.filter(fact => COMPARED.test(fact)).map(fact => fact.split('\n'));
  return [compared.flatMap(lines => shorten(lines, 2)), compared.flat(), whole];
}

function adviceForms(writer: FailureWriter, look: FailureOptions & ProblemOptions): Forms {
  const error = look.advice?.typeError;
  if (error === undefined) return [shorten(writer.hint(), 3), writer.hint()];
  const {file, line, column, text, hint} = error;
  const lines = writer.label('Types', `${file}:${line}:${column}  ${text}`);
  const isQuoted = isSamePlace(error, look.quote) || isSamePlace(error, look.quotes?.ofFixFirst);
  const quote = isQuoted ? undefined : look.readCode && quotePlace(error, look.readCode);
  const code = paintQuote(quote, {...look, hasShortQuotes: true},
    {indent: 8, width: look.width ?? WIDTH - 2});
  const help = [...writer.label('', hint ?? ''), ...writer.label('Hint', look.advice?.hint ?? '')];
  return [[...shorten(lines, 2), ...help], [...lines, ...code, ...help]];
}

function suspectForms(
  {fixFirst, isSearching}: ExplainedProblems, options: ProblemOptions,
): Forms | undefined {
  if (isSearching === true) return [[]];
  if (fixFirst === undefined) return undefined;
  if (fixFirst.kind === 'earlier lab') return [[]];
  const look = {...options, hasShortQuotes: true};
  const whole = suspectLines(fixFirst, look);
  const otherCount = fixFirst.otherPlaces?.length ?? 0;
  if (otherCount === 0) return [whole];
  const place = `${fixFirst.place}, and ${counted(otherCount, 'other')} listed above`;
  return [suspectLines({...fixFirst, place, otherPlaces: []}, look), whole];
}

function nextForms(explained: ExplainedProblems, look: FailureOptions & ProblemOptions): Forms {
  const [told] = explained.problems[0]!.failures;
  if (explained.fixFirst?.kind === 'earlier lab') return [nextStepLines(explained, look)];
  if (told.shown.failure!.parts.rule === ERROR_OF_TEST) {
    return [labelledLines('Next:', 'ask the test\'s author to fix it.', look)];
  }
  const lines = retryLines(`fix this problem (see ${handoutOf(told)})`, look);
  return look.width === undefined ? [lines] : retryForms(lines, look);
}

function shorten(lines: Lines, linesMax: number): Lines {
  if (lines.length <= linesMax) return lines;
  return [...lines.slice(0, linesMax - 1), '  (the rest is above)'];
}
