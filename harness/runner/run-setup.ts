/**
 * Sets up a run of tests and its report, for a terminal or a browser.
 *
 * Read next: test-run.ts; turns.ts; experiments/run-explainer.ts.
 */
import type {Host} from '../host/box';
import {fileSystem, path, root} from '../host/surroundings';
import type {Guard} from '../host/limits/watchdog';
import type {CodeReader} from '../feedback/failure/code-quote';
import type {ConsoleReportOptions} from '../feedback/report/console-report';
import {output} from '../feedback/report/output';
import {USUAL_TERMINAL_ROWS, paintFor} from '../feedback/report/look';
import type {Look} from '../feedback/report/look';
import {verdictsOf} from '../feedback/report/since-last-run';
import {allLabs} from '../scenario/labs';
import type {ScenarioDefinition} from '../scenario/definition';
import {failedToLoad} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {RerunBudget} from '../scenario/reruns/rerun-budget';
import type {ResultOptions} from '../scenario/results';
import {describeProgram} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {subjectOptions} from '../scenario/token';
import {computedOnce} from '../system/computed-once';
import {testCommandHere} from '../system/npm-test';
import {shellOption, shellWord} from '../system/shell-option';
import type {FinishedRun} from './experiments/explain-problems';
import {MINE} from './own-scenarios';
import type {RunningTests} from './experiments/run-explainer';
import {testsKitSolution} from './run-progress';
import {WATCH_LINES, isSelection, isVerbose, isWholeStep} from './test-options';
import type {TestOptions} from './test-options';
import {TRACE_EVENTS_MAX, TraceWriter} from './replay/trace-writer';
import {isWarmUp, labWord} from '../scenario/stories/lab-words';
import {writeTestCommand} from '../system/test-command';
import type {LastRun, TestRun} from './test-run';

/** The cursor takes the last row. The report itself adapts to a shorter terminal. */
const SCREEN_ROWS = USUAL_TERMINAL_ROWS - 1;

export interface RunSetup extends Pick<FinishedRun, 'definitionsByResult' | 'running'> {
  readonly shown: ConsoleReportOptions;
}

export function setUpRun(run: TestRun, host: Host, watchdog: Guard | undefined): RunSetup {
  const {subject, seeds, options} = run;
  const all = options.trace === true;
  const budget = new RerunBudget();
  const traces = new TraceWriter({subject, host, all, budget: budget.share(TRACE_EVENTS_MAX)});
  const definitionsByResult = new Map<ScenarioResult, ScenarioDefinition>();
  const running: ResultOptions = {
    subject, host, seeds, explain: false, budget, keepsPrints: true,
    onResult: async (definition, result) => {
      definitionsByResult.set(result, definition);
      output.showProgress(`${definitionsByResult.size} tests are done`);
      // The warm-up's page says to reload the picture after a fix.
      if (all || isWarmUp(result.lab)) await traces.write(definition, result);
    },
  };
  const shown = reportOptions(run, {definitionsByResult, running, traces, watchdog});
  return {definitionsByResult, running, shown};
}

function reportOptions(run: TestRun, tests: RunningTests): ConsoleReportOptions {
  const {options, typesChecked, clockMs, lastRun, linesAround = 0} = run;
  const brief = !isVerbose(options);
  const signal = lastRun?.signal;
  const loadExplainer = computedOnce(() => {
    const {RunExplainer} = require('./experiments/run-explainer') as
      typeof import('./experiments/run-explainer');
    return new RunExplainer(run, tests);
  });
  return {
    subject: subjectLine(run),
    labNames: new Map(allLabs().map(lab => [lab.number, lab.name])),
    tracePathOf: result => tests.traces.pathOf(result),
    commandFor: result => commandForTest(result, run), testedSubject: run.subject,
    readCode: readerOnDemand(run.subject), verboseCommand: writeRunCommand(run, ['--verbose']),
    stepCommandFor: result => writeStepCommand(result, run),
    screen: brief ? chooseScreen(run) : undefined, measure: output.size,
    typeErrors: () => typesChecked, clockMs, isWhole: isWholeLab(options), brief,
    isSummary: isSummary(run), hasNews: true, signal, before: lastRun?.verdicts, linesAround,
    plain: options.plain === true, isSelection: isSelection(options), bails: options.bail === true,
    openingLines: async look => run.progress?.recheck(look, {host: tests.running.host, signal}),
    accessLines: () =>
      (run.progress?.isUnsaved || tests.traces.isUnsaved ? output.adviseOnAccess?.() : undefined),
    brokenLines: look => run.progress?.brokenLines(look),
    nextLines: async look => {
      const results = [...tests.definitionsByResult.keys()];
      const lines = run.progress?.finish(results, await typesChecked, look);
      const command = testsKitSolution(run) ? writeSkeletonCommand(run) : undefined;
      return command === undefined ? lines : referenceNote(command, look);
    },
    explainEarly: canExplainEarly(run)
      ? (look, ahead) => loadExplainer().explainEarly(look, ahead) : undefined,
    explain: async (look, tellFirst) => {
      const hasProblem = [...tests.definitionsByResult.keys()]
        .some(({verdict, shown}) => verdict === 'failed' && !failedToLoad(shown));
      return hasProblem ? loadExplainer().explain(look, tellFirst) : undefined;
    },
  };
}

/** In a lab from scratch, the crash that fails the most tests comes first. */
function canExplainEarly({options, named}: TestRun): boolean {
  return isWholeStep(options) && named.every(({lab}) => lab.isFromScratch !== true);
}

