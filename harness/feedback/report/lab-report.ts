/**
 * What `npm test <lab>` prints, while the results come in.
 *
 * Each test gets a line. A brief report has one line per group in place of many tests, and one
 * line per lab or part if a test fails.
 * Promises: two runs of the same code print the same text but for the one line that says how long
 * it took. The last line is 'N passed, N failed', with ', N skipped' if any test was skipped.
 * On the short way, ', N postponed' may follow.
 * A brief report of tests that only wait for unwritten functions ends with 'N passed, N to go'.
 * Read next: report-ending.ts.
 */
import {failedToLoad, headingOf} from '../../scenario/outcome';
import type {LabName, ScenarioResult} from '../../scenario/outcome';
import {counted, wrap} from '../../world/text-layout';
import type {CodeReader} from '../failure/code-quote';
import type {Paint} from './look';
import {countRows, paintFor, tidy, visibleWidth} from './look';
import type {PlainTest} from './plain-test';
import type {PostponedTest} from './postponed-lines';
import type {PrintOptions} from './print-lines';
import type {ExplainedProblems} from './problem-lines';
import type {NotRun, ReportEnd, UnreachedTests} from './report-ending';
import {endingLines, knowsScore, unwrittenLines} from './report-ending';
import {groupLines, labLine, partLines} from './run-summary';
import type {SummaryLine} from './run-summary';

const WIDTH = 100;
const WIDTH_MIN = 30;
/** Spaces between a test's title and its costs. */
const GAP_MIN = 3;
/** A brief report lists this many passing tests one by one. */
const TESTS_LISTED_MAX = 12;
const NEWS_LABELS = {
  'failed': 'A test fails', 'passed': 'Passes now', 'not written': 'Still waits',
};

export interface LabReportOptions extends PrintOptions {
  /** Whether a run that fails is fitted to one screen. */
  readonly brief?: boolean;
  /** Whether each lab and each part of the kit get one line, even if all tests pass. */
  readonly isSummary?: boolean;
  /** Whether some tests were picked. Each of them keeps its line, and no points are shown. */
  readonly isSelection?: boolean;
  /** Whether the first failure is also named at once. */
  readonly hasNews?: boolean;
  /** Whether the run stops after its first failure. */
  readonly bails?: boolean;
  readonly write: (text: string) => void;
  /** Removes the lines that were written last. Only a report with a `screen` does that. */
  readonly erase?: (lines: readonly string[]) => void;
  /** The terminal's size. A pipe has none. */
  readonly size?: {readonly columns: number; readonly rows: number} | undefined;
  /** Returns the terminal's present size, which may have changed during the run. */
  readonly measure?: () => LabReportOptions['size'];
  /** What is tested and who said so: 'reference (from package.json)'. */
  readonly subject?: string;
  /** The names of labs by number, so that a lab not run can be pointed to. */
  readonly labNames?: ReadonlyMap<number, string>;
  /** Where the picture of a failure was written, if it was. */
  readonly tracePathOf?: (result: ScenarioResult) => string | null;
  /** This repeats the run with --verbose. Without it, advice names only that option. */
  readonly verboseCommand?: string | undefined;
  /** After a run of whole labs, this gives the command of a failed test's step. */
  readonly stepCommandFor?: (result: ScenarioResult) => string | undefined;
  /** Says how to get write access, if a file of the run could not be saved. */
  readonly accessLines?: () => Lines | undefined;
  /** Reads the student's files. Without it, the report quotes no code. */
  readonly readCode?: CodeReader;
  /** Lines that the command prints before and after the report. */
  readonly linesAround?: number;
  /** Asks for a failure in the last rows of a terminal. A watch has no command to run next. */
  readonly screen?: {readonly rows: number; readonly command?: string | undefined} | undefined;
  /** The short way has left these out of the run. */
  readonly postponed?: readonly PostponedTest[];
}

type Lines = readonly string[];

interface WrittenResults {
  readonly hasLabLines: boolean;
  readonly linesUsed: number;
  readonly printNotes: Lines;
}

interface FirstPart {
  readonly told: ExplainedProblems;
  readonly lines: Lines;
}

export class LabReport {
  private readonly paint: Paint;
  private readonly results: ScenarioResult[] = [];
  private readonly plainTests: PlainTest[] = [];
  private readonly left: NotRun[] = [];
  /** The lines of tests and of labs wait here until it is known which of them are printed. */
  private readonly heldTestLines: string[] = [];
  private readonly heldGroupLines: string[] = [];
  private readonly heldLabLines: SummaryLine[] = [];
  private testsOfLab: (ScenarioResult | NotRun)[] = [];
  private unreachedTests: UnreachedTests = {scenarios: [], plainCount: 0};
  private lab: LabName | null = null;
  private headings: readonly string[] = [];
  private begun = false;
  private isFailureTold = false;
  private hasSummaryLines = false;
  private linesWritten = 0;
  private firstNotice: Lines | undefined;
  private summary: WrittenResults | undefined;
  private firstPart: FirstPart | undefined;

