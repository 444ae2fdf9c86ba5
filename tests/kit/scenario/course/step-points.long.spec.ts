/** Step points never lower a score, and are the same at home and in grading. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {weightsOf} from '../../../../harness/grade/engine/lab-found';
import type {LabFound, ScenarioFound} from '../../../../harness/grade/model/found';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {overviewLines} from '../../../../harness/feedback/progress/progress-lines';
import {withRun} from '../../../../harness/feedback/progress/records';
import {standingOf} from '../../../../harness/feedback/progress/standing';
import type {Standing} from '../../../../harness/feedback/progress/standing';
import {findStepNumber, unitsOf} from '../../../../harness/feedback/progress/units';
import {chooseLook} from '../../../../harness/feedback/report/look';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {listStepGainsAtHome, pointsAtHome} from '../../../../harness/scenario/course/home-score';
import {findLab} from '../../../../harness/scenario/labs';
import type {Lab} from '../../../../harness/scenario/labs';
import type {Outcome, ScenarioResult} from '../../../../harness/scenario/outcome';
import {addPoints, scorePart} from '../../../../harness/scenario/points';
import type {ScoredTest} from '../../../../harness/scenario/points';
import {registry} from '../../../../harness/scenario/registry';
import {describeScenario, resultOfRun} from '../../../../harness/scenario/results';
import {stepGainInWords} from '../../../../harness/scenario/course/step-point-words';
import {USUAL_STEP_LABS, findStepOfTest} from '../../../../harness/scenario/course/test-step';
import {foundLab, foundScenario} from '../../gradebook/grading/made-grades';

type Passes = (test: ScenarioDefinition, position: number) => boolean;

const WITH_STEPS: Policy = {...DEFAULT_POLICY, stepPoints: USUAL_STEP_LABS};
const PUBLIC_SHARE = 1 - DEFAULT_POLICY.hiddenShare;
const RUNS = {seed: 1, numRuns: 20};

/** Each text is a step, and has a + for each passed test and a - for each failed one. */
function testsOfSteps(...steps: readonly string[]): ScoredTest[] {
  return steps.flatMap((signs, position) => [...signs].map(sign =>
    ({step: position + 2, points: 1, verdict: sign === '+' ? 'passed' : 'failed'})));
}

function passesUpTo(lab: Lab, lastStep: number): Passes {
  return test => findStepOfTest(lab, test)! <= lastStep;
}

/** Draws a lab that is written up to some step, with a few verdicts flipped. */
function unfinished(lab: Lab): fc.Arbitrary<Passes> {
  const count = registry.scenariosOf(lab).length;
  const flips = fc.array(fc.nat(count - 1), {maxLength: 12});
  return fc.tuple(fc.integer({min: 1, max: 7}), flips).map(([step, flipped]): Passes =>
    (test, position) => passesUpTo(lab, step)(test, position) !== flipped.includes(position));
}

function runAtHome(lab: Lab, passes: Passes): readonly ScenarioResult[] {
  return registry.scenariosOf(lab).map((test, position) =>
    resultOfRun(test, {verdict: passes(test, position) ? 'passed' : 'not written'} as Outcome));
}

function listStandings(lab: Lab, results: readonly ScenarioResult[]): readonly Standing[] {
  return unitsOf([lab], () => '', courseFrom(WITH_STEPS, [lab])).map(unit => {
    const tests = registry.scenariosNamed(unit)
      .map(test => ({name: test.name, title: fullTitleOf(test), points: test.points}));
    return standingOf(unit, withRun(undefined, {tests, results, files: {}, order: 1}), {});
  });
}

/** The hidden tests fail, and no step is stored. */
function gradeWith(
  lab: Lab, passes: Passes, change: (found: ScenarioFound, position: number) => object = () => ({}),
): LabFound {
  const tests = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
  const scenarios = tests.map((test, position) => {
    const {name, part, section, group, title, isHidden = false} = test;
    const found = foundScenario({
      name, section, group, title, isHidden, weight: test.points, ...part && {part},
      verdict: !isHidden && passes(test, position) ? 'passed' : 'failed',
    });
    return {...found, ...change(found, position)};
  });
  const whole = foundLab(lab.number, lab.points, {pointsMost: lab.points});
  return {...whole, scenarios, weights: weightsOf(lab), ...lab.parts && {isByPart: true}};
}

describe('step points', () => {
  const CLOSING = '-'.repeat(16);

  it('rise evenly from nothing at half of a step to its whole share', () => {
    const earned = ['+---', '++--', '+++-', '++++']
      .map(step => scorePart(testsOfSteps(step, CLOSING), {}).earned);
    expect(earned).to.deep.equal([1, 2, 5, 10]);
  });

  it('count a step of one test with the next step', () => {
    expect(scorePart(testsOfSteps('+', '---', CLOSING), {}).earned).to.equal(1);
    expect(scorePart(testsOfSteps('+', '+++', CLOSING), {}).stepGains)
      .to.deep.equal([{points: 6, kept: 6, steps: [2, 3]}]);
  });

  it('leave out a step whose tests have no points', () => {
    const pointless = {step: 1, points: 0, verdict: 'failed'};
    expect(scorePart([pointless, ...testsOfSteps('++++', CLOSING)], {}).earned).to.equal(10);
  });

  it('come before the cap, which takes them first', () => {
    const tests = [...testsOfSteps('++++', CLOSING), {points: 0, canLoseData: true}];
    const {earned, stepGains} = scorePart(tests, {cap: 0.25});
    expect(earned).to.equal(5);
    expect(stepGains[0]!.kept).to.be.closeTo(1, 1e-9);
    expect(stepGainInWords(3, stepGains[0]!))
      .to.equal('The score of lab 3 includes 1 step point (6 before the cap).');
  });
});

