/**
 * A short run as text: an act a line, and what came of it.
 *
 * Promises: the same story gives the same text; at most 95 characters a line.
 * Read next: scenario/reruns/short-run.ts, where short runs are found.
 */
import type {ShortRun} from '../../scenario/reruns/short-run';
import {withoutDigest} from '../../scenario/stories/message-names';
import {playCommandFor} from '../../scenario/token';
import {writeAct, writeLog} from '../../scenario/stories/story';
import type {StoryAct} from '../../scenario/stories/story';
import type {Trace} from '../../world/trace';
import type {Look, Paint} from '../report/look';
import {paintFor, tidy} from '../report/look';
import {describePicture} from './picture-advice';
import {FAILURE_WIDTH} from './render-failure';
import {changesTold} from './describe-step';
import type {TracedFailure} from './deciding-step';
import {fitSteps} from './fitted-steps';
import {markLegend, stepTable} from './step-table';
import {alignColumns, counted, cut, wrap} from '../../world/text-layout';

const HARM_LINES_MOST = 3;
/** Of a run that is no story. */
const STEPS_MOST = 14;

export interface ShortOptions extends Look {
  /** What brings it back: 'npx flotilla replay traces/5-random-s7.story'. */
  readonly replay: string;
  /** Where it was drawn, if it was. */
  readonly picture?: string | undefined;
}

export function renderShort(short: ShortRun, {replay, picture, ...look}: ShortOptions): string[] {
  const paint = paintFor(look);
  const {story, outcome} = short;
  const claim = wrap(tidy(outcome.failure!.parts.claim, look), FAILURE_WIDTH);
  return [
    paint.bold(`The same failure in ${sizeOf(story)}`), '', ...actLines(short, look), '',
    ...claim.map(line => paint.bold(paint.red(line))), ...harmLines(short.harm?.told, look), '',
    `${paint.bold('Replay')}  ${replay}`,
    ...picture === undefined ? [] : [`${paint.bold('Picture')} ${describePicture(picture)}`],
  ];
}

/** The story as a part of its failure, in place of the last steps. */
export function storyLines(short: ShortRun, look: Look): readonly string[] {
  return [
    paintFor(look).bold(`The failure in ${sizeOf(short.story)}`),
    ...actLines(short, look), ...harmLines(short.harm?.told, look),
  ];
}

/** A story that was printed before its suspect was known gets this sentence as its mark. */
export function describeSuspectStep({story: {acts}, suspectStep}: ShortRun): string | undefined {
  if (suspectStep === undefined) return undefined;
  const {act, inside} = suspectStep;
  const text = withoutDigest(writeAct(acts[act]!));
  return `${inside} last ran in step ${act + 1} of the short story: ${text}`;
}

function sizeOf({acts, servers}: ShortRun['story']): string {
  return `${counted(acts.length, 'step')}, in a cluster of ${servers}`;
}

function actLines({story, outcome, suspectStep}: ShortRun, look: Look): string[] {
  const paint = paintFor(look);
  const clean = (text: string): string => tidy(text, look);
  const {parts, trace} = outcome.failure!;
  const results = resultsOf(trace, story.acts);
  const last = parts.facts?.findLast(({who}) => who === story.acts.at(-1)?.server);
  if (results.at(-1) === '' && last !== undefined) {
    results[results.length - 1] = `${last.who} ${last.what}`;
  }
  const doubled = doubledIn(trace);
  const begins = Object.entries(story.logs ?? {}).map(([server, log]) => writeLog(server, log));
  const acts = story.acts.map((act, n) =>
    clean(withoutDigest(writeAct(act))) + (doubled.has(n + 1) ? '  (again)' : ''));
  const mark = suspectStep === undefined ? '' : clean(`← ${suspectStep.inside}`);
  const room = FAILURE_WIDTH - 4 - Math.max(...acts.map(({length}) => length));
  const rows = story.acts.flatMap((_, n) => {
    const isMarked = n === suspectStep?.act;
    const result = clean(results[n]!);
    const isWhole = room > 0 && (isMarked || n === acts.length - 1);
    const pieces = isWhole ? wrap(result, room) : [cut(result, room, clean('…'))];
    if (isMarked) {
      const together = `${pieces.at(-1)}  ${mark}`.trimStart();
      if (together.length <= room) pieces.splice(-1, 1, together);
      else pieces.push(mark);
    }
    return pieces.map((piece, row) => ({isMarked, cells: [row === 0 ? acts[n]! : '', piece]}));
  });
  const lines = alignColumns(rows.map(({cells}) => cells))
    .map((line, n) => rows[n]!.isMarked ? paint.bold(line) : line);
  return [...begins.map(clean), ...lines].map(line => `  ${line}`);
}

