/**
 * What `npm test -- <lab>` prints, while the results come in.
 *
 * A line a passing scenario; failures are numbered where they happen and told in full at the end;
 * scenarios that wait for a function are told once a function.
 * Promises: two runs of the same code print the same text but for the one line that says how long
 * it took. The last line is 'N passed, N failed', with ', N skipped' if any test was skipped.
 * Read next: report-ending.ts.
 */
import type {FixFirst} from '../scenario/fix-first';
import {headingOf} from '../scenario/outcome';
import type {LabName, ScenarioResult} from '../scenario/outcome';
import type {NumberedFailure} from './failures-alike';
import type {LabInBrief} from './lab-in-brief';
import type {Look, Paint} from './look';
import {paintFor, tidy} from './look';
import type {PlainTest} from './plain-test';
import type {NotRun, ReportEnd} from './report-ending';
import {endingLines, failuresInFull, failureTexts, inShortLines} from './report-ending';
import {partLines, passedLabLine} from './run-summary';
import type {SummaryLine} from './run-summary';

const WIDTH = 100;

export interface LabReportOptions extends Look {
  /** Whether a lab of which something fails says little of what passes. */
  readonly brief?: boolean;
  /** Whether a lab that passes, and each part of the kit, get one line in all. */
  readonly isSummary?: boolean;
  /** Whether the first failure is also named at once, in a few lines. */
  readonly hasNews?: boolean;
  readonly write: (text: string) => void;
  /** What is tested and who said so: 'reference (from package.json)'. */
  readonly subject?: string;
  /** The names of labs by number, so that a lab not run can be pointed to. */
  readonly labNames?: ReadonlyMap<number, string>;
  /** Where the picture of a failure was written, if it was. */
  readonly tracePathOf?: (result: ScenarioResult) => string | null;
  /** Adds what takes further runs to a failure that will be told in full, and writes its trace. */
  readonly complete?: (result: ScenarioResult) => Promise<ScenarioResult>;
}

/** A failure that was told, and the same in few steps. */
export interface ShortFailure {
  readonly result: ScenarioResult;
  readonly lines: readonly string[];
}

export class LabReport {
  private readonly paint: Paint;
  private readonly results: ScenarioResult[] = [];
  private readonly plainTests: PlainTest[] = [];
  private readonly failures: NumberedFailure[] = [];
  private readonly left: NotRun[] = [];
  private readonly labNames: Map<number, string>;
  private waiting: ScenarioResult[] = [];
  private lab: LabName | null = null;
  private headings: readonly string[] = [];
  private begun = false;
  private areFailuresTold = false;
  private isProblemTold = false;
  /** Lines of a lab of which nothing has failed yet; null if they need not wait. */
  private held: string[] | null = null;
  private inBrief: LabInBrief | null = null;
  private labPasses = 0;
  /** In a summary, the current lab's full text waits here for as long as all of it passes. */
  private passing: {readonly lines: string[]; readonly results: ScenarioResult[]} | null = null;
  private isInSummaryLines = false;

  constructor(private readonly options: LabReportOptions) {
    this.paint = paintFor(options);
    this.labNames = new Map(options.labNames ?? []);
  }

  /** The results that follow are this lab's. */
  begin(lab: LabName): void {
    if (this.lab !== null && headingOf(this.lab) === headingOf(lab)) return;
    this.finishLab();
    this.start();
    this.lab = lab;
    if (this.options.isSummary === true) this.passing = {lines: [], results: []};
    this.labNames.set(lab.lab, lab.labName);
    this.print('', this.paint.bold(this.clean(headingOf(lab))));
    if (this.options.brief !== true) return;
    this.held = [];
  }