describe('step points in lab 4, after two of its four steps', () => {
  const lab = findLab('4');
  const passes = passesUpTo(lab, 3);
  const course = (): ReturnType<typeof courseFrom> => courseFrom(WITH_STEPS, [lab]);

  it('have the same reason after a run and in the status', () => {
    const results = runAtHome(lab, passes);
    const reason = stepGainInWords(4, listStepGainsAtHome(results, course())[0]!);
    expect(reason).to.match(/^The score of lab 4 includes 3\.\d+ step points\.$/);
    const look = chooseLook({plain: true, terminal: false}, {});
    expect(overviewLines(listStandings(lab, results), look).join('\n'))
      .to.include('5 of 10 points').and.include(reason);
  });

  it('count skipped tests as open, but not in a run of some steps only', () => {
    const passed = runAtHome(lab, passes).filter(({verdict}) => verdict === 'passed');
    const skipped = registry.scenariosOf(lab).filter((test, position) => !passes(test, position));
    const chosen = [...passed, ...skipped.map(describeScenario)];
    expect(pointsAtHome(chosen, course())).to.be.closeTo(5, 1e-9);
    expect(pointsAtHome(passed, course())).to.be.closeTo(addPoints(passed), 1e-9);
  });

  it('go by the stored steps, whatever the titles are today', () => {
    const stepsByName = new Map(registry.scenariosOf(lab)
      .map(test => [test.name, findStepOfTest(lab, test)]));
    const found = gradeWith(lab, passes,
      ({name}) => ({group: 'renamed', title: name, step: stepsByName.get(name)}));
    expect(labGrade(found, WITH_STEPS).points).to.equal(4);
  });

  it('count in the run on stand-ins too', () => {
    const found = gradeWith(lab, passes,
      ({verdict}) => ({verdict: 'failed', stoodIn: {verdict, seedsRun: 1, seedsPassed: 0}}));
    expect(labGrade({...found, standIns: 'judged'}, WITH_STEPS))
      .to.include({points: 4, ownPoints: 0, counted: 'stand-ins'});
  });
});

for (const lab of USUAL_STEP_LABS.map(number => findLab(String(number)))) {
  describe(`the step points of lab ${lab.number}`, () => {
    it('give each test the step that its page gives it', () => {
      for (const unit of unitsOf([lab], readKitFile)) {
        for (const test of registry.scenariosNamed(unit)) {
          expect(findStepOfTest(lab, test), test.name)
            .to.equal(findStepNumber(unit, fullTitleOf(test)));
        }
      }
    });

    it('never lower a grade, and change no test\'s points', async () => {
      const caps = fc.constantFrom(0, 0.3, 0.7, 1);
      const law = fc.property(unfinished(lab), unfinished(lab), caps, fc.nat(3),
        (own, stoodIn, labAtMost, fixedPoints) => {
          const tests = registry.scenariosOf(lab);
          const found: LabFound = {
            ...gradeWith(lab, own, ({verdict, isHidden}, position) => ({
              broke: verdict === 'failed' && position % 7 === 0 ? ['Log Matching'] : [],
              stoodIn: foundScenario(
                {verdict: !isHidden && stoodIn(tests[position]!, position) ? 'passed' : 'failed'}),
            })),
            standIns: 'judged',
          };
          const scenarioPoints = {[`${lab.number}-${tests[0]!.name}`]: fixedPoints};
          for (const standIns of [true, false]) {
            const plain = {...DEFAULT_POLICY, safety: {labAtMost}, scenarioPoints, standIns};
            const before = labGrade(found, plain);
            const after = labGrade(found, {...plain, stepPoints: [lab.number]});
            expect(after.points).to.be.within(before.points, lab.points);
            const kept = (after.stepGains ?? []).map(gain => ({points: gain.kept}));
            expect(addPoints([...after.scenarios, ...kept])).to.be.closeTo(after.points, 0.05);
            if (standIns) continue;
            expect(addPoints(after.scenarios)).to.be.closeTo(addPoints(before.scenarios), 1e-6);
          }
        });
      await fc.assert(law, RUNS);
    });

    it('give the same fraction of the public share in a run, the status and grading', async () => {
      const course = courseFrom(WITH_STEPS, [lab]);
      await fc.assert(fc.property(unfinished(lab), passes => {
        const results = runAtHome(lab, passes);
        const atHome = pointsAtHome(results, course);
        // The status rounds each part by itself.
        expect(addPoints(listStandings(lab, results))).to.be.closeTo(atHome, 0.021);
        expect(labGrade(gradeWith(lab, passes), WITH_STEPS).points)
          .to.be.closeTo(atHome * PUBLIC_SHARE, 0.006);
      }), RUNS);
    });
  });
}