/** A step, the warm-up and a watch are read at a glance. A pipe gets the usual report. */
function chooseScreen(run: TestRun): ConsoleReportOptions['screen'] {
  if (!output.isTerminal() || run.judge !== undefined) return undefined;
  if (run.lastRun !== undefined) return {rows: SCREEN_ROWS - WATCH_LINES};
  const isOnlyWarmUp = run.named.length > 0 && run.named.every(({lab}) => isWarmUp(lab.number));
  const isStep = run.options.step !== undefined || isOnlyWarmUp;
  return isStep ? {rows: SCREEN_ROWS, command: writeRunCommand(run)} : undefined;
}

/** A run that passes quotes nothing, and need not load the reader. */
function readerOnDemand(subject: Subject): CodeReader {
  const loadReader = computedOnce(() =>
    (require('../feedback/failure/own-code') as
      typeof import('../feedback/failure/own-code')).ownCodeReader(subject));
  return file => loadReader()(file);
}

/** The command that runs one test again. Undefined for a hidden test, which its replay tells. */
function commandForTest(
  {lab, name, isHidden, shown}: ScenarioResult, {words, seeds, subject}: TestRun,
): string | undefined {
  if (isHidden === true) return undefined;
  const options = [`--id ${name}`];
  if (seeds !== undefined) options.push(`--seed ${shown.seed}`);
  options.push(...subjectOptions(subject.named, subject.namedProgram));
  return writeTestCommand({words: [words.includes(MINE) ? MINE : labWord(lab)], options});
}

/** Undefined if the run has chosen tests or seeds, because the step's command would drop those. */
function writeStepCommand(result: ScenarioResult, run: TestRun): string | undefined {
  const {options: {step, grep, id}, words, seeds, subject, judge, lastRun} = run;
  if (words.includes(MINE) || (step ?? grep ?? id ?? seeds ?? judge) !== undefined) {
    return undefined;
  }
  // A watch's screen asks for a save instead.
  if (lastRun !== undefined && output.isTerminal()) return undefined;
  const {findStepRequest} = require('../feedback/progress/test-steps') as
    typeof import('../feedback/progress/test-steps');
  const request = findStepRequest(result);
  const options = subjectOptions(subject.named, subject.namedProgram);
  return request && testCommandHere({...request, options});
}

/** Undefined for `go-labs`, whose run no test command repeats. */
function writeRunCommand(
  {words, options, subject, judge}: TestRun, added: readonly string[] = [],
): string | undefined {
  if (judge !== undefined) return undefined;
  const kept = (['grep', 'id', 'seed', 'seeds'] as const).flatMap(name => {
    const value = options[name];
    return value === undefined ? [] : shellOption(`--${name}`, value);
  });
  if (options.bail === true) kept.push('--bail');
  return testCommandHere({
    words: words.map(shellWord),
    step: options.step === undefined ? undefined : Number(options.step),
    options: [...kept, ...subjectOptions(subject.named, subject.namedProgram), ...added],
  });
}

/** Writes the command that runs the same labs' tests on the skeleton. */
function writeSkeletonCommand(run: TestRun): string | undefined {
  const {named, specs, options} = run;
  const subject = {...run.subject, named: nameSkeletonHere()};
  const added = options.watch === true ? ['--watch'] : [];
  const isWholeKit = run.words.length === 0 && options.watch !== true;
  const hasKitSpecs = isWholeKit || options.changed !== undefined || (specs?.kit.length ?? 0) > 0;
  if (!hasKitSpecs) return writeRunCommand({...run, subject}, added);
  // The kit's own specs do not test the skeleton, so only the labs are named.
  const words = [...new Set(named.map(({lab}) => labWord(lab.number)))];
  return writeRunCommand({...run, subject, words}, added);
}

/** A project that has installed the kit may have its own `skeleton/`, which only a path names. */
function nameSkeletonHere(): string {
  const folder = path.resolve('skeleton');
  const isOwn = folder !== path.join(root, 'skeleton') && fileSystem.exists(folder);
  return isOwn ? './skeleton' : 'skeleton';
}

/** Without this note, a reader who has edited the skeleton takes the passed tests for their own. */
function referenceNote(skeletonCommand: string, look: Look): readonly string[] {
  const paint = paintFor(look);
  return [
    paint.bold(paint.yellow('This run tested the kit\'s own solution, in reference/.')),
    'It did not test skeleton/. To test that code, run:',
    `  ${paint.bold(skeletonCommand)}`,
  ];
}

/** A run that a save has ended knows only some of the verdicts, so the others stay. */
export function keepVerdicts(lastRun: LastRun, results: readonly ScenarioResult[]): void {
  const verdicts = verdictsOf(results);
  lastRun.verdicts = new Map([...lastRun.verdicts ?? [], ...verdicts]);
}

function subjectLine({subject: {name, program}, named, options}: TestRun): string {
  const hasOtherLabs = named.some(({lab}) => lab.isFromScratch !== true);
  if (program !== undefined && hasOtherLabs) return `${name}, and ${describeProgram(program)}`;
  if (program !== undefined) return describeProgram(program);
  if (options.subject !== undefined) return name;
  return name === 'skeleton' ? 'skeleton (your code)' : `${name} (from package.json)`;
}

/** Whether nothing was asked for but the tests of a lab. */
function isWholeLab({all, rest, trace, verbose, grep, seed, seeds}: TestOptions): boolean {
  return ![all, rest, trace, verbose].includes(true) && (grep ?? seed ?? seeds) === undefined;
}

/** A run of everything prints a line per lab and part. Traces are named in the lines of tests. */
function isSummary({words, options, judge, specs}: TestRun): boolean {
  const {verbose, trace} = options;
  const isOverview = words.length === 0 || judge !== undefined || (specs?.kit.length ?? 0) > 1;
  return isOverview && verbose !== true && trace !== true && !isSelection(options);
}