  /** One scenario is over. Begins its lab if nobody did. */
  result(result: ScenarioResult): void {
    if (result.verdict === 'failed') this.news(result);
    this.begin(result);
    this.results.push(result);
    if (result.verdict === 'passed') this.passing?.results.push(result);
    else this.tellLabInFull();
    if (result.verdict === 'not written') {
      this.waiting.push(result);
      return;
    }
    const isFailed = result.verdict === 'failed';
    if (isFailed && this.held !== null) {
      this.release([]);
      const {LabInBrief} = require('./lab-in-brief') as typeof import('./lab-in-brief');
      this.inBrief = new LabInBrief();
    }
    const hasTitle = isFailed && this.inBrief?.fail(this.failures.length + 1) === true;
    if (!isFailed) this.labPasses++;
    // From here on, what passes is only counted.
    if (this.inBrief !== null && !hasTitle) {
      if (isFailed) this.failures.push({result, number: this.failures.length + 1});
      return;
    }
    this.heading([`${result.section}  ${result.group}`.trim()], 1);
    if (isFailed) {
      this.failLine(result.title, {result});
      return;
    }
    this.passLine(result.title, costs(result));
    const {remark} = result.shown;
    if (remark !== undefined) this.print(this.clean(`      ${remark}`));
    const trace = this.options.tracePathOf?.(result) ?? null;
    if (trace !== null) this.print(this.clean(`      ${trace}`));
  }

  /** Prints a result ahead of all that waits, unless a problem has been printed so. */
  news(result: ScenarioResult): void {
    if (this.options.hasNews !== true || this.isProblemTold) return;
    this.isProblemTold = result.verdict === 'failed';
    this.start();
    const {newsLines} = require('./news-lines') as typeof import('./news-lines');
    this.write(['', ...newsLines(result, this.options)]);
  }

  /** One scenario was left out. */
  notRun(one: NotRun): void {
    this.begin(one);
    this.tellLabInFull();
    this.left.push(one);
    if (one.loop === undefined || this.left.find(({loop}) => loop !== undefined) !== one) return;
    this.print(this.clean('    - the rest did not run: the code does not end, or takes too long'));
  }

  /** One test that is no scenario is over. */
  plainTest(test: PlainTest): void {
    if (this.lab !== null) this.finishLab();
    this.start();
    this.plainTests.push(test);
    if (this.options.isSummary === true && test.state !== 'failed') return;
    this.heading(test.path, 0);
    if (test.state === 'passed') this.passLine(test.title, '');
    else if (test.state === 'failed') this.failLine(test.title, {test});
    else this.row('-', `${test.title}   (skipped)`, '');
  }

  /**
   * All failures, and what can be told of one of them in few steps, once it is found.
   *
   * @param fixFirst the function or lab to mend before all else, if that is known.
   */
  async tellFailures(
    inShort?: (look: Look) => Promise<ShortFailure | undefined>, fixFirst?: FixFirst,
  ): Promise<void> {
    this.finishTests();
    this.areFailuresTold = true;
    this.print(...failuresInFull(await this.completedFailures(fixFirst), this.options, fixFirst));
    const short = await inShort?.(this.options);
    const told = this.failures.find(({result}) => result !== undefined && result === short?.result);
    if (short === undefined || told === undefined) return;
    this.print(...inShortLines(told, short.lines, this.options));
  }

  /** Everything is over: failures if they are not told yet, type errors, points, and the sum. */
  end(end: ReportEnd = {}): void {
    if (!this.areFailuresTold) this.finishTests();
    const {options, results, plainTests, failures} = this;
    if (!this.areFailuresTold) this.print(...failuresInFull(failures, options, end.fixFirst));
    this.print(...endingLines({results, plainTests, notRun: this.left, end, options}));
  }

  private async completedFailures(fixFirst?: FixFirst): Promise<readonly NumberedFailure[]> {
    const {failures, options: {complete}} = this;
    if (complete === undefined || failures.length === 0) return failures;
    const completed = [...failures];
    for (const {number, result} of failureTexts().failuresToTell(failures, fixFirst)) {
      if (result !== undefined) completed[number - 1] = {number, result: await complete(result)};
    }
    return completed;
  }

