/**
 * Runs the scenarios of labs, one after the other, and reports them.
 *
 * Mocha is not needed for that, and takes longer to load than a lab to run. A spec file that also
 * has tests in mocha's own words needs it.
 * Promises: prints what mocha would with the kit's reporter, except for the first failure, and the
 * long tests that slow-failures.ts leaves out.
 * Read next: reported-scenarios.ts; second-core.ts; scenario/results.ts.
 */
import type {ConsoleReportOptions} from '../report/console-report';
import type {Host} from '../host/box';
import {InProcessHost} from '../host/in-process-host';
import type {Watchdog} from '../host/watchdog';
import {specFilesOf} from '../scenario/labs';
import type {ScenarioDefinition} from '../scenario/definition';
import type {ScenarioResult} from '../scenario/outcome';
import {resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';
import {scenariosOf} from './own-scenarios';
import {reportScenarios, runningOnce} from './reported-scenarios';
import {SecondCore} from './second-core';
import type {TestRun} from './test-run';

export type ResultsByTest = ReadonlyMap<ScenarioDefinition, ScenarioResult>;

export interface Judgement {
  /** These come before the report. */
  readonly lines: readonly string[];
  readonly reported: ResultsByTest;
}

export type Judge = (results: ResultsByTest) => Judgement;

/** The scenarios of what was named; undefined if their files can be loaded by mocha only. */
export function scenariosWithoutMocha(
  {words, named, subject}: Pick<TestRun, 'words' | 'named' | 'subject'>,
): readonly ScenarioDefinition[] | undefined {
  try {
    return scenariosOf(words, {named, subject});
  } catch (error) {
    if (error instanceof WrongUse) throw error;
    // Mocha is to load them all itself. What it cannot load either, it will say.
    for (const file of named.flatMap(specFilesOf)) delete require.cache[file];
    return undefined;
  }
}

/** Whether any of them failed. */
export async function runScenarios(
  definitions: readonly ScenarioDefinition[], options: ResultOptions, shown: ConsoleReportOptions,
): Promise<boolean> {
  const secondCore = new SecondCore(definitions, options);
  const run = runningOnce(definitions.length, shown.signal,
    async definition => secondCore.take(definition) ?? resultOf(definition, options));
  secondCore.startWhenIdle();
  try {
    return await reportScenarios(definitions, run, {options, shown});
  } finally {
    secondCore.stop();
  }
}

/** Runs all scenarios first. Returns whether any of those that the judge reports failed. */
export async function runJudged(
  definitions: readonly ScenarioDefinition[], judge: Judge,
  {options, shown}: {readonly options: ResultOptions; readonly shown: ConsoleReportOptions},
): Promise<boolean> {
  const run = runningOnce(definitions.length, shown.signal, test => resultOf(test, options));
  const results = new Map<ScenarioDefinition, ScenarioResult>();
  for (const definition of definitions) results.set(definition, await run(definition));
  const {lines, reported} = judge(results);
  process.stdout.write(`${lines.join('\n')}\n`);
  return reportScenarios([...reported.keys()], test => Promise.resolve(reported.get(test)!),
    {options, shown: {...shown, hasNews: false, isWhole: false}});
}

/** The host for a subject's servers. @throws WrongUse if its program does not start. */
export async function hostFor(
  {program}: Subject, watchdog: Watchdog | undefined,
): Promise<Host> {
  const inProcess = new InProcessHost({watchdog});
  if (program === undefined) return inProcess;
  const {startProgramHost} =
    require('../programs/home-program') as typeof import('../programs/home-program');
  return startProgramHost(program, inProcess);
}
