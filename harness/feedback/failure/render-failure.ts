/**
 * A failure as text, always in the same order: what broke, the evidence, what to do next.
 *
 * The claim · both sides · why it matters · the cluster · the last steps · what the failure needs ·
 * the seed · its cause · a hint · replay, trace, read · the student's own frames and code.
 * Promises: at most 38 lines of at most 95 characters, so that with its title it fits 40 lines of
 * 100; the same result gives the same text, byte for byte. A direct test's failure is longer only
 * if its call and values need that.
 * Read next: causal-steps.ts, server-table.ts.
 */
import {parseFrame} from '../../host/stack-frames';
import {boxesAtEnd} from '../../world/circumstances';
import {ELECTING, labNumbered} from '../../scenario/labs';
import {failedToLoad, handoutOf} from '../../scenario/outcome';
import type {FailureReport, ScenarioResult, ServerRow} from '../../scenario/outcome';
import {playCommandFor, replayCommandFor} from '../../scenario/token';
import type {Fact, FailureKind, FailureParts} from '../../world/lab-failure';
import type {CodeAdvice} from './code-advice';
import type {CodeQuote} from './code-quote';
import {layOutFacts} from './fact-layout';
import {claimSentences, isFrameLine} from './failure-card';
import {fitSteps} from './fitted-steps';
import {loadErrorLines} from '../report/load-report';
import type {Look, Paint} from '../report/look';
import {paintFor, tidy} from '../report/look';
import {output} from '../report/output';
import {paintQuote} from './report-quotes';
import type {QuoteLook} from './report-quotes';
import {serverTable} from './server-table';
import {gapLegend, markLegend, stepTable} from './step-table';
import {counted, cut, wrap} from '../../world/text-layout';

export {claimSentences};

export const FAILURE_WIDTH = 95;
const LINES_AT_MOST = 38;
/** A hint often asks about three functions, and "Code" must not hide one of them. */
const PLACES_MIN = 3;
/** A deciding step may lie far back, so its story gets more steps if they fit. */
const LONG_STORIES = [12, 10];
/** The tightest room has so many steps. There, a wrapped line takes the place of a step. */
const STEPS_MIN = 3;
/** The callers are all that leads from a program's exception to its mistake. */
const PROGRAM_FRAMES_MIN = 4;
const URL_START = /^https?:/;

export interface FailureOptions extends QuoteLook {
  /** The student's code at the line that the failure names. */
  readonly quote?: CodeQuote | undefined;
  /** The grader adds its quote later, and needs this many lines for it. */
  readonly linesKeptFree?: number;
  /** Asks for the brief form, in this many lines if its sentences allow that. */
  readonly linesAtMost?: number;
  /** Where the picture of the trace was written, if it was. */
  readonly tracePath?: string | undefined;
  /** What brings it back; without it the replay of its token. */
  readonly replayCommand?: string;
  /** The page to read. The default is that of the test's lab, and '' names none. */
  readonly handout?: string;
  /** A short story of this failure, which replaces the last steps. */
  readonly story?: readonly string[];
  /** True if the report ends with a function or an earlier lab to fix. That replaces "Code". */
  readonly hasFixFirst?: boolean;
  readonly advice?: CodeAdvice | undefined;
  /** The width of the sections. The default is `FAILURE_WIDTH`. */
  readonly width?: number;
}

/** How the first line of each kind of failure begins; the kit's tests hold every check to it. */
export const FIRST_LINES: Readonly<Record<FailureKind, RegExp>> = {
  safety: /^[A-Z][^:]* is (broken|wrong): .+\.$/,
  progress: /^No .+ within \d+ms of virtual time\.$/,
  contract: /^[A-Z]\w* .+ — .+\.$/,
  cost: /^Too many .+: \d+, at most \d+ allowed for .+\.$/,
  kit: /^This is a bug in the lab kit, not in your Raft\./,
};

/** How many lines each part may take; tried from the most generous to the tightest. */
interface Room {
  readonly claim: number;
  readonly facts: number;
  readonly why: number;
  readonly rows: number;
  readonly steps: number;
  readonly code: number;
  readonly frames: number;
  /** True if no empty lines separate the parts. */
  readonly isDense?: boolean;
}

const ROOMS: readonly Room[] = [
  {claim: 4, facts: 10, why: 4, rows: 9, steps: 8, code: 16, frames: 5},
  {claim: 4, facts: 10, why: 3, rows: 9, steps: 8, code: 14, frames: 2},
  {claim: 3, facts: 8, why: 3, rows: 7, steps: 6, code: 12, frames: 2},
  {claim: 3, facts: 8, why: 2, rows: 7, steps: 5, code: 10, frames: 1},
  {claim: 3, facts: 6, why: 2, rows: 7, steps: 5, code: 10, frames: 1},
  {claim: 2, facts: 4, why: 2, rows: 5, steps: 3, code: 8, frames: 1},
];

