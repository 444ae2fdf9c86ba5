/**
 * Programs for the tests of lab 12: solutions in other languages, and runs of scenarios on them.
 *
 * Read next: bad-programs.long.spec.ts; languages.long.spec.ts.
 */
import {spawnSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {HomeHost} from '../../../../harness/scenario/programs/home-host';
import {withProgram} from '../../../../harness/scenario/programs/home-program';
import {checkJdk} from '../../../../harness/scenario/programs/java-tools';
import type {Patience} from '../../../../harness/scenario/programs/line-pipe';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {skipBecause} from '../../skip';
import {HANGS_AFTER_MS} from '../../waiting';

export const SOLUTIONS = path.join(root, 'reference/own-raft');
export const STARTERS = path.join(root, 'labs/12-own-raft/starters');

export function scenariosNamed(...names: readonly string[]): readonly ScenarioDefinition[] {
  return names.map(name => registry.find(findLab('own-raft'), name));
}

export function allScenarios(): readonly ScenarioDefinition[] {
  return registry.scenariosOf(findLab('own-raft'));
}

/** Skips the test, and says why in its title, unless the command works here. */
export function needs(test: Mocha.Context, command: string, ...words: readonly string[]): void {
  if (spawnSync(command, words).status === 0) return;
  test.test!.title += ` (there is no ${command} here)`;
  test.skip();
}

/** Skips the test, unless this machine has a JDK that can build the starter. */
export function needJdk(test: Mocha.Context): void {
  try {
    checkJdk({compiler: 'javac', runtime: 'java', usesStarter: true});
  } catch (error) {
    if (!(error instanceof WrongUse)) throw error;
    skipBecause(test, 'needs a JDK of version 17 or later');
  }
}

/** With these options, a JVM warns on standard output, because its log has no such tags. */
export const WARNING_JVM = {JAVA_TOOL_OPTIONS: '-Xlog:gc+jni+os'};

export const ENDLESS_PATIENCE: Patience = {startMs: HANGS_AFTER_MS, answerMs: HANGS_AFTER_MS};

/** Random worlds run on their first seed. @throws WrongUse if the program does not start. */
export async function resultsOn(
  command: string, scenarios: readonly ScenarioDefinition[], patience = ENDLESS_PATIENCE,
): Promise<readonly ScenarioResult[]> {
  const subject = withProgram(findSubject('reference'), command);
  const host = new HomeHost(subject.program!, patience);
  await host.expectGreeting();
  const results: ScenarioResult[] = [];
  try {
    for (const one of scenarios) {
      const seeds = one.options.cases === undefined ? one.seeds.slice(0, 1) : undefined;
      results.push(await resultOf(one, {subject, host, seeds, explain: false}));
    }
  } finally {
    await host.close();
  }
  return results;
}

export function claimsOf(results: readonly ScenarioResult[]): readonly string[] {
  return results.flatMap(({name, shown: {failure}}) =>
    (failure === undefined ? [] : [`${name}: ${failure.parts.claim}`]));
}
