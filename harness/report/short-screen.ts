/**
 * The sections of a last screen for a terminal below 24 rows or 100 columns, as in VS Code.
 *
 * Promises: the shortest forms take one row each for the claim, the expected value, the actual
 * value or the deciding step, another problem's loss of data, the first suspect and the next
 * command. Only a command can take more.
 * Read next: last-screen.ts, which prints the whole form of a shortened section above the screen.
 */
import {handoutOf} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {ERROR_OF_TEST} from '../scenario/test-error';
import type {Fact} from '../world/lab-failure';
import {wrap} from '../world/text-layout';
import {isChronicle, layOutFacts} from './fact-layout';
import {fitSteps} from './fitted-steps';
import type {SectionName, Sections} from './last-screen';
import {paintFor, tidy} from './look';
import {LABEL_WIDTH, commandLine} from './problem-lines';
import type {ExplainedProblems, ProblemOptions} from './problem-lines';
import {claimSentences} from './render-failure';
import type {FailureOptions, FailureWriter} from './render-failure';
import {paintQuote} from './report-quotes';
import {clipLines, indent, indentForms} from './screen-sections';
import type {Forms, Lines, ScreenRoom, SizedLook} from './screen-sections';
import {stepTable} from './step-table';

const MARGIN = 2;
const WIDTH_MIN = 30;
/** Longer lines are hard to read, even if the terminal has room for them. */
const WIDTH_MAX = 130;
const STEPS_MAX = 8;
const EXPECTED = /^[Ee]xpected\b/;

export const SHORT_GROWTH_ORDER: readonly SectionName[] = [
  'claim', 'steps', 'facts', 'picture', 'claim', 'facts', 'claim', 'suspects', 'advice', 'facts',
  'stack', 'advice', 'types', 'suspects', 'facts', 'steps', 'steps', 'cause', 'heading', 'next',
  'snippet', 'suspects', 'steps', 'why', 'steps', 'steps', 'stack', 'gap',
];

type ShortLook = FailureOptions & ProblemOptions & SizedLook;

interface ToldProblem {
  readonly explained: ExplainedProblems;
  readonly result: ScenarioResult;
  readonly look: FailureOptions & ProblemOptions;
  readonly writer: FailureWriter;
}

export function textWidthIn({columns}: ScreenRoom): number {
  return Math.max(WIDTH_MIN, Math.min(columns, WIDTH_MAX) - MARGIN);
}

export function shortSections(usual: Sections, told: ToldProblem, room: ScreenRoom): Sections {
  const look = {...told.look, width: textWidthIn(room)};
  const {parts} = told.result.shown.failure!;
  const hasValues = findComparedValues(parts.facts ?? []).length > 0;
  const deciding = decidingForms(told.result, look);
  const needsStep = deciding[0]!.length > 0 && !hasValues;
  return {
    ...usual,
    claim: indentForms(claimForms(claimSentences(parts), look)),
    facts: indentForms(factForms(told, look, {needsStep})),
    steps: [...indentForms(needsStep ? deciding : deciding.with(0, [])), ...usual.steps],
    advice: [[], ...usual.advice],
    suspects: suspectForms(told, look),
    next: nextForms(told, look) ?? usual.next,
  };
}

export function claimForms(sentences: Lines, look: SizedLook): Forms {
  const paint = paintFor(look);
  const lines = sentences.flatMap(text => wrap(tidy(text, look), look.width));
  return [1, 2, 3, Infinity].map(linesMax =>
    clipLines(lines, linesMax, look).map(line => paint.bold(paint.red(line))));
}

/** The deciding step has an input and its effects. The last effect is nearest to the failure. */
function decidingForms(result: ScenarioResult, look: ShortLook): Forms {
  const failure = result.shown.failure!;
  const {steps} = fitSteps(failure, {most: STEPS_MAX, full: STEPS_MAX});
  const deciding = steps.filter(({isDeciding}) => isDeciding);
  if (deciding.length === 0 || failure.parts.code !== undefined) return [[], [], []];
  const writeTable = (shown: typeof steps): Lines =>
    stepTable({steps: shown, gaps: new Set()}, look.width, look);
  const rows = writeTable(deciding.map(step => ({...step, isWhole: false})));
  const ends = rows.length === 1 ? rows : [rows[0]!, rows.at(-1)!];
  return [rows.slice(0, 1), ends, writeTable(deciding)];
}

/** A direct test names the actual value "Got". Other tests put it before the expected one. */
export function findComparedValues(facts: readonly Fact[]): readonly Fact[] {
  const position = facts.findIndex(({who}) => EXPECTED.test(who));
  if (position === -1) return [];
  const first = facts[position + 1]?.who === 'Got' ? position : position - 1;
  return facts.slice(Math.max(0, first), first + 2);
}

