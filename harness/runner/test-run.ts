/**
 * The run behind `flotilla test`: scenarios of labs, and in the kit's own repository its tests.
 *
 * Read next: run-setup.ts; mocha/mocha-tests.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {notes, root} from '../host/surroundings';
import {Watchdog} from '../host/limits/watchdog';
import type {ExplainedProblems} from '../feedback/report/problem-lines';
import type {Verdicts} from '../feedback/report/since-last-run';
import type {ScenarioDefinition} from '../scenario/definition';
import {listUsedFiles} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import type {ScenarioResult} from '../scenario/outcome';
import {subjectForLab} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import type {TypeError} from '../scenario/errors/type-check';
import type {EndedRun, FailedUnitTest, LastRunNote} from './replay/last-run';
import {runWithMocha} from './mocha/mocha-tests';
import type {ProgressStore} from './progress-store';
import type {RunProgress} from './run-progress';
import {keepVerdicts, setUpRun} from './run-setup';
import type {RunSetup} from './run-setup';
import type {ChosenSpecs} from './spec-choice';
import {hostFor, noticeSlowTests} from './subject-host';
import type {TestOptions} from './test-options';

/**
 * True if a test of this checkout has started the command. The variable is read before any test
 * loads, because a command that runs such tests then sets it for them (mocha-run.ts).
 */
const IS_UNDER_TEST = process.env['FLOTILLA_TESTED_KIT'] === root;

export type ResultsByTest = ReadonlyMap<ScenarioDefinition, ScenarioResult>;

export interface Judgement {
  /** These come before the report. */
  readonly lines: readonly string[];
  readonly reported: ResultsByTest;
}

export interface TestRun {
  readonly named: readonly NamedLab[];
  /** What a person called them; none if everything is to run. */
  readonly words: readonly string[];
  /** The files to run, if the words name more than labs. */
  readonly specs?: ChosenSpecs | undefined;
  readonly subject: Subject;
  readonly seeds: readonly number[] | undefined;
  readonly options: TestOptions;
  /** Runs beside the tests. */
  readonly typesChecked: Promise<readonly TypeError[]>;
  /** Keeps the verdicts for the run that follows a save. */
  readonly lastRun?: LastRun | undefined;
  /** How long somebody has been waiting. */
  readonly clockMs: () => number;
  /** Lines that the command prints before and after the report. */
  readonly linesAround?: number;
  /** Sees all results before anything is printed. */
  readonly judge?: (results: ResultsByTest) => Judgement;
  /** This is told of each failure outside the scenarios. */
  readonly onUnitTestFailure?: (failed: FailedUnitTest) => void;
  /** A run without it records nothing, and leaves no note for `replay last`. */
  readonly progress?: Pick<RunProgress, 'store' | 'isUnsaved' | 'noteLoopSkip' |
    'select' | 'isOnShortWay' | 'postpone' | 'recheck' | 'finish' | 'brokenLines' | 'historyFor'>;
}

/** Verdicts that are kept from one run to the next, while somebody watches. */
export interface LastRun {
  verdicts?: Verdicts;
  signal?: AbortSignal;
  progress?: RunProgress;
  /** True if the watch goes on to the next step once this run passes. */
  movesOn?: boolean;
}

/** Whether all passed, whatever the types say. @throws WrongUse if nothing can run. */
export async function runTests(run: TestRun): Promise<boolean> {
  const watchdog = Watchdog.start();
  noticeSlowTests(watchdog);
  const host = await hostFor(run.subject, watchdog);
  const setup = setUpRun(run, host, watchdog);
  try {
    return await runAndNote(run, setup);
  } finally {
    const results = [...setup.definitionsByResult.keys()];
    if (run.lastRun !== undefined) keepVerdicts(run.lastRun, results);
    await host.close();
    void watchdog?.stop();
  }
}

/** Returns the file that has the note of a subject's last run. */
export function findLastRunFile({folder}: ProgressStore): string {
  return path.join(notes.folderFor('last-run'), `${path.basename(folder)}.v1`);
}

/** Runs the tests, and leaves the note for `replay last`. Returns whether all passed. */
async function runAndNote(run: TestRun, setup: RunSetup): Promise<boolean> {
  let explained: ExplainedProblems | undefined;
  let failedUnitTest: FailedUnitTest | undefined;
  const explain: RunSetup['shown']['explain'] = async (look, tellFirst) => {
    explained = await setup.shown.explain?.(look, tellFirst);
    return explained;
  };
  const noteCutShort = (): void => writeNote(run, {kind: 'cut short'});
  const explainEarly: RunSetup['shown']['explainEarly'] = async (look, ahead) => {
    const told = await setup.shown.explainEarly?.(look, ahead);
    if (told === undefined) return undefined;
    await prepareEarlyPart(run, setup, told);
    // That problem can be replayed however the run ends.
    process.off('exit', noteCutShort);
    return told;
  };
  const onUnitTestFailure = (failed: FailedUnitTest): void => {
    failedUnitTest ??= failed;
  };
  process.once('exit', noteCutShort);
  const shown = {...setup.shown, explain, explainEarly};
  const hasFailed = await runWithMocha(
    {...run, onUnitTestFailure}, {...setup, shown}, filesGone(run))
    .finally(() => process.off('exit', noteCutShort));

  if (!leavesNote(run)) return !hasFailed;
  const results = [...setup.definitionsByResult.keys()];
  const ended = {results, explained, failedUnitTest, program: run.subject.namedProgram};
  writeNote(run, await describeEnd(run, ended));
  return !hasFailed;
}

async function prepareEarlyPart(
  run: TestRun, {shown}: RunSetup, explained: ExplainedProblems,
): Promise<void> {
  // A terminal erases the early part later, so no notice may be printed below it.
  if (shown.screen !== undefined) noticeSlowTests(undefined);
  // The student may press Ctrl-C as soon as they have read the problem, and then replay it.
  const {failures: results} = explained.problems[0]!;
  const ended = {results, explained, failedUnitTest: undefined, program: run.subject.namedProgram};
  if (leavesNote(run)) writeNote(run, await describeEnd(run, ended));
}

function leavesNote({progress, specs}: TestRun): boolean {
  return progress !== undefined && !IS_UNDER_TEST && specs?.labs.length !== 0;
}

function writeNote(run: TestRun, note: LastRunNote): void {
  if (leavesNote(run)) notes.write(findLastRunFile(run.progress!.store), JSON.stringify(note));
}

async function describeEnd({typesChecked}: TestRun, ended: EndedRun): Promise<LastRunNote> {
  const {results, failedUnitTest} = ended;
  if (failedUnitTest !== undefined || results.some(({verdict}) => verdict !== 'passed')) {
    const {findFirstFailure} = require('./replay/last-run') as typeof import('./replay/last-run');
    return findFirstFailure(ended);
  }
  const [typeError] = await typesChecked;
  return {kind: 'passed', lastLab: Math.max(-1, ...results.map(({lab}) => lab)), typeError};
}

/** Files of the labs asked for, and of those that they need, that the subject does not have. */
export function filesGone({named, subject}: Pick<TestRun, 'named' | 'subject'>): readonly string[] {
  const inTypeScript = named.map(({lab}) => lab)
    .filter(lab => subjectForLab(subject, lab.number).program === undefined);
  return listUsedFiles(inTypeScript)
    .filter(file => !fs.existsSync(path.join(subject.folder, file)));
}
