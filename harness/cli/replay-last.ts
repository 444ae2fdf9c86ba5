/**
 * Decides what `flotilla replay last` does, from the note of the subject's last run.
 *
 * Promises: a replay changes no note, so the command can be repeated until the tests run again.
 * Read next: runner/replay/last-run.ts; replay.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Standing} from '../feedback/progress/standing';
import {output} from '../feedback/report/output';
import {findShrunkFile, readLastRun} from '../runner/replay/last-run';
import type {FailedScenario, FailedUnitTest, PassedRun} from '../runner/replay/last-run';
import {ProgressStore} from '../runner/progress-store';
import type {ReplayOptions} from '../runner/replay/replayed-run';
import {findLastRunFile, runTests} from '../runner/test-run';
import {registry} from '../scenario/registry';
import {findSubject} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {kitVersion, subjectOptions, writeToken} from '../scenario/token';
import {testCommandHere} from '../system/npm-test';
import {WrongUse} from '../system/wrong-use';
import {escapeControls} from '../world/text-layout';
import {EXIT} from './exit-codes';
import {print} from './leave';

export interface ChosenReplay {
  /** A token, or a file in traces/. */
  readonly text: string;
  readonly program?: string | undefined;
  readonly failedCase?: number | undefined;
  /** These lines follow the replay, where a short terminal still shows them. */
  readonly closingLines?: readonly string[];
}

/** The answer is complete without a replay of a scenario. */
export interface FinishedAnswer {
  readonly exitCode: number;
}

/** @throws WrongUse if no test has run yet. */
export async function answerLast(options: ReplayOptions): Promise<ChosenReplay | FinishedAnswer> {
  const subject = findSubject(options.subject);
  const store = new ProgressStore(subject);
  const note = readLastRun(findLastRunFile(store));
  if (note === undefined) {
    throw new WrongUse(`there is nothing to replay, because the code in ${subject.name}/ has not ` +
      `been tested yet. To test it: ${commandToTest([], subject)}`);
  }
  if (note.kind === 'cut short') {
    say('The last run ended early, so there is no failure to replay. Run the tests again.');
    return {exitCode: EXIT.failed};
  }
  if (note.kind === 'passed') return answerAfterPass(note, store.load(), options);
  if (note.kind === 'unit test') return repeatUnitTest(note, subject, options);
  return chooseScenario(note, subject);
}

function chooseScenario(note: FailedScenario, subject: Subject): ChosenReplay {
  const {kind, title, token, shrunk, program, failedCase, earlierLab} = note;
  const shrunkFile = shrunk && findShrunkFile(shrunk);
  if (kind === 'not loaded') say('In the last run, your code did not load.');
  else if (kind === 'not written') say(`No test failed in the last run. This one waits: ${title}`);
  else if (shrunkFile === undefined) say(`The last failure: ${title}`);
  else say(`The last failure, shrunk to a few steps: ${shrunkFile}`);

  const chosen = {text: shrunkFile ?? token, program, failedCase};
  if (earlierLab === undefined) return chosen;
  const command = commandToTest([earlierLab], subject);
  const advice = `In the last run, lab ${earlierLab} failed too. Fix it first: ${command}`;
  return {...chosen, closingLines: ['', advice]};
}

/** A run can pass although it has found that an edit broke an earlier step. */
function answerAfterPass(
  {lastLab, typeError}: PassedRun, store: ProgressStore, options: ReplayOptions,
): ChosenReplay | FinishedAnswer {
  const broken = store.standings().filter(({unit, brokenSteps}) =>
    unit.lab.number <= lastLab && brokenSteps.length > 0 && !store.isSetAside(unit));
  const [first] = broken;
  if (first !== undefined) {
    say('The last run\'s own tests passed, but an earlier step is broken.');
    const closingLines = ['', ...store.brokenLines(broken, output.look(options))];
    const text = findBrokenToken(first);
    if (text !== undefined) return {text, program: store.programOf(first.unit), closingLines};
    print(...closingLines);
    return {exitCode: EXIT.failed};
  }
  if (typeError === undefined) {
    say('The last run passed, so there is no failure to replay.');
    return {exitCode: EXIT.passed};
  }
  say('The last run\'s tests passed, so there is no failure to replay. It found a type error:');
  say(`${typeError.file}:${typeError.line}: ${typeError.text}`);
  return {exitCode: EXIT.failed};
}

/** A record keeps no seed, so it can name the run only of a test that has a single one. */
function findBrokenToken({unit, brokenSteps}: Standing): string | undefined {
  const failedNames = brokenSteps.flatMap(({failures}) => failures.map(({name}) => name));
  const test = registry.homeScenariosOf(unit)
    .find(({name, seeds}) => seeds.length === 1 && failedNames.includes(name));
  if (test === undefined) return undefined;
  const {lab, name, seeds} = test;
  return writeToken({lab, name, seed: seeds[0]!, off: [], version: kitVersion()});
}

/** @throws WrongUse */
async function repeatUnitTest(
  {file, fullTitle}: FailedUnitTest, subject: Subject, options: ReplayOptions,
): Promise<FinishedAnswer> {
  const shownFile = path.relative('.', file).replaceAll(path.sep, '/');
  if (!fs.existsSync(file)) {
    throw new WrongUse(`the last failure was in ${shownFile}, which is gone: run the tests again`);
  }
  if (options.values !== undefined) {
    throw new WrongUse('--values is for the labs\' tests, and the last failure is a unit test');
  }
  say(`The last failure is in ${shownFile}`);
  const hasPassed = await runTests({
    named: [], words: [shownFile], specs: {labs: [file], kit: []}, subject, seeds: undefined,
    options: {...options, ...fullTitle !== undefined && {grep: fullTitle}},
    typesChecked: Promise.resolve([]), clockMs: () => performance.now(),
  });
  return {exitCode: hasPassed ? EXIT.passed : EXIT.failed};
}

function commandToTest(words: readonly string[], {named}: Subject): string {
  return testCommandHere({words, options: subjectOptions(named)});
}

function say(line: string): void {
  print(escapeControls(line));
}