/** The brief form gives up space first, then the table, and then steps. */
const BRIEF_ROOMS: readonly Room[] = [
  {rows: 5, steps: 8, code: 14, isDense: false},
  {rows: 5, steps: 8, code: 14},
  {rows: 5, steps: 6, code: 14},
  ...[8, 7, 6, 5].map(steps => ({steps, code: steps + 4})),
  ...[5, 4, 3].map(steps => ({steps, code: steps + 3, facts: 6})),
  {steps: 3, code: 5, facts: 4},
].map(room => ({claim: 4, facts: 10, why: 5, rows: 0, frames: 2, isDense: true, ...room}));

/** The lines of a failure, not indented. */
export function renderFailure(result: ScenarioResult, options: FailureOptions): string[] {
  const report = result.shown.failure;
  if (report === undefined) return [tidy(`${result.title}: nothing failed.`, options)];
  if (failedToLoad(result.shown)) return loadErrorLines(report.parts, options.quote, options);
  const writer = new FailureWriter(result, report, options);
  const longest = LINES_AT_MOST - (options.linesKeptFree ?? 0);
  const most = options.linesAtMost ?? longest;
  let lines: string[] = [];
  const rooms = [...options.linesAtMost === undefined ? ROOMS : BRIEF_ROOMS];
  if (report.parts.stateSteps !== undefined) {
    rooms.unshift(...LONG_STORIES.map(steps => ({...rooms[0]!, steps, isDense: true})));
  }
  for (const room of rooms) {
    lines = withQuote(writer.lines(room), options.quote, options);
    if (lines.length <= most) break;
  }
  return report.parts.isDirect === true ? lines : lines.slice(0, longest);
}

/** Puts a quote below the frame that names its line, and adds that frame if there is none. */
export function withQuote(
  lines: readonly string[], quote: CodeQuote | undefined, look: QuoteLook & FailureOptions,
): string[] {
  if (quote === undefined) return [...lines];
  const layout = {indent: 4, width: look.width ?? FAILURE_WIDTH};
  const quoted = [...lines];
  for (const caller of quote.callers ?? []) {
    const position = findFrameLine(quoted, caller, look);
    const row = paintQuote(caller, {...look, hasShortQuotes: true}, layout);
    if (position !== -1) quoted.splice(position + 1, 0, ...row);
  }
  const rows = paintQuote(quote, look, layout);
  const position = findFrameLine(quoted, quote, look);
  if (position !== -1) return quoted.toSpliced(position + 1, 0, ...rows);
  const place = tidy(`${quote.file}:${quote.line}`, look);
  return [...quoted, paintFor(look).dim(cut(` at ${place}`, FAILURE_WIDTH)), ...rows];
}

function findFrameLine(lines: readonly string[], quote: CodeQuote, look: Look): number {
  const place = tidy(`${quote.file}:${quote.line}`, look);
  const namesPlace = (line: string): boolean => line.includes(place) &&
    !/^\d/.test(line.slice(line.indexOf(place) + place.length));
  return lines.findIndex(line => isFrameLine(line) && namesPlace(line));
}

/** The claim and the facts alone, for a failure that has no trace: a plain test of the kit. */
export function renderParts(parts: FailureParts, look: Look): string[] {
  const paint = paintFor(look);
  const claim = claimSentences(parts).flatMap(text => wrap(tidy(text, look), FAILURE_WIDTH));
  const facts = layOutFacts(parts.facts ?? [], look, {width: FAILURE_WIDTH, linesMax: 10});
  return [...claim.map(line => paint.red(line)), ...facts.map(line => `  ${line}`)];
}

/**
 * Cuts a stack to `most` frames, and prefers the innermost frame of each file. A helper that
 * rejects an argument is rarely at fault, so the caller from another file must stay visible.
 */
export function chooseFrames(frames: readonly string[], most: number): readonly string[] {
  const files = frames.map(frame => parseFrame(frame)?.file);
  const positions = [...frames.keys()];
  const innermost = positions.filter(position => files.indexOf(files[position]) === position);
  const kept = [...new Set([...innermost, ...positions])].slice(0, most);
  return frames.filter((_, position) => kept.includes(position));
}

/** Writes the sections of a failure. last-screen.ts puts them in an order of its own. */
export class FailureWriter {
  private readonly paint: Paint;
  private readonly facts: readonly Fact[];
  private readonly isBrief: boolean;
  private readonly width: number;

