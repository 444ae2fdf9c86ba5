/**
 * A run of mocha with one of its own reporters, for `flotilla test --reporter`.
 *
 * Promises: only that reporter writes to stdout. It sees all tests, so they run in this process.
 * Read next: mocha-tests.ts; mocha-failure.ts.
 */
import {
  findLoadErrors, listOtherTypeErrors, loadReportLines,
} from '../../feedback/report/load-report';
import {explainForMocha, writePrints} from './mocha-failure';
import {output} from '../../feedback/report/output';
import {ownCodeReader} from '../../feedback/failure/own-code';
import type {PostponedTest} from '../../feedback/report/postponed-lines';
import {postponedNotes, typeErrorLines} from '../../feedback/report/report-ending';
import type {NotRun} from '../../feedback/report/report-ending';
import {chooseQuotes} from '../../feedback/failure/report-quotes';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {ScenarioResult} from '../../scenario/outcome';
import type {MochaExplanation} from '../../scenario/registry';
import {progress} from '../../system/progress';
import type {ChosenTests, LoadedTest} from './mocha-choice';
import type {MochaFiles} from './mocha-files';
import type {ReportedRun} from './mocha-tests';
import type {RunSetup} from '../run-setup';
import type {TestRun} from '../test-run';
import {Turns} from '../turns';

export class OtherReporterRun implements ReportedRun {
  readonly files: readonly string[];
  readonly settings: Mocha.MochaOptions;
  private readonly turns: Turns;
  private postponed: readonly PostponedTest[] = [];

  constructor(
    private readonly run: TestRun, private readonly setup: RunSetup,
    {labs, examples, kit}: MochaFiles,
  ) {
    const {reporter, reporterOption, plain} = run.options;
    this.files = [...labs, ...examples, ...kit];
    this.settings = {
      reporter, reporterOptions: parseReporterOptions(reporterOption),
      ...plain === true && {color: false},
    };
    this.turns = new Turns(setup.running, {
      onLoopSkip: test => run.progress?.noteLoopSkip(test), signal: setup.shown.signal,
    });
    // The test's line may lie deep in a stack. Mocha's own command lifts this limit too.
    Error.stackTraceLimit = Infinity;
  }

  open(_mocha: Mocha, {tests, postponed}: ChosenTests): Promise<readonly LoadedTest[]> {
    this.postponed = postponed;
    return Promise.resolve(tests);
  }

  take(definition: ScenarioDefinition): Promise<ScenarioResult | NotRun> {
    return this.turns.take(definition);
  }

  explain(result: ScenarioResult): MochaExplanation {
    const {running: {subject}, shown} = this.setup;
    const {plain} = output.look({plain: this.run.options.plain === true});
    const tracePath = shown.tracePathOf?.(result) ?? undefined;
    return {lines: explainForMocha(result, {plain, tracePath}, subject), subject};
  }

  async finishOtherWork(): Promise<void> {
    await this.run.typesChecked;
  }

  /** Prints, type errors and notes go to stderr. */
  async end(): Promise<number> {
    const {definitionsByResult, running: {subject}} = this.setup;
    const results = [...definitionsByResult.keys()];
    const look = {plain: this.run.options.plain === true, colour: false};
    const shown = {...this.setup.shown, postponed: this.postponed, ...look};
    progress.hide();
    writePrints(results, shown);
    // This call records the student's progress.
    await shown.nextLines?.(look);
    const allTypeErrors = await this.run.typesChecked;
    const read = ownCodeReader(subject);
    const loadErrors = findLoadErrors(results, allTypeErrors, subject);
    const typeErrors = listOtherTypeErrors(allTypeErrors, loadErrors);
    const quotes = chooseQuotes({failures: [], typeErrors}, read);
    const lines = [
      ...loadReportLines(loadErrors, read, look),
      ...typeErrorLines(typeErrors, {...look, quotes}, {isFitted: false}),
      ...postponedNotes(shown, {isFitted: false}),
    ];
    process.stderr.write(lines.map(line => `${line}\n`).join(''));
    return 0;
  }
}

/** The syntax is mocha's: 'output=report.xml,showRelativePaths'. */
function parseReporterOptions(texts: readonly string[] = []): object {
  return Object.fromEntries(texts.flatMap(text => text.split(/ *, */)).map(pair => {
    const [key, ...value] = pair.split('=');
    return [key, value.length === 0 ? true : value.join('=')];
  }));
}