  constructor(readonly options: LabReportOptions) {
    this.paint = paintFor(options);
  }

  /** The results that follow are this lab's. */
  begin(lab: LabName): void {
    if (this.lab !== null && headingOf(this.lab) === headingOf(lab)) return;
    this.finishLab();
    this.start();
    this.lab = lab;
    this.print('', this.paint.bold(this.clean(headingOf(lab))));
  }

  /** One scenario is over. Begins its lab if nobody did. */
  result(result: ScenarioResult): void {
    this.begin(result);
    if (result.verdict === 'failed') this.news(result);
    this.results.push(result);
    this.testsOfLab.push(result);
    if (result.verdict === 'not written' || failedToLoad(result.shown)) return;
    this.heading([`${result.section}  ${result.group}`.trim()], 1);
    if (result.verdict === 'failed') {
      this.row(this.mark(false), result.title, '');
      return;
    }
    this.row(this.mark(true), result.title, costs(result));
    const {remark} = result.shown;
    if (remark !== undefined) this.print(...this.fit('      ', remark));
    const trace = this.options.tracePathOf?.(result) ?? null;
    if (trace === null) return;
    const {describePicture} = require('../failure/picture-advice') as
      typeof import('../failure/picture-advice');
    this.print(this.clean(`      ${describePicture(trace)}`));
  }

  /** Names a test at once, until one fails. It quotes no failure: the report may show another. */
  news({verdict, title, shown}: ScenarioResult): void {
    if (this.options.hasNews !== true || this.isFailureTold || failedToLoad(shown)) return;
    this.isFailureTold = verdict === 'failed';
    this.start();
    const text = this.clean(`${NEWS_LABELS[verdict]}: ${title}`);
    const [first = '', ...rest] = text.length <= this.width ? [text] : wrap(text, this.width - 2);
    this.write([first, ...rest.map(line => `  ${line}`)]);
  }

  /** Prints lines at once, ahead of the results that are held back. */
  notice(lines: readonly string[] = []): void {
    if (lines.length === 0) return;
    this.firstNotice ??= lines;
    this.start();
    this.write(lines);
  }

  /** One scenario was left out. */
  notRun(test: NotRun): void {
    this.begin(test);
    this.left.push(test);
    this.testsOfLab.push(test);
  }

  /** The run has stopped before these tests. A lab that it has not begun gets no line. */
  unreached(tests: UnreachedTests): void {
    this.unreachedTests = tests;
    const heading = this.lab && headingOf(this.lab);
    this.testsOfLab.push(...tests.scenarios.filter(test => headingOf(test) === heading));
  }

  /** One test that is no scenario is over. */
  plainTest(test: PlainTest): void {
    this.finishLab();
    this.start();
    this.plainTests.push(test);
    if (test.exampleFile !== undefined) return this.example(test);
    this.heading(test.path, 0);
    if (test.state === 'skipped') this.row('-', `${test.title}   (skipped)`, '');
    else this.row(this.mark(test.state === 'passed'), test.title, '');
  }

  /** Whether code that does not load has stopped a test. */
  get hasStoppedTests(): boolean {
    return this.results.some(({shown}) => failedToLoad(shown));
  }

  /** A step's first problem is sure, and no test has had its turn yet. Writes that problem. */
  tellEarly(explained: ExplainedProblems): void {
    const {earlyLines} = require('./early-part') as typeof import('./early-part');
    this.start();
    const lines = this.options.screen === undefined
      ? earlyLines(explained, this.withPresentSize(), this.linesWritten)
      : this.describePreview(explained);
    this.write(lines);
    this.firstPart = {told: explained, lines};
  }

  /** The tests are over, and the search for suspects begins. Writes the first problem. */
  tellFirst(end: ReportEnd & {readonly explained: ExplainedProblems}): void {
    this.summary ??= this.writeResults();
    const lines = this.options.screen === undefined ? this.describeEnd(end)
      : this.describePreview(end.explained);
    this.write(lines);
    this.firstPart = {told: end.explained, lines};
  }

  /** Everything is over: the problems, type errors, points, and the sum. */
  end(end: ReportEnd = {}): void {
    const {firstPart, options: {screen, erase}} = this;
    if (screen === undefined || firstPart === undefined) return this.write(this.describeEnd(end));
    this.firstPart = undefined;
    // After an early part, the results are still to be written, and they belong in its place.
    const lines = this.summary && this.describeEnd(end);
    erase?.(firstPart.lines);
    this.write(lines ?? this.describeEnd(end));
  }

