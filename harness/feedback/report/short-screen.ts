/**
 * Lays out a last screen for a terminal below 24 rows or 100 columns, as in VS Code.
 *
 * Promises: the test's title, the claim, up to four suspects and the warning about lost data always
 * stay. Spare rows go to sentences before data.
 * Read next: last-screen.ts, which prints the whole form of a shortened section above the screen.
 */
import type {ScenarioResult} from '../../scenario/outcome';
import type {Fact, FailureParts} from '../../world/lab-failure';
import {wrap} from '../../world/text-layout';
import {layOutFacts} from '../failure/fact-layout';
import type {SectionName, Sections} from './last-screen';
import {countRows, paintFor, tidy} from './look';
import {commandLine, labelSuspects, labelledLines, listRemarks, losesData} from './problem-lines';
import type {ExplainedProblems, ProblemOptions} from './problem-lines';
import {claimSentences} from '../failure/render-failure';
import type {FailureWriter} from '../failure/render-failure';
import {paintQuote} from '../failure/report-quotes';
import {MARGIN, clipLines, growSections, indent} from './screen-sections';
import type {Forms, Lines, ScreenRoom, SizedLook} from './screen-sections';

const WIDTH_MIN = 30;
/** Longer lines are hard to read, even if the terminal has room for them. */
const WIDTH_MAX = 130;
/** Few readers go beyond this many suspects. */
const SUSPECTS_MAX = 4;
const EXPECTED = /^[Ee]xpected\b/;
/** A sentence grows row by row, so that no data takes a row that it needs. */
const SENTENCE_ROWS = [1, 2, 3, 4, 5, Infinity];

const READING_ORDER: readonly SectionName[] = [
  'heading', 'claim', 'facts', 'why', 'snippet', 'steps', 'stack', 'cause', 'types', 'advice',
  'picture', 'gap', 'suspects', 'loss', 'next',
];
const GROWTH_ORDER: readonly SectionName[] = [
  'claim', 'claim', 'suspects', ...inFull('advice'), 'claim', 'facts', ...inFull('cause'),
  'picture', ...inFull('why'), 'stack', 'heading', 'types', 'facts', 'facts', 'steps', 'next',
  'picture', 'suspects', 'snippet', 'steps', 'why', 'suspects', 'steps', 'steps', 'next', 'stack',
  'gap',
];

export type ShortLook = ProblemOptions & SizedLook;

interface ToldProblem {
  readonly explained: ExplainedProblems;
  readonly result: ScenarioResult;
  readonly writer: FailureWriter;
}

function inFull(name: SectionName): readonly SectionName[] {
  return SENTENCE_ROWS.map(() => name);
}

export function textWidthIn({columns}: ScreenRoom): number {
  return Math.max(WIDTH_MIN, Math.min(columns, WIDTH_MAX) - MARGIN);
}

export function shortSections(usual: Sections, told: ToldProblem, look: ShortLook): Sections {
  const {explained: {problems}, result, writer} = told;
  const {parts} = result.shown.failure!;
  const why = indent(writer.label('Why', parts.why?.text ?? ''));
  // The count of steps would make the link wrap.
  const link = indent(writer.picture().map(line => line.replace(/ \(\d+ steps?\)$/, '')));
  const which = losesData(problems[0]!) ? 'This bug' : 'A bug here';
  return {
    ...usual,
    heading: [...titleForms(result.title, look), usual.heading.at(-1)!],
    claim: claimForms(claimSentences(parts), look),
    facts: [...factForms(parts, look), usual.facts.at(-1)!],
    why: [...sentenceForms(why, look), usual.why.at(-1)!],
    steps: [[], ...usual.steps],
    cause: sentenceForms(usual.cause.at(-1)!, look),
    advice: sentenceForms(usual.advice.at(-1)!, look),
    picture: [[], parts.isDirect === true ? [] : link, link],
    suspects: suspectForms(told, look),
    loss: [problems.some(losesData) ? [`${which} can lose data.`] : []],
  };
}

