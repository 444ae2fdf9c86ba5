/**
 * Finds the tests of a run that the short way postpones.
 *
 * Nobody has to tell the kit that a skipped step is written. Its tests are tried in silence, and
 * they join the run if all of them pass. A step that has passed before always joins it.
 * Promises: a skipped lab or step that the learner has named is never postponed.
 * Read next: run-progress.ts; feedback/report/postponed-lines.ts.
 */
import type {Standing} from '../feedback/progress/standing';
import {findStepNumber} from '../feedback/progress/units';
import type {Unit} from '../feedback/progress/units';
import {isLabOnShortWay, isOnShortWay} from '../feedback/progress/ways';
import type {PostponedTest} from '../feedback/report/postponed-lines';
import {fullTitleOf} from '../feedback/report/scenario-list';
import {canRunHere} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {LoopGuard} from '../scenario/first-tries';
import {describeScenario, resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import type {ProgressStore} from './progress-store';

export interface Postponing extends Pick<ResultOptions, 'subject' | 'host'> {
  readonly store: ProgressStore;
  readonly isLabNamed: boolean;
  readonly isStepNamed: boolean;
  readonly signal?: AbortSignal | undefined;
}

export type PostponedTests = ReadonlyMap<ScenarioDefinition, PostponedTest>;

export async function findPostponedTests(
  tests: readonly ScenarioDefinition[], postponing: Postponing,
): Promise<PostponedTests> {
  const {store, isLabNamed} = postponing;
  const postponed = new Map<ScenarioDefinition, PostponedTest>();
  for (const unit of store.units.filter(({kind}) => kind === 'core')) {
    if (isLabNamed && !isLabOnShortWay(unit.lab.number)) continue;
    const ofUnit = tests.filter(({lab, part}) =>
      lab === unit.lab.number && part === unit.part?.letter);
    if (ofUnit.length === 0) continue;
    const found = await findInUnit(ofUnit, store.standing(unit), postponing);
    for (const [test, description] of found) postponed.set(test, description);
  }
  return postponed;
}

async function findInUnit(
  tests: readonly ScenarioDefinition[], {unit, passedSteps}: Standing, postponing: Postponing,
): Promise<PostponedTests> {
  const postponed = new Map<ScenarioDefinition, PostponedTest>();
  const testsByStep = Map.groupBy(tests, test => findStepNumber(unit, fullTitleOf(test)));
  let isEarlierStepOpen = false;
  for (const [step, ofStep] of [...testsByStep].sort(([a], [b]) => a - b)) {
    if (isOnShortWay(unit.lab.number, step)) {
      for (const test of ofStep) {
        const neededLab = findOpenLabNeededBy(test, unit, postponing.store);
        if (neededLab === undefined || await passesAll([test], postponing)) continue;
        postponed.set(test, {...describeScenario(test), step, neededLab});
      }
      continue;
    }
    if (postponing.isStepNamed || passedSteps.includes(step)) continue;
    isEarlierStepOpen ||= !await passesAll(ofStep, postponing);
    if (!isEarlierStepOpen) continue;
    const place = isLabOnShortWay(unit.lab.number) ? {step} : {};
    for (const test of ofStep) postponed.set(test, {...describeScenario(test), ...place});
  }
  return postponed;
}

/** Returns the number of a skipped lab that is not done, if the test runs that lab's module. */
function findOpenLabNeededBy(
  {options}: ScenarioDefinition, own: Unit, store: ProgressStore,
): number | undefined {
  const needed = store.units.slice(0, store.units.indexOf(own)).find(({lab}) =>
    !isLabOnShortWay(lab.number) && lab.files.some(({file}) => file === `${options.module}.ts`));
  if (needed === undefined || store.standing(needed).state === 'done') return undefined;
  return needed.lab.number;
}

/** Stops at the first test that does not pass. */
async function passesAll(
  tests: readonly ScenarioDefinition[], {subject, host, signal}: Postponing,
): Promise<boolean> {
  const guard = new LoopGuard();
  for (const test of tests.filter(canRunHere)) {
    signal?.throwIfAborted();
    const result =
      await guard.run(test, {subject, host, explain: false}, running => resultOf(test, running));
    if (result?.verdict !== 'passed') return false;
  }
  return true;
}