  private describePreview(explained: ExplainedProblems): Lines {
    const {previewLines} = require('./screen-preview') as typeof import('./screen-preview');
    return previewLines(explained, this.withPresentSize());
  }

  private withPresentSize(): LabReportOptions {
    const {options} = this;
    return {...options, size: options.measure?.() ?? options.size};
  }

  private describeEnd(end: ReportEnd): Lines {
    this.summary ??= this.writeResults();
    const {results, summary, firstPart} = this;
    const below = firstPart === undefined || firstPart.told.isEarly === true ? [] : firstPart.lines;
    const options = this.withPresentSize();
    const {screen, size} = options;
    // This advice goes right before the sum, so that a small terminal shows it.
    const advice = end.explained?.isSearching === true ? [] : options.accessLines?.() ?? [];
    const rest = screen && {...screen, rows: screen.rows - countRows(advice, size?.columns)};
    return endingLines({
      ...summary, results, end, options: {...options, screen: rest}, notice: this.firstNotice,
      plainTests: this.listToldPlainTests(), notRun: this.left, unreached: this.unreachedTests,
      linesUsed: summary.linesUsed + below.length + advice.length, told: firstPart?.told,
    }).toSpliced(-1, 0, ...advice);
  }

  /** Writes the lines of tests or labs that were held back. */
  private writeResults(): WrittenResults {
    this.finishLab();
    this.start();
    const {options, results} = this;
    const plainTests = this.listToldPlainTests();
    const open = results.filter(({verdict}) => verdict !== 'passed');
    const isCrowded = open.some(({verdict}) => verdict === 'failed') ||
      new Set(open.map(headingOf)).size > 1 || plainTests.some(({state}) => state === 'failed');
    const hasLabLines = options.isSummary === true || options.brief === true && isCrowded;
    const hasGroups = options.brief && !options.isSelection &&
      plainTests.every(({exampleFile}) => exampleFile !== undefined) &&
      results.length - open.length > TESTS_LISTED_MAX;
    if (hasLabLines) this.writeSummary([...this.heldLabLines, ...partLines(plainTests)]);
    else this.write(hasGroups ? this.heldGroupLines : this.heldTestLines);
    const linesUsed = this.linesWritten + (options.linesAround ?? 0);
    // The prints of a single test take no room from its failure.
    const prints = this.describePrints();
    if (results.length === 1 && prints.length > 0) this.write(['', ...prints]);
    return {hasLabLines, linesUsed, printNotes: results.length === 1 ? [] : prints};
  }

  /** A brief report of a failure has no room for the examples, unless one of them has failed. */
  private listToldPlainTests(): readonly PlainTest[] {
    const {results, plainTests, options} = this;
    const hasProblems = results.some(({verdict}) => verdict === 'failed');
    const examples = plainTests.filter(({exampleFile}) => exampleFile !== undefined);
    const hasFailedExample = examples.some(({state}) => state === 'failed');
    if (!hasProblems || options.brief !== true || hasFailedExample) return plainTests;
    return plainTests.filter(test => !examples.includes(test));
  }

  /** A lab's example keeps its line, also where the scenarios have one line per group. */
  private example({exampleFile, path, title, state}: PlainTest): void {
    const heldCount = this.heldTestLines.length;
    this.heading([`An example of a unit test: ${exampleFile}`], 0);
    const name = [...path, title].join(' ');
    if (state === 'skipped') this.row('-', `${name}   (skipped)`, '');
    else this.row(this.mark(state === 'passed'), name, '');
    this.heldGroupLines.push(...this.heldTestLines.slice(heldCount));
  }

  private describePrints(): readonly string[] {
    if (this.results.every(({prints}) => prints === undefined)) return [];
    const {printLines} = require('./print-lines') as
      typeof import('./print-lines');
    return printLines(this.results, this.options);
  }

  private writeSummary(lines: readonly SummaryLine[]): void {
    for (const {hasPassed, text} of lines) {
      if (!this.hasSummaryLines) this.write(['']);
      this.hasSummaryLines = true;
      this.write([`${this.mark(hasPassed)} ${this.clean(text)}`]);
    }
  }

  private start(): void {
    if (this.begun) return;
    this.begun = true;
    const {subject} = this.options;
    if (subject !== undefined) this.write([this.clean(`Subject: ${subject}`)]);
  }