  private finishTests(): void {
    this.finishLab();
    this.start();
    if (this.options.isSummary === true) partLines(this.plainTests).forEach(this.summaryLine, this);
  }

  private summaryLine({hasPassed, text}: SummaryLine): void {
    const mark = hasPassed ? this.paint.green(this.clean('✔')) : this.paint.red(this.clean('✘'));
    this.print(...this.isInSummaryLines ? [] : [''], `${mark} ${this.clean(text)}`);
    this.isInSummaryLines = true;
  }

  /** Something in the current lab has not passed, so a summary's one line would not do. */
  private tellLabInFull(): void {
    const lines = this.passing?.lines ?? [];
    this.passing = null;
    this.write(lines);
  }

  private start(): void {
    if (this.begun) return;
    this.begun = true;
    const {subject} = this.options;
    if (subject !== undefined) this.print(this.clean(`Subject: ${subject}`));
  }

  /** Prints what has waited, or other lines in its place. */
  private release(lines: readonly string[] | null = this.held): void {
    this.held = null;
    this.headings = [];
    this.print(...lines ?? []);
  }

  private finishBrief(): void {
    if (this.held !== null) this.release();
    const {failed = [], passed = []} = this.inBrief?.ending(this.labPasses) ?? {};
    this.labPasses = 0;
    this.inBrief = null;
    const told = [
      [this.paint.red(this.clean('✘')), failed], [this.paint.green(this.clean('✔')), passed],
    ] as const;
    for (const [mark, lines] of told) {
      this.print(...lines.map((line, n) => `  ${n === 0 ? mark : ' '} ${this.clean(line)}`));
    }
  }

  private finishLab(): void {
    this.finishBrief();
    const passed = this.passing?.results ?? [];
    this.passing = null;
    if (passed.length > 0) this.summaryLine(passedLabLine(passed));
    const lines = this.waiting.length === 0 ? [] :
      (require('./not-written') as typeof import('./not-written'))
        .notWrittenLines(this.waiting, this.labNames);
    if (lines.length > 0) this.print('', ...lines.map(line => this.clean(`  ${line}`)));
    this.waiting = [];
    this.lab = null;
    this.headings = [];
  }

  /** Prints those of the headings around a test that differ from the last test's. */
  private heading(path: readonly string[], level: number): void {
    const same = path.findIndex((name, depth) => name !== this.headings[depth]);
    if (same === -1 && path.length === this.headings.length) return;
    const from = same === -1 ? path.length : same;
    const isTight = this.inBrief !== null && this.headings.length > 0;
    if (from === 0 && !isTight) this.print('');
    path.slice(from).forEach((name, offset) => {
      this.print(this.clean(`${'  '.repeat(level + from + offset)}${name}`));
    });
    this.headings = path;
  }

  private passLine(title: string, right: string): void {
    this.row(this.paint.green(this.clean('✔')), title, right);
  }

  private failLine(title: string, failed: Omit<NumberedFailure, 'number'>): void {
    const number = this.failures.length + 1;
    this.failures.push({...failed, number});
    this.row(this.paint.red(this.clean('✘')), `${number}) ${title}`, '');
  }

  /** A line of a test: its mark, its title, and what it cost at the right edge. */
  private row(mark: string, title: string, right: string): void {
    const depth = this.lab === null ? this.headings.length : 2;
    const text = `${'  '.repeat(depth)}${mark} ${this.clean(title)}`;
    const seen = text.replace(/\u001b\[\d+m/g, '').length;
    const gap = Math.max(3, WIDTH - seen - right.length);
    this.print(right === '' ? text : `${text}${' '.repeat(gap)}${this.paint.dim(right)}`);
  }

  private clean(text: string): string {
    return tidy(text, this.options);
  }

  private print(...lines: readonly string[]): void {
    const waiting = this.held ?? this.passing?.lines;
    if (waiting === undefined) this.write(lines);
    else waiting.push(...lines);
  }

  private write(lines: readonly string[]): void {
    if (lines.length === 0) return;
    this.isInSummaryLines = false;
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
