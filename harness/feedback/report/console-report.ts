/**
 * The report of a whole run, as it is printed on the console.
 *
 * Promises: it looks as a person asked, or as the terminal can show it. What a pipe has not taken
 * yet is not lost if the process ends next.
 * Read next: lab-report.ts, for all its text.
 */
import type {ScenarioDefinition} from '../../scenario/definition';
import type {ScenarioResult} from '../../scenario/outcome';
import type {LabReportOptions} from './lab-report';
import {LabReport} from './lab-report';
import type {Look} from './look';
import {output} from './output';
import type {ExplainedProblems, ProblemTeller} from './problem-lines';
import type {ReportEnd, TypeErrorLine} from './report-ending';
import type {Verdicts} from './since-last-run';

/** The tests of a step, before any of them has had its turn. */
export interface TestsAhead {
  readonly tests: readonly ScenarioDefinition[];
  /** This one is known to fail. */
  readonly failed: ScenarioDefinition;
  /** The result is kept for the test's turn. A test that is left out after a loop has none. */
  readonly run: (test: ScenarioDefinition) => Promise<ScenarioResult | undefined>;
}

export interface ConsoleReportOptions extends Partial<LabReportOptions> {
  /** Asked for when all tests are over; may wait for a compiler that runs beside them. */
  readonly typeErrors?: () => readonly TypeErrorLine[] | Promise<readonly TypeErrorLine[]>;
  /** Asked for when all tests are over. Undefined if none has failed. */
  readonly explain?:
    (look: Look, tellFirst?: ProblemTeller) => Promise<ExplainedProblems | undefined>;
  /** Only a step has this. It returns undefined unless the first problem is sure already. */
  readonly explainEarly?:
    ((look: Look, ahead: TestsAhead) => Promise<ExplainedProblems | undefined>) | undefined;
  /** Asked for before the first test. These tell of earlier steps that an edit has broken. */
  readonly openingLines?: (look: Look) => Promise<readonly string[] | undefined>;
  /** Asked for after `nextLines`. These tell of broken steps among the run's own tests. */
  readonly brokenLines?: (look: Look) => readonly string[] | undefined;
  readonly nextLines?: (look: Look) => Promise<readonly string[] | undefined>;
  /** Verdicts of the run before, if somebody watches. */
  readonly before?: Verdicts | undefined;
  /** Ends a run that a later save has overtaken. */
  readonly signal?: AbortSignal | undefined;
  /** Whether a lab runs as it is, with no wish for more. */
  readonly isWhole?: boolean;
  /** Real time since the command began. */
  readonly clockMs?: () => number;
}

/** A report that has not begun. Options from the command line arrive as text. */
export function openReport(
  options: ConsoleReportOptions, Report: typeof LabReport = LabReport,
): LabReport {
  return new Report({
    write: output.print,
    ...options.write === undefined && {erase: output.erase, size: output.size()},
    ...options,
    ...output.look({plain: isOn(options.plain)}),
    ...options.colour === undefined ? {} : {colour: isOn(options.colour)},
  });
}

export async function endReport(report: LabReport, options: ConsoleReportOptions): Promise<void> {
  output.showProgress('Checking types');
  const typeErrors = await options.typeErrors?.() ?? [];
  const {plain, colour} = report.options;
  const nextLines = await options.nextLines?.({plain, colour});
  if (!report.hasStoppedTests) report.notice(options.brokenLines?.({plain, colour}));
  const describeEnd = (): ReportEnd => {
    options.signal?.throwIfAborted();
    const tookMs = options.clockMs?.();
    return {typeErrors, nextLines, before: options.before, ...tookMs !== undefined && {tookMs}};
  };
  const explained = await options.explain?.({plain, colour}, async known => {
    report.tellFirst({...describeEnd(), explained: known});
    if (options.write === undefined) await output.flush();
  });
  report.end({...describeEnd(), explained});
  if (options.write === undefined) await output.flush();
}

function isOn(value: unknown): boolean {
  return value !== undefined && value !== false && value !== 'false';
}
