/**
 * Chooses among the tests that mocha has loaded, by `--step`, `--id`, `--grep` and the short way.
 *
 * Read next: mocha-tests.ts; test-list.ts, which chooses among scenarios alone.
 */
import type {Host} from '../../host/box';
import type {PostponedTest} from '../../feedback/report/postponed-lines';
import type {ScenarioDefinition} from '../../scenario/definition';
import {specFilesOf} from '../../scenario/labs';
import type {TestWithResult} from '../../scenario/mocha-bridge';
import {WrongUse} from '../../system/wrong-use';
import {isLabExample, listLabExamples, unitOfTestFile} from '../unit-tests/lab-examples';
import {MINE, scenariosOf} from '../own-scenarios';
import {noSuchTitle, selectScenarios} from '../test-list';
import type {TestRun} from '../test-run';
import {filterByTitle} from '../title-filter';

export type LoadedTest = Mocha.Test & TestWithResult;

export interface ChosenTests {
  /** These are in the order in which mocha runs them. */
  readonly tests: readonly LoadedTest[];
  readonly postponed: readonly PostponedTest[];
}

/** @throws WrongUse if the options choose no test. */
export async function chooseTests(
  suite: Mocha.Suite, run: TestRun, host: Host,
): Promise<ChosenTests> {
  const loaded = listAskedTests(suite, run);
  if (loaded.length === 0 && hasOnlyLabs(run)) throw noTestsHere(run);
  const tests = keepTitles(keepStepAndId(loaded, run), run);
  if (!hasOnlyLabs(run) || run.progress === undefined) return {tests, postponed: []};
  const signal = run.lastRun?.signal;
  const postponed = await run.progress.postpone(scenariosAmong(tests), {host, signal});
  const kept = tests.filter(({scenario}) => scenario === undefined || !postponed.has(scenario));
  return {tests: withoutLoneExamples(kept), postponed: [...postponed.values()]};
}

/** An example is postponed with its lab. */
function withoutLoneExamples(tests: readonly LoadedTest[]): readonly LoadedTest[] {
  const units = new Set(tests.filter(({scenario}) => scenario !== undefined)
    .map(({file = ''}) => unitOfTestFile(file)));
  return tests.filter(({file = ''}) => !isLabExample(file) || units.has(unitOfTestFile(file)));
}

/** A learner's work changes no test of the kit, so `--watch` and the short way leave those out. */
export function hasOnlyLabs({words, specs, progress, options}: TestRun): boolean {
  const {watch, all, rest, id, step} = options;
  if (specs !== undefined) return false;
  if ((words[0] ?? id ?? step) !== undefined) return true;
  return (watch === true || progress?.isOnShortWay === true) && all !== true && rest !== true;
}

export function noTestsHere({words}: TestRun): WrongUse {
  return new WrongUse(`no tests are here for ${words.join(', ')}`);
}

/** Leaves out the tests of a lab's other parts, whose files mocha has loaded too. */
export function listAskedTests(suite: Mocha.Suite, run: TestRun): readonly LoadedTest[] {
  const loaded = listLoadedTests(suite);
  if (!hasOnlyLabs(run) || run.words.includes(MINE)) return loaded;
  const scenarios = new Set(scenariosOf(run.words, run));
  const files = new Set(run.named.flatMap(lab => [...specFilesOf(lab), ...listLabExamples(lab)]));
  return loaded.filter(({scenario, file = ''}) =>
    (scenario === undefined ? files.has(file) : scenarios.has(scenario)));
}

function listLoadedTests(suite: Mocha.Suite): readonly LoadedTest[] {
  return [...suite.tests, ...suite.suites.flatMap(listLoadedTests)];
}

export function scenariosAmong(tests: readonly LoadedTest[]): readonly ScenarioDefinition[] {
  return tests.flatMap(({scenario}) => scenario ?? []);
}

/** Takes all other tests out of a suite. Mocha then skips the hooks of suites that are empty. */
export function keepTests(suite: Mocha.Suite, kept: ReadonlySet<Mocha.Test>): void {
  suite.tests = suite.tests.filter(test => kept.has(test));
  for (const inner of suite.suites) keepTests(inner, kept);
}

/** A plain test has no id, and belongs to no step. */
function keepStepAndId(tests: readonly LoadedTest[], run: TestRun): readonly LoadedTest[] {
  const {id, step} = run.options;
  if ((id ?? step) === undefined) return tests;
  const scenarios = scenariosAmong(tests);
  if (scenarios.length === 0) throw noTestsHere(run);
  const ofStep = run.progress?.select(scenarios) ?? scenarios;
  const kept = new Set(selectScenarios(ofStep, id === undefined ? {} : {id}));
  return tests.filter(({scenario}) => scenario !== undefined && kept.has(scenario));
}

function keepTitles(tests: readonly LoadedTest[], run: TestRun): readonly LoadedTest[] {
  const {grep, id, step} = run.options;
  if (grep === undefined) return tests;
  const matching = new Set(filterByTitle(scenariosAmong(tests), grep));
  // Mocha's title begins with the lab's name, so `test commit --grep commit` would keep them all.
  const isWithinLabs = hasOnlyLabs(run) || (id ?? step) !== undefined;
  const found = tests.filter(test => {
    if (test.scenario === undefined) return test.fullTitle().includes(grep);
    return matching.has(test.scenario) || (!isWithinLabs && test.fullTitle().includes(grep));
  });
  if (found.length === 0) throw noSuchTitle(grep);
  return found;
}