/** Scripts read the last line of a run that has ended, so only a watch adds words to its sum. */
export function fillShortScreen(
  sections: Partial<Sections>, sum: string | undefined, look: ShortLook, room: ScreenRoom,
): ReadonlyMap<SectionName | 'sum', Lines> {
  const note = [...sections.loss?.[0] ?? [], 'Scroll up for the rest.'].join(' ');
  const joined = `${sum}. ${note}`;
  const isJoined = look.screen?.command === undefined && countRows([joined], room.columns) === 1;
  const loss = sum === undefined || isJoined ? [] : wrap(note, room.columns);
  const plan = {...room, readingOrder: READING_ORDER, growthOrder: GROWTH_ORDER};
  const shown = growSections({...sections, loss: [loss]}, plan);
  return sum === undefined ? shown : new Map([...shown, ['sum', [isJoined ? joined : sum]]]);
}

export function sentenceForms(lines: Lines, look: SizedLook): Forms {
  return [[], ...SENTENCE_ROWS.map(linesMax => clipLines(lines, linesMax, look))];
}

export function titleForms(title: string, look: SizedLook): Forms {
  const lines = indent(wrap(tidy(`Test: ${title}`, look), look.width));
  return [clipLines(lines, 1, look), lines];
}

export function claimForms(sentences: Lines, look: SizedLook): Forms {
  const paint = paintFor(look);
  const lines = indent(sentences.flatMap(text => wrap(tidy(text, look), look.width)));
  return [1, 2, 3, Infinity].map(linesMax =>
    clipLines(lines, linesMax, look).map(line => paint.bold(paint.red(line))));
}

/** A direct test names the actual value "Got". Other tests put it before the expected one. */
function findComparedValues(facts: readonly Fact[]): readonly Fact[] {
  const position = facts.findIndex(({who}) => EXPECTED.test(who));
  if (position === -1) return [];
  const first = facts[position + 1]?.who === 'Got' ? position : position - 1;
  return facts.slice(Math.max(0, first), first + 2);
}

/** The two values come first, then the call, and then the state. No fact repeats the claim. */
export function factForms(
  {claim, facts = []}: Pick<FailureParts, 'claim' | 'facts'>, look: SizedLook,
): Forms {
  const claimWords = claim.split(/\W+/);
  const isInClaim = ({what}: Fact): boolean =>
    what.match(/\w+/g)?.every(word => claimWords.includes(word)) ?? claim.includes(what);
  const values = findComparedValues(facts);
  const calls = facts.filter(({who}) => who === 'Call');
  const repeated = [values, calls].filter(group => group.every(isInClaim)).flat();
  return [[], values, [...values, ...calls], facts].map(chosen => {
    const news = facts.filter(fact => chosen.includes(fact) && !repeated.includes(fact));
    return indent(indent(layOutFacts(news, look, {width: look.width, linesMax: 10})));
  });
}

function suspectForms({explained, result}: ToldProblem, look: ShortLook): Forms {
  const {fixFirst, isSearching} = explained;
  if (isSearching === true || fixFirst?.kind === 'earlier lab') return [[]];
  if (fixFirst === undefined) {
    const {places = [], stack = []} = result.shown.failure!.parts;
    const known = places.length > 0 ? places : stack.slice(0, 1);
    const lines = labelledLines('Code:', known.slice(0, 3).join(', '), look);
    return known.length === 0 ? [[]] : [clipLines(lines, 1, look), lines];
  }
  const {place, line, otherPlaces = []} = fixFirst;
  const list = (others: Lines): Lines =>
    labelledLines(labelSuspects(fixFirst), [place, ...others].join(', '), look);
  const named = otherPlaces.slice(0, SUSPECTS_MAX - 1);
  const first = clipLines(list(named.map(other => other.replace(/ \(.*/, ''))), 1, look);
  const quote = paintQuote(look.quotes?.ofFixFirst, {...look, hasShortQuotes: true},
    {width: look.width});
  const remarks = listRemarks(fixFirst).flatMap(remark => labelledLines('', remark, look));
  const rest = [...remarks, ...quote];
  const proven = line === undefined ? first : [...first, ...quote];
  // No turn reaches the last form, so it is printed above the screen.
  const lists = [named, otherPlaces].map(others => [...list(others), ...rest]);
  return [first, proven, [...first, ...rest], ...lists];
}

/** A run that has ended always shows its command. A watch says that it waits for a save. */
export function retryForms(whole: Lines, look: ProblemOptions): Forms {
  const command = look.screen?.command;
  return [command === undefined ? [] : [commandLine('Next:', command, look)], whole];
}
