/**
 * Finds the steps of the short way that a subject has not finished.
 *
 * Promises: the tests decide. A verdict in the student's progress counts if it is about today's
 * code, and all other tests run now. The progress is left as it is.
 * Read next: feedback/progress/ways.ts; timing-servers.ts, which reports these steps.
 */
import type {Host} from '../../../host/box';
import {InProcessHost} from '../../../host/in-process-host';
import {notes, path} from '../../../host/surroundings';
import {Watchdog} from '../../../host/limits/watchdog';
import type {Standing} from '../../../feedback/progress/standing';
import {findStepNumber} from '../../../feedback/progress/units';
import type {Step, Unit} from '../../../feedback/progress/units';
import {isOnShortWay} from '../../../feedback/progress/ways';
import {fullTitleOf} from '../../../feedback/report/scenario-list';
import {ProgressStore} from '../../../runner/progress-store';
import type {ScenarioDefinition} from '../../../scenario/definition';
import type {ScenarioResult} from '../../../scenario/outcome';
import {registry} from '../../../scenario/registry';
import {resultOf} from '../../../scenario/results';
import type {Subject} from '../../../scenario/subject';
import {testCommandHere} from '../../../system/npm-test';
import {progress} from '../../../system/progress';

export interface OpenStep {
  /** Such as 'lab 3, step 6 (The fast way back)'. */
  readonly place: string;
  /** True if a test has stopped at a `todo`. */
  readonly isUnwritten: boolean;
  /** Such a step has no `todo`, so a failed test is the only sign that it is missing. */
  readonly onlyExtends: boolean;
  readonly command: string;
}

/** Yields the steps in their order. A step's tests run only when the caller asks for more. */
export async function* findOpenSteps(subject: Subject): AsyncGenerator<OpenStep> {
  const store = new ProgressStore(subject).load();
  const watchdog = Watchdog.start();
  const host = new InProcessHost({watchdog});
  try {
    for (const unit of store.units) yield* openStepsOfUnit(unit, {store, subject, host});
  } finally {
    await host.close();
    await watchdog?.stop();
  }
}

interface Testing {
  readonly store: ProgressStore;
  readonly subject: Subject;
  readonly host: Host;
}

async function* openStepsOfUnit(unit: Unit, testing: Testing): AsyncGenerator<OpenStep> {
  const {store} = testing;
  const steps = unit.steps.filter(({number, greps}) =>
    greps.length > 0 && isOnShortWay(unit.lab.number, number));
  if (steps.length === 0) return;
  // This note spares the next start the tests that ran here.
  const passedNote = path.join(store.folder, `${unit.id}.cluster`);
  const code = JSON.stringify(store.digestFiles(unit));
  if (notes.read(passedNote) === code) return;
  const standing = store.standing(unit);
  let hasPassed = true;
  for (const step of steps.filter(step => !isKnownToPass(standing, step))) {
    const failure = await findFailure(unit, step, testing);
    if (failure === undefined) continue;
    hasPassed = false;
    yield describeOpenStep({unit, step, failure}, store);
  }
  if (hasPassed) notes.write(passedNote, code);
}

function isKnownToPass({steps}: Standing, step: Step): boolean {
  return steps.some(tally => tally.step === step && tally.state === 'done' && !tally.isOutdated);
}

async function findFailure(
  unit: Unit, step: Step, {subject, host}: Testing,
): Promise<ScenarioResult | undefined> {
  progress.show(`Testing lab ${unit.id}, step ${step.number}, which this cluster needs`);
  for (const test of listTests(unit, step)) {
    const result = await resultOf(test, {subject, host, explain: false});
    if (result.verdict !== 'passed') return result;
  }
  return undefined;
}

/** The cluster does not use the network of lab 2, so tests that run on it are left out. */
function listTests(unit: Unit, step: Step): readonly ScenarioDefinition[] {
  return registry.homeScenariosOf(unit)
    .filter(test => test.options.module !== 'network')
    .filter(test => findStepNumber(unit, fullTitleOf(test)) === step.number);
}

interface FailedStep {
  readonly unit: Unit;
  readonly step: Step;
  readonly failure: ScenarioResult;
}

function describeOpenStep({unit, step, failure}: FailedStep, store: ProgressStore): OpenStep {
  const {functionsByStep, extendedByStep} = unit.lab;
  const onlyExtends = extendedByStep?.[step.number] !== undefined &&
    functionsByStep?.[step.number] === undefined;
  const options = store.commandOptions(unit);
  return {
    place: `lab ${unit.id}, step ${step.number} (${step.title})`,
    isUnwritten: failure.verdict === 'not written',
    onlyExtends,
    command: testCommandHere({words: [unit.word], step: step.number, options}),
  };
}