/** The two values come first, then the call, and then the state. */
function factForms(
  {result, writer}: ToldProblem, look: ShortLook, {needsStep}: {readonly needsStep: boolean},
): Forms {
  const facts = result.shown.failure!.parts.facts ?? [];
  const whole = writer.factLines(10);
  const values = findComparedValues(facts);
  const compared = facts.filter(fact => fact.who === 'Call' || values.includes(fact));
  const narrow = {...look, width: look.width - MARGIN};
  const layOut = (chosen: readonly Fact[], linesMax: number): Lines => {
    const labelWidth = Math.max(...chosen.map(({who}) => who.length));
    return indent(chosen.flatMap(fact => {
      const padded = {...fact, who: fact.who.padEnd(labelWidth)};
      const lines = layOutFacts([padded], look, {width: look.width, linesMax: Infinity});
      return clipLines(lines, linesMax, narrow);
    }));
  };
  if (compared.length === 0) {
    const fewFacts = [needsStep ? 0 : 1, 2, 3].map(count => layOut(chooseFacts(facts, count), 1));
    return [...fewFacts, writer.factLines(6), whole];
  }
  const firstFacts = values.length === 0 ? compared : values;
  return [
    layOut(firstFacts, 1), layOut(compared, 1), layOut(compared, 2),
    layOut(compared, Infinity), whole,
  ];
}

function chooseFacts(facts: readonly Fact[], count: number): readonly Fact[] {
  const start = isChronicle(facts) ? Math.max(0, facts.length - count) : 0;
  return facts.slice(start, start + count);
}

function suspectForms({explained, result}: ToldProblem, look: ShortLook): Forms {
  const {fixFirst, isSearching} = explained;
  if (isSearching === true || fixFirst?.kind === 'earlier lab') return [[]];
  if (fixFirst === undefined) {
    const {places = [], stack = []} = result.shown.failure!.parts;
    const known = places.length > 0 ? places : stack.slice(0, 1);
    return [1, 3].map(count => known.slice(0, count)
      .flatMap((place, position) => labelLines(position === 0 ? 'Code:' : '', place, look, 1)));
  }
  const {place, remark, otherPlaces = [], isUnsure = false} = fixFirst;
  const label = isUnsure ? 'Suspects:' : 'Fix first:';
  const first = labelLines(label, place, look, 1);
  const all = labelLines(label, [place, ...otherPlaces].join(', '), look);
  const why = remark === undefined ? [] : labelLines('', remark, look);
  const quote = paintQuote(look.quotes?.ofFixFirst, {...look, hasShortQuotes: true},
    {indent: LABEL_WIDTH, width: look.width});
  const shortest = all.length === 1 ? all : first;
  return [
    shortest, [...shortest, ...quote], [...shortest, ...why, ...quote], [...all, ...why, ...quote],
  ];
}

/** Returns undefined if the usual line is short already. */
function nextForms({explained}: ToldProblem, look: ShortLook): Forms | undefined {
  const [first] = explained.problems[0]!.failures;
  const isOwnProblem = explained.fixFirst?.kind !== 'earlier lab' &&
    first.shown.failure!.parts.rule !== ERROR_OF_TEST;
  if (explained.isSearching === true || !isOwnProblem) return undefined;
  const task = `fix this problem (see ${handoutOf(first)})`;
  const whole = shortRetryLines(task, look);
  return [whole.length === 1 ? whole : shortRetryLines('fix this problem', look, 1), whole];
}

/** The task and the command share a line if they can. If they must, the task is left out. */
export function shortRetryLines(
  task: string, look: ProblemOptions & SizedLook, linesMax = Infinity,
): Lines {
  const command = look.screen?.command;
  if (command === undefined) return labelLines('Next:', `${task}, and save.`, look, linesMax);
  const joined = labelLines('Next:', `${task}, and run: ${command}`, look);
  if (joined.length === 1) return joined;
  if (linesMax === 1) return [commandLine('Next:', command, look)];
  return [...labelLines('Next:', `${task}, and run:`, look), commandLine('', command, look)];
}

export function labelLines(
  label: string, text: string, look: SizedLook, linesMax = Infinity,
): Lines {
  const width = look.width + MARGIN - LABEL_WIDTH;
  return clipLines(wrap(tidy(text, look), width), linesMax, {...look, width})
    .map((line, position) => commandLine(position === 0 ? label : '', line, look));
}