/** The end of what happened, if all of it is too long. */
function harmLines(
  harm: readonly string[] | undefined, look: Look, gap = '',
): readonly string[] {
  if (harm === undefined || harm.length === 0) return [];
  const lines = wrap(tidy(`Result: ${gap}${harm.join('. ')}.`, look), FAILURE_WIDTH);
  return lines.length > HARM_LINES_MOST ? harmLines(harm.slice(1), look, '… ') : lines;
}

/** The same of a run that is no story: labs 6 and 7, and failures of what a lab ends with. */
export function renderCalmed(
  failure: TracedFailure, {replay, picture, ...look}: ShortOptions,
): string[] {
  const paint = paintFor(look);
  const clean = (text: string): string => tidy(text, look);
  const {parts} = failure;
  const claim = wrap(clean(parts.claim), FAILURE_WIDTH).map(line => paint.bold(paint.red(line)));
  const fitted = fitSteps(failure, {most: STEPS_MOST, full: STEPS_MOST});
  const heading = clean(`The same failure in a simpler run${markLegend(fitted.steps, parts)}`);
  return [
    paint.bold(heading), '', ...stepTable(fitted, FAILURE_WIDTH, look), '', ...claim, '',
    ...endOf(replay, picture, paint),
  ];
}

function endOf(replay: string, picture: string | undefined, paint: Paint): string[] {
  return [
    `${paint.bold('Replay')}  ${replay}`,
    ...playCommandFor(replay) === undefined ? []
      : [`${paint.bold('Play')}    ${playCommandFor(replay)}`],
    ...picture === undefined ? [] : [`${paint.bold('Picture')} ${describePicture(picture)}`],
  ];
}

/** What changed on the server of each act: the n-th happens at n ms. */
function resultsOf(
  {steps, notation}: Trace, acts: readonly StoryAct[],
): string[] {
  const changesOf = changesTold(notation);
  const results = acts.map((): string[] => []);
  for (const step of steps) {
    const said = changesOf(step);
    const act = acts[step.atMs - 1];
    if ('box' in step && step.box === act?.server) results[step.atMs - 1]!.push(...said);
  }
  return results.map((said, n) => said.length === 0 ? '' : `${acts[n]!.server} ${said.join(', ')}`);
}

/** Times at which a message arrived once more than it was sent. */
function doubledIn({steps}: Trace): ReadonlySet<number> {
  const waiting = new Map<string, number>();
  const times = new Set<number>();
  const change = (link: readonly string[], by: number): number => {
    const key = link.join(' ');
    const count = (waiting.get(key) ?? 0) + by;
    waiting.set(key, Math.max(0, count));
    return count;
  };
  for (const step of steps) {
    if (step.kind === 'effect' && step.effect.kind === 'send') {
      change([step.box, step.effect.to, step.effect.message], 1);
    } else if (step.kind === 'input' && step.input.kind === 'receive') {
      const {from, message} = step.input;
      if (change([from, step.box, message], -1) < 0) times.add(step.atMs);
    }
  }
  return times;
}