  constructor(
    private readonly result: ScenarioResult,
    private readonly report: FailureReport,
    private readonly options: FailureOptions,
  ) {
    this.paint = paintFor(options);
    this.facts = report.parts.facts ?? [];
    this.isBrief = options.linesAtMost !== undefined;
    this.width = options.width ?? FAILURE_WIDTH;
  }

  lines(room: Room): string[] {
    const blocks = [
      this.claim(room.claim), this.factLines(room.facts),
      this.why(room.why), this.cluster(room.rows), this.code(room.code), this.steps(room.steps),
      [
        ...this.causes(), ...this.hint(), ...this.places(Math.max(room.frames, PLACES_MIN)),
        ...this.pointers(), ...this.frames(room.frames),
      ],
    ];
    if (room.isDense === true) return blocks.flat();
    return blocks.filter(block => block.length > 0)
      .flatMap((block, position) => position === 0 ? block : ['', ...block]);
  }

  claim(most: number): string[] {
    const lines = claimSentences(this.report.parts)
      .flatMap(text => wrap(tidy(text, this.options), this.width));
    const shown = this.report.parts.isDirect === true ? lines : this.atMost(lines, most);
    return shown.map(line => this.paint.bold(this.paint.red(line)));
  }

  factLines(linesMax: number): string[] {
    return indent(layOutFacts(this.facts, this.options, {width: this.width, linesMax}));
  }

  why(most: number): string[] {
    const {why} = this.report.parts;
    if (why === undefined) return [];
    const text = this.atMost(wrap(tidy(why.text, this.options), this.width - 2), most);
    return [this.heading(`Why it matters (${why.source})`), ...indent(text)];
  }

  cluster(most: number): string[] {
    const {atMs} = this.report;
    const named = new Set(this.facts.map(fact => fact.who));
    const isAtEnd = boxesAtEnd(this.report.trace);
    const servers = this.report.servers.filter(row => isAtEnd(row.id))
      .filter(row => !this.isBrief || this.hasTakenPart(row));
    if (servers.length === 0 || most === 0) return [];
    const chosen = servers.length <= most ? servers : [
      ...servers.filter(row => named.has(row.id)), ...servers.filter(row => !named.has(row.id)),
    ].slice(0, most).sort((a, b) => servers.indexOf(a) - servers.indexOf(b));
    const left = this.report.servers.length - chosen.length;
    const title = left === 0 ? 'The cluster' : `The cluster (${left} more not shown)`;
    const table = serverTable(chosen, this.width - 2).map(line => tidy(line, this.options));
    return [this.heading(`${title.padEnd(44)}t=${atMs}ms`), ...indent(table)];
  }

  /** False for a server that has only started, and for one that the test plays. */
  private hasTakenPart({id, role, ...state}: ServerRow): boolean {
    if (role !== 'crashed' && Object.keys(state).length === 0) return false;
    const {steps, length} = this.report.trace;
    if (steps.length < length || this.facts.some(({who}) => who === id)) return true;
    return steps.some(step =>
      step.kind === 'input' && step.box === id && step.input.kind !== 'boot');
  }

  /** Whole if it fits: half of it would not run. What is left out is the middle. */
  code(most: number): string[] {
    const code = this.report.parts.code ?? [];
    if (code.length === 0) return [];
    const tail = Math.ceil((most - 1) * 0.7);
    const shown = code.length <= most ? code : [
      ...code.slice(0, most - 1 - tail),
      `// ... ${code.length - most + 1} more lines ...`, ...code.slice(-tail),
    ];
    const clean = shown.map(line => cut(tidy(line, this.options), this.width - 2));
    return [this.heading('To see it yourself'), ...indent(clean)];
  }

  private steps(most: number): string[] {
    if (this.options.story !== undefined) return [...this.options.story];
    if (this.report.parts.code !== undefined) return this.prints(Math.ceil(most / 2));
    return this.lastSteps(most);
  }

  lastSteps(most: number): string[] {
    if (this.report.parts.code !== undefined) return [];
    const {parts} = this.report;
    const full = parts.stateSteps === undefined ? ROOMS[0]!.steps : LONG_STORIES[0]!;
    const fitted = fitSteps(this.report, {most, full});
    if (fitted.steps.length === 0) return [];
    const lines = stepTable(fitted, this.width, this.options);
    if (most > 1 && most <= STEPS_MIN && lines.length > STEPS_MIN) return this.lastSteps(most - 1);
    const legend = markLegend(fitted.steps, parts) + gapLegend(fitted, this.options);
    return [this.heading(`The last steps${legend}`), ...lines];
  }

  /** A failure that is told as code has no steps, which would show the student's output. */
  prints(most: number): string[] {
    const printed = this.report.trace.steps.flatMap(step =>
      step.kind === 'effect' && step.effect.kind === 'log' ? [step.effect.line] : []);
    if (printed.length === 0) return [];
    const shown = printed.slice(-most).map(line => tidy(line, this.options));
    const ellipsis = tidy('…', this.options);
    return [
      this.heading('The last console.log lines of the whole test'),
      ...indent(shown.map(line => cut(line, this.width - 2, ellipsis))),
    ];
  }