  private finishLab(): void {
    if (this.lab === null) return;
    const tests = this.testsOfLab;
    const waiting = tests.filter((test): test is ScenarioResult =>
      'verdict' in test && test.verdict === 'not written');
    const unwritten = waiting.length > 0 ? ['', ...unwrittenLines(waiting, this.options)] : [];
    const stopped = tests.filter(test => 'verdict' in test && failedToLoad(test.shown)).length;
    if (stopped > 0) {
      this.print('', `  ${this.mark(false)} ${counted(stopped, 'test')} could not run`);
    }
    this.print(...unwritten);
    const heading = this.paint.bold(this.clean(headingOf(this.lab)));
    const groups = groupLines(tests, this.options, this.width);
    this.heldGroupLines.push('', heading, ...groups, ...unwritten);
    // A lab that is not begun gets no line.
    const postponed = this.options.postponed?.filter(test => test.lab === this.lab?.lab &&
      test.part === this.lab.part);
    const run = {knowsScore: knowsScore({options: this.options, unreached: this.unreachedTests})};
    if (waiting.length < tests.length) this.heldLabLines.push(labLine(tests, postponed, run));
    if (this.options.isSummary === true) this.writeSummary(this.heldLabLines.splice(0));
    this.testsOfLab = [];
    this.lab = null;
    this.headings = [];
  }

  /** Prints those of the headings around a test that differ from the last test's. */
  private heading(path: readonly string[], level: number): void {
    const same = path.findIndex((name, depth) => name !== this.headings[depth]);
    if (same === -1 && path.length === this.headings.length) return;
    const from = same === -1 ? path.length : same;
    if (from === 0) this.print('');
    path.slice(from).forEach((name, offset) => {
      this.print(...this.fit('  '.repeat(level + from + offset), name));
    });
    this.headings = path;
  }

  private mark(hasPassed: boolean): string {
    return hasPassed ? this.paint.green(this.clean('✔')) : this.paint.red(this.clean('✘'));
  }

  /** A line of a test: its mark, its title, and what it cost at the right edge. */
  private row(mark: string, title: string, right: string): void {
    const depth = this.lab === null ? this.headings.length : 2;
    const lines = this.fit(`${'  '.repeat(depth)}${mark} `, title);
    const {brief, isSelection, size} = this.options;
    const gap = this.width - visibleWidth(lines.at(-1)!) - right.length;
    const isTooWide = gap < GAP_MIN;
    if (right === '' || isTooWide && brief && !isSelection) return this.print(...lines);
    const dimmed = this.paint.dim(right);
    if (isTooWide && size !== undefined) {
      return this.print(...lines, ' '.repeat(Math.max(0, this.width - right.length)) + dimmed);
    }
    this.print(...lines.with(-1, lines.at(-1)! + ' '.repeat(Math.max(GAP_MIN, gap)) + dimmed));
  }

  /** A terminal would break a line inside a word. A pipe gets it whole, so that grep finds it. */
  private fit(margin: string, text: string): Lines {
    const {size} = this.options;
    if (size === undefined) return [margin + this.clean(text)];
    const indent = visibleWidth(margin);
    return wrap(this.clean(text), Math.max(1, size.columns - indent))
      .map((line, position) => (position === 0 ? margin : ' '.repeat(indent)) + line);
  }

  private get width(): number {
    return Math.max(WIDTH_MIN, Math.min(WIDTH, this.options.size?.columns ?? WIDTH));
  }

  private clean(text: string): string {
    return tidy(text, this.options);
  }

  private print(...lines: readonly string[]): void {
    const {brief = false, isSummary = false} = this.options;
    if (brief || isSummary) this.heldTestLines.push(...lines);
    else this.write(lines);
  }

  private write(lines: readonly string[]): void {
    if (lines.length === 0) return;
    this.linesWritten += lines.length;
    this.options.write(lines.map(line => `${line}\n`).join(''));
  }
}

/** What a passing scenario cost; a scenario without a world cost nothing worth a word. */
function costs(result: ScenarioResult): string {
  const {virtualMs, requests, bytes} = result.shown;
  const parts = result.seedsRun > 1 ? [`seeds=${result.seedsRun}`] : [];
  if (virtualMs > 0) parts.push(`t=${Math.round(virtualMs)}ms`.padStart(9));
  if (requests > 0) parts.push(`rpcs=${requests}`.padStart(9));
  if (bytes > 0) parts.push(sizeOf(bytes).padStart(7));
  return parts.join('  ');
}

/** '800 B', '14 kB', '1.2 MB'. */
function sizeOf(bytes: number): string {
  if (bytes < 1_000) return `${bytes} B`;
  if (bytes < 1_000_000) return `${Math.round(bytes / 1_000)} kB`;
  return `${(bytes / 1_000_000).toFixed(1)} MB`;
}
