/**
 * A mocha reporter that hands scenarios and plain tests to one report. Its caller ends that report.
 *
 * A test that carries `flotilla` is a scenario: what it came to is in there, whatever mocha thinks.
 * All others are printed by their titles. A reason for skipping goes into `skipReason`.
 * Promises: thin; all text is lab-report.ts's. Nothing here measures time.
 * Read next: feedback/report/console-report.ts.
 */
import type {TestWithResult} from '../../scenario/mocha-bridge';
import type {LabReport} from '../../feedback/report/lab-report';
import type {PlainTest} from '../../feedback/report/plain-test';

export interface FlotillaTest extends TestWithResult {
  /** A lab's example has its file here, as the report names it. */
  exampleFile?: string;
  skipReason?: string;
}

export interface ReporterOptions {
  readonly report: LabReport;
}

const NO_STATS: Mocha.Stats = {suites: 0, tests: 0, passes: 0, pending: 0, failures: 0};

export class FlotillaReporter implements Mocha.reporters.Base {
  readonly stats: Mocha.Stats;
  readonly failures: Mocha.Test[] = [];
  private readonly report: LabReport;

  constructor(readonly runner: Mocha.Runner, {reporterOptions}: Mocha.MochaOptions) {
    this.stats = runner.stats ?? NO_STATS;
    this.report = (reporterOptions as ReporterOptions).report;
    runner.on('pass', test => this.add(test, 'passed'));
    runner.on('fail', (test, error) => this.add(test, 'failed', error));
    runner.on('pending', test => this.add(test, 'skipped'));
  }

  epilogue(): void {
    // The caller ends the report.
  }

  private add(test: Mocha.Test & FlotillaTest, state: PlainTest['state'], error?: unknown): void {
    const {flotilla, leftOut, scenario, exampleFile, skipReason: reason} = test;
    if (state === 'failed') this.failures.push(test);
    if (leftOut !== undefined) return this.report.notRun(leftOut);
    if (flotilla !== undefined) return this.report.result(flotilla);
    // The runner tells the error that kept a scenario from its verdict.
    if (scenario !== undefined && state === 'failed') return;
    // A failed test has said why the example cannot run yet. A passing run must name it.
    if (exampleFile !== undefined && state === 'skipped' && this.failures.length > 0) return;
    const path = test.titlePath();
    this.report.plainTest({
      path: path.slice(0, -1), title: path.at(-1) ?? '', state, error,
      ...state === 'failed' && test.file !== undefined && {file: test.file},
      ...reason === undefined ? {} : {reason}, ...exampleFile === undefined ? {} : {exampleFile},
    });
  }
}
