/** Points at home are those that the grader gives for the same verdicts of the public tests. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {courseFrom} from '../../../harness/gradebook/points/course-labs';
import {weightsOf} from '../../../harness/grade/engine/lab-found';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import type {Policy} from '../../../harness/grade/model/policy';
import {labGrade} from '../../../harness/gradebook/points/settle-lab';
import {safetyBrokenBy} from '../../../harness/grade/model/safety';
import {withRun} from '../../../harness/feedback/progress/records';
import {standingOf} from '../../../harness/feedback/progress/standing';
import {unitsOf} from '../../../harness/feedback/progress/units';
import {pointsInCourse} from '../../../harness/scenario/course/course';
import {canLoseData, pointsAtHome} from '../../../harness/scenario/course/home-score';
import {findLab} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import type {Outcome, ScenarioResult} from '../../../harness/scenario/outcome';
import {addPoints, roundPoints} from '../../../harness/scenario/points';
import {registry} from '../../../harness/scenario/registry';
import {resultOfRun} from '../../../harness/scenario/results';
import {foundLab, foundScenario} from '../gradebook/grading/made-grades';

const RULES = ['commits-by-majority', 'agreement-in-time', 'match-index-rises'];
const FAILURES = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...RULES)), {maxLength: 6});
const CAPS = fc.constantFrom(0, 0.7, 0.95, 1);
const RUNS = {seed: 1, numRuns: 25};

function resultsWith(lab: Lab, failures: readonly [number, string][]): readonly ScenarioResult[] {
  const tests = registry.scenariosOf(lab);
  return tests.map((test, position) => {
    const rule = failures.find(([drawn]) => drawn % tests.length === position)?.[1];
    if (rule === undefined) return resultOfRun(test, {verdict: 'passed'} as Outcome);
    return resultOfRun(test, {verdict: 'failed', failure: {parts: {rule}}} as Outcome);
  });
}

function gradedPoints(lab: Lab, results: readonly ScenarioResult[], policy: Policy): number {
  const scenarios = results.map(({name, points, verdict, part, shown: {failure}}) => foundScenario({
    name, verdict, weight: points, ...part && {part: part.letter},
    broke: safetyBrokenBy(failure ? [failure.parts] : []),
  }));
  const weights = {...weightsOf(lab), hidden: 0};
  const found = foundLab(lab.number, lab.points, {pointsMost: lab.points, isByPart: true});
  return labGrade({...found, scenarios, weights}, policy).points;
}

for (const lab of [findLab('1'), findLab('7')]) {
  describe(`the points of lab ${lab.number}`, () => {
    it('are the grader\'s after a run, and in hand-in', async () => {
      await fc.assert(fc.property(FAILURES, CAPS, (failures, labAtMost) => {
        const policy = {...DEFAULT_POLICY, safety: {labAtMost}};
        const results = resultsWith(lab, failures);
        const atHome = pointsAtHome(results, courseFrom(policy, [lab]));
        expect(roundPoints(atHome)).to.equal(gradedPoints(lab, results, policy));
      }), RUNS);
    });

    it('are the grader\'s in the status, whatever the course makes the lab worth', async () => {
      const worths = fc.integer({min: 1, max: 50});
      await fc.assert(fc.property(FAILURES, CAPS, worths, (failures, labAtMost, points) => {
        const policy = {...DEFAULT_POLICY, safety: {labAtMost}, labs: {[lab.number]: {points}}};
        const course = courseFrom(policy, [lab]);
        const results = resultsWith(lab, failures)
          .map(result => ({...result, canLoseData: canLoseData(result)}));
        const standings = unitsOf([lab], () => '', course).map(unit => {
          const tests = registry.scenariosNamed(unit)
            .map(test => ({name: test.name, title: '', points: pointsInCourse(test, course)}));
          return standingOf(unit, withRun(undefined, {tests, results, files: {}, order: 1}), {});
        });
        // The status rounds each part by itself.
        const rounding = 0.005 * standings.length + 1e-9;
        expect(addPoints(standings)).to.be.closeTo(gradedPoints(lab, results, policy), rounding);
      }), RUNS);
    });
  });
}
