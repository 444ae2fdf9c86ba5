/**
 * Scores the results of public tests, with the step points and the cap of the copy's course.
 *
 * Read next: points.ts.
 */
import {computedOnce} from '../../system/computed-once';
import {capInCourse, copySettings, hasStepPoints, scoreWithoutPolicy} from './course';
import type {Course} from './course';
import type {ScenarioDefinition} from '../definition';
import {allLabs, findLab} from '../labs';
import {headingOf} from '../outcome';
import type {LabName, ScenarioResult} from '../outcome';
import {DEFAULT_CAP, addPoints, scorePart} from '../points';
import type {PartScore, ScoredTest, StepGain} from '../points';
import {registry} from '../registry';
import {findStepOfTest, listDefaultStepLabs} from './test-step';

/** A test that was chosen for a run, and got no verdict. */
interface SkippedTest extends LabName {
  readonly points: number;
}

type ChosenTest = ScenarioResult | SkippedTest;

/** The kit itself has no course, so it scores as a students' copy without a policy does. */
export const scoringHere = computedOnce((): Course => {
  const {role, course = {}} = copySettings();
  if (role !== 'kit') return course;
  const rules = {safety: {labAtMost: DEFAULT_CAP}, stepPoints: listDefaultStepLabs(allLabs())};
  return Object.fromEntries(allLabs().map(lab => [lab.number, scoreWithoutPolicy(lab, rules)]));
});

export function capAtHome(lab: number): number | undefined {
  return capInCourse(lab, scoringHere());
}

export function canLoseData({shown: {failure}}: ScenarioResult): boolean {
  if (failure === undefined) return false;
  // A run that passes does not load the table of rules.
  const {protectedBy} = require('../protection') as typeof import('../protection');
  return protectedBy(failure.parts) === 'data';
}

/** The tests may be of several labs, and only some of theirs. The sum is not rounded. */
export function pointsAtHome(tests: readonly ChosenTest[], course = scoringHere()): number {
  let sum = 0;
  for (const ofPart of Map.groupBy(tests, headingOf).values()) {
    sum += scorePartAtHome(ofPart, course).earned;
  }
  return sum;
}

export function listStepGainsAtHome(
  tests: readonly ChosenTest[], course = scoringHere(),
): readonly (StepGain & {readonly lab: number})[] {
  const withSteps = tests.filter(({lab}) => hasStepPoints(lab, course));
  return [...Map.groupBy(withSteps, headingOf).values()].flatMap(ofPart =>
    scorePartAtHome(ofPart, course).stepGains.map(gain => ({...gain, lab: ofPart[0]!.lab})));
}

/**
 * Step points count only if all graded tests of the part were chosen.
 *
 * @param chosen has at least one test, and all are of the same lab or part.
 */
function scorePartAtHome(chosen: readonly ChosenTest[], course: Course): PartScore {
  const name = chosen[0]!;
  const results = chosen.filter(test => 'verdict' in test);
  const cap = capInCourse(name.lab, course);
  const rules = cap === undefined ? {} : {cap, worth: addPoints(listTestsOfPart(name))};
  const scored = new Map(results.map(result => [result.name, toScoredTest(result)]));
  const hasSteps = hasStepPoints(name.lab, course) && name.isHidden !== true;
  const graded = hasSteps ? listTestsOfPart(name).filter(({points}) => points > 0) : [];
  const notRun = graded.filter(test => !scored.has(test.name));
  const skipped = chosen.filter(test => !('verdict' in test) && test.points > 0);
  if (!hasSteps || notRun.length > skipped.length) {
    return scorePart(results.map(toScoredTest), rules);
  }
  const lab = findLab(String(name.lab));
  for (const test of graded) {
    const result = scored.get(test.name) ?? {points: test.points};
    scored.set(test.name, {...result, part: test.part, step: findStepOfTest(lab, test)});
  }
  return scorePart([...scored.values()], rules);
}

function toScoredTest(result: ScenarioResult): ScoredTest {
  return {points: result.points, verdict: result.verdict, canLoseData: canLoseData(result)};
}

function listTestsOfPart({lab, part}: LabName): readonly ScenarioDefinition[] {
  return registry.scenariosOf(findLab(String(lab))).filter(test => test.part === part?.letter);
}
