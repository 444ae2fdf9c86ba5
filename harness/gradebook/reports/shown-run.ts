/**
 * Chooses the run that shows a mistake, on a student's page and in class.
 *
 * Promises: for a mistake that can lose data, it chooses only a run in which data is at risk.
 * Read next: example-runs.ts; grade/engine/pictures.ts, which decides what is recorded.
 */
import {labNumbered, needsOf} from '../../scenario/labs';
import type {LabGrade, ScenarioGrade} from '../../grade/model/grade';
import type {OwnMistake} from '../points/own-mistakes';
import {putsDataAtRisk} from '../../grade/model/safety';
import {readExampleRuns} from './example-runs';
import type {ExampleRun} from './example-runs';

type Mistake = Pick<OwnMistake, 'id' | 'harm'>;

/** True for a run on the student's own files that every student may see in full. */
export function isPublicRun(test: ScenarioGrade): boolean {
  return isShownInFull(test) && test.token !== undefined;
}

/** True for a public run. If the mistake can lose data, the run must put data at risk too. */
export function showsMistake(test: ScenarioGrade, {harm}: Mistake): boolean {
  return isPublicRun(test) && (harm !== 'data' || putsDataAtRisk(test));
}

export function bestRecorded(tests: readonly ScenarioGrade[]): ScenarioGrade | undefined {
  return tests.find(({recording}) => recording !== undefined) ??
    tests.find(({picture}) => picture !== undefined) ?? tests[0];
}

/**
 * Returns a mutant's run if the mistake needs one, from this lab or from one that it builds on.
 *
 * @param own the best of the students' runs that show the mistake, with its long texts.
 */
export function findExampleRun(
  {id, harm}: Mistake, {lab, scenarios}: LabGrade, own?: ScenarioGrade,
): ExampleRun | undefined {
  if (harm !== 'data' || own?.picture !== undefined) return undefined;
  const shownTests = scenarios.filter(isShownInFull);
  if (shownTests.length === 0 || labNumbered(lab) === undefined) return undefined;
  const isAllowed = (run: ExampleRun): boolean =>
    run.lab !== lab || shownTests.some(({name}) => name === run.name);
  const example = [lab, ...needsOf(lab).labs.toReversed()].flatMap(readExampleRuns)
    .find(run => `${lab}/${run.mistake}` === id && isAllowed(run));
  // A test of a single object has nothing to play, and then the student's own values say more.
  return own !== undefined && example?.timelines === undefined ? undefined : example;
}

function isShownInFull({isHidden, reveal, visibility}: ScenarioGrade): boolean {
  return !isHidden && reveal === 'full' && visibility !== 'hidden';
}
