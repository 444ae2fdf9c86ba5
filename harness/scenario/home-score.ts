/**
 * Scores the results of public tests, with the step points and the cap of the copy's course.
 *
 * Read next: points.ts.
 */
import {groupedBy} from '../system/grouped-by';
import {capInCourse, hasStepPoints} from './course';
import type {Course} from './course';
import type {ScenarioDefinition} from './definition';
import {findLab} from './labs';
import {headingOf} from './outcome';
import type {LabName, ScenarioResult} from './outcome';
import {addPoints, scorePart} from './points';
import type {PartScore, ScoredTest} from './points';
import {registry} from './registry';
import {findStepOfTest} from './test-step';

/** A test that was chosen for a run, and got no verdict. */
interface SkippedTest extends LabName {
  readonly points: number;
}

export function canLoseData({shown: {failure}}: ScenarioResult): boolean {
  if (failure === undefined) return false;
  // A run that passes does not load the table of rules.
  const {protectedBy} = require('./protection') as typeof import('./protection');
  return protectedBy(failure.parts) === 'data';
}

/** The tests may be of several labs, and only some of theirs. The sum is not rounded. */
export function pointsAtHome(
  tests: readonly (ScenarioResult | SkippedTest)[], course?: Course,
): number {
  let sum = 0;
  for (const ofPart of groupedBy(tests, headingOf).values()) {
    sum += scorePartAtHome(ofPart, course).earned;
  }
  return sum;
}

/**
 * Step points count only if all graded tests of the part were chosen. A run of one step shows the
 * points of that step's tests.
 *
 * @param chosen has at least one test, and all are of the same lab or part.
 */
export function scorePartAtHome(
  chosen: readonly (ScenarioResult | SkippedTest)[], course?: Course,
): PartScore {
  const name = chosen[0]!;
  const results = chosen.filter(test => 'verdict' in test);
  const cap = capInCourse(name.lab, course);
  const rules = cap === undefined ? {} : {cap, worth: addPoints(listTestsOfPart(name))};
  const countsSteps = hasStepPoints(name.lab, course) && name.isHidden !== true &&
    countGraded(chosen) === countGraded(listTestsOfPart(name));
  if (!countsSteps) return scorePart(results.map(toScoredTest), rules);
  const lab = findLab(String(name.lab));
  const tests = listTestsOfPart(name).map((test): ScoredTest => {
    const result = results.find(candidate => candidate.name === test.name);
    return {
      points: test.points, part: test.part, step: findStepOfTest(lab, test),
      ...result && toScoredTest(result),
    };
  });
  const pointless = results.filter(result => result.points === 0).map(toScoredTest);
  return scorePart([...tests, ...pointless], rules);
}

function toScoredTest(result: ScenarioResult): ScoredTest {
  return {points: result.points, verdict: result.verdict, canLoseData: canLoseData(result)};
}

function countGraded(tests: readonly {readonly points: number}[]): number {
  return tests.filter(({points}) => points > 0).length;
}

function listTestsOfPart({lab, part}: LabName): readonly ScenarioDefinition[] {
  return registry.scenariosOf(findLab(String(lab))).filter(test => test.part === part?.letter);
}