  causes(): string[] {
    const {report, result} = this;
    return [
      ...this.label('Trigger', needsText(report.needs)),
      ...this.label('Seed', this.isBrief ? '' : seedText(result, report)),
      ...this.label('Note', report.parts.wrongCall ?? ''),
      ...this.label('Cause', report.parts.origin?.text ?? ''),
    ];
  }

  /** The report lists type errors further down, so a hint is preceded by a pointer to them. */
  hint(): string[] {
    const {typeError, hint = this.report.parts.hint ?? ''} = this.options.advice ?? {};
    const lines = this.label('Hint', hint);
    if (typeError === undefined || hint === '') return lines;
    const pointer = `First fix the type error in ${typeError.file}:${typeError.line} (see below).`;
    return [...this.label('Types', pointer), ...lines];
  }

  replayCommand(): string {
    const {token, subject, program} = this.report;
    return this.options.replayCommand ?? replayCommandFor(token, subject, program);
  }

  private pointers(): string[] {
    const {report, result, options} = this;
    // The model for lectures runs before a copy has the page of lab 5.
    const lacksPage = result.lab === ELECTING && labNumbered(ELECTING) === undefined;
    const handout = this.isBrief || lacksPage ? '' : options.handout ?? handoutOf(result);
    const replay = this.replayCommand();
    const showsPlay = report.servers.length > 0 && !this.isBrief;
    return [
      ...this.command('Replay', replay),
      ...this.command('Play', showsPlay ? playCommandFor(replay) ?? '' : ''),
      ...this.picture(),
      ...this.label('Read', handout),
    ];
  }

  picture(): string[] {
    const {tracePath} = this.options;
    const steps = this.report.trace.length;
    if (tracePath === undefined || steps === 0) return [];
    const advice = output.adviseOnPicture?.(tracePath);
    const count = counted(steps, 'step');
    const text = `${tracePath} (${advice === undefined ? count : `${count}; ${advice}`})`;
    // A link that is broken into lines opens nothing.
    return URL_START.test(tracePath) ? this.command('Picture', text) : this.label('Picture', text);
  }

  label(name: string, text: string): string[] {
    if (text === '') return [];
    return wrap(tidy(text, this.options), this.width - 8).map((line, position) => (
      position === 0 ? `${this.paint.bold(name.padEnd(8))}${line}` : `        ${line}`
    ));
  }

  /** However long: in several lines nobody could copy it. */
  command(name: string, text: string): string[] {
    return text === '' ? [] : [`${this.paint.bold(name.padEnd(8))}${tidy(text, this.options)}`];
  }

  /** One below the other, in the order in which they run: no stack. */
  places(most: number): string[] {
    if (this.options.hasFixFirst === true) return [];
    const places = (this.report.parts.places ?? []).slice(0, most);
    return places.map((place, position) => (
      `${position === 0 ? this.paint.bold('Code    ') : '        '}` +
      cut(tidy(place, this.options), this.width - 8)
    ));
  }

  frames(room: number): string[] {
    const isOfProgram = this.options.quote?.callers !== undefined;
    const most = isOfProgram ? Math.max(room, PROGRAM_FRAMES_MIN) : room;
    return chooseFrames(this.report.parts.stack ?? [], most).map(frame => (
      this.paint.dim(cut(` at ${tidy(frame, this.options)}`, this.width))
    ));
  }

  private heading(text: string): string {
    return this.paint.bold(tidy(text, this.options));
  }

  private atMost(lines: readonly string[], most: number): string[] {
    if (lines.length <= most) return [...lines];
    const last = lines[most - 1] ?? '';
    return [...lines.slice(0, most - 1), `${last.slice(0, this.width - 8)} ...`];
  }
}

export function needsText(needs: readonly string[]): string {
  if (needs.length === 0) return '';
  const names = needs.map(name => `"${name}"`).join(' or ');
  return `This seed passes if the test turns off ${names}.`;
}

function seedText(result: ScenarioResult, report: FailureReport): string {
  const {seedsRun, seedsPassed, shown} = result;
  if (report.conditions === null && seedsRun <= 1) return '';
  const conditions = report.conditions === null ? '' : `: ${report.conditions}`;
  const others = seedsRun <= 1 ? '' : `   (${seedsPassed} of ${seedsRun} seeds pass)`;
  return `${shown.seed}${conditions}${others}`;
}

function indent(lines: readonly string[]): string[] {
  return lines.map(line => `  ${line}`);
}
