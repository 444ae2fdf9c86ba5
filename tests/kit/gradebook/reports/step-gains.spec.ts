/** Every report has the same points for a lab with step points, and says where they come from. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import * as fc from 'fast-check';
import type {LabFound, ScenarioFound} from '../../../../harness/grade/model/found';
import {roundPoints, sumOf} from '../../../../harness/grade/model/grade';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy, Visibility} from '../../../../harness/grade/model/policy';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {feedbackOf, revealed} from '../../../../harness/gradebook/reports/feedback';
import {classroomResult} from '../../../../harness/gradebook/reports/formats/classroom';
import {gradesCsv} from '../../../../harness/gradebook/reports/formats/grades-csv';
import {gradescopeResults} from '../../../../harness/gradebook/reports/formats/gradescope/results';
import {groupsOf} from '../../../../harness/gradebook/reports/formats/groups';
import {resultJson} from '../../../../harness/gradebook/reports/formats/json-files';
import {junitOf} from '../../../../harness/gradebook/reports/formats/junit';
import {
  summarizePart, summaryOf,
} from '../../../../harness/gradebook/reports/formats/summary';
import {stepTables} from '../../../../harness/gradebook/reports/html/student/step-tables';
import {rankClassMistakes} from '../../../../harness/gradebook/reports/mistakes';
import {foundLab, foundScenario, madeGrade} from '../grading/made-grades';
import {context} from './formats/example-grades';
import {problemsOf} from './formats/grade-schema';
import {pagesOf, textOf} from './html/made-pages';

const POLICY: Policy = {...DEFAULT_POLICY, safety: {labAtMost: 0.7}, stepPoints: [3, 7]};

const PASSED = {verdict: 'passed'} as const;
const FAILED = {verdict: 'failed', rule: 'slip'} as const;
const UNSAFE = {verdict: 'failed', rule: 'loss', broke: ['one-vote']} as const;
const UNWRITTEN = {verdict: 'not written'} as const;

/** The hidden tests have 2 of the 10 points. Each of the four steps is worth 2 step points. */
const TESTS = {
  a1: {step: 2, weight: 0.25}, a2: {step: 2, weight: 0.25},
  b1: {step: 3, weight: 0.25}, b2: {step: 3, weight: 0.25},
  c1: {step: 4, weight: 0.25}, c2: {step: 4, weight: 0.25},
  d1: {step: 5, weight: 3.25}, d2: {step: 5, weight: 3.25},
  h1: {isHidden: true, weight: 1}, h2: {isHidden: true, weight: 1},
};
type TestName = keyof typeof TESTS;
type Results = Partial<Record<TestName, Partial<ScenarioFound>>>;

const TWO_STEPS: Results = {c1: UNWRITTEN, c2: UNWRITTEN, d1: UNWRITTEN, d2: UNWRITTEN};
const UNFINISHED: Results = {...TWO_STEPS, h1: UNWRITTEN, h2: UNWRITTEN};
/** The tests earn 6.75 and the steps add 1.25, of which the cap leaves 0.25. */
const CAPPED: Results = {d2: UNSAFE};
const REASON = 'The score of lab 3 includes 3 step points.';

/** A test passes unless it has a result. */
function listTests(results: Results, part?: string): readonly ScenarioFound[] {
  return Object.entries(TESTS).map(([name, test]) => foundScenario({
    name: `${part ?? ''}${name}`, group: name, ...test, ...part !== undefined && {part},
    ...results[name as TestName],
  }));
}

function gradeOf(found: LabFound, unseen: Readonly<Record<string, Visibility>> = {}): Grade {
  const scenarios = Object.fromEntries(Object.entries(unseen)
    .map(([name, visibility]) => [`${found.lab}-${name}`, visibility]));
  const lab = labGrade(found, {
    ...POLICY, visibility: {...POLICY.visibility, scenarios},
    reveal: {...POLICY.reveal, hidden: 'full'},
  });
  return madeGrade('kim', {labs: [lab], digest: 'a'.repeat(64)});
}

function lab3(results: Results, unseen?: Partial<Record<TestName, Visibility>>): Grade {
  const weights = {public: 8, hidden: 2};
  return gradeOf(foundLab(3, 10, {weights, scenarios: listTests(results)}), unseen);
}

function pageText(grade: Grade, file: string): string {
  return textOf(String(pagesOf([grade]).get(file)));
}

describe('step points in reports', () => {
  const grade = lab3(UNFINISHED);

  it('have one line in the text feedback, and in a group\'s', () => {
    expect(summaryOf(grade, {showsTotal: true})).to.include('4 of 10 points').and.include(REASON);
    expect(summarizePart({...grade, assignedLabs: [3]}, grade)).to.include(REASON);
  });

  it('are followed by the cap that they mention, in a group\'s text too', () => {
    expect(summarizePart({...lab3(CAPPED), assignedLabs: [3]}, lab3(CAPPED)))
      .to.match(/0.25 step points \(1.25 before the cap\).*\nLab 3 earns at most 7 points/);
  });

  it('have one line on the student\'s page, and on the class page', () => {
    expect(pageText(grade, 'feedback/kim.html').split(REASON)).to.have.length(2);
    expect(pageText(grade, 'report/index.html')).to.include(REASON);
  });

  it('are a row of the page\'s arithmetic, before the cap', () => {
    expect(pageText(grade, 'feedback/kim.html'))
      .to.include('4 of 10 tests passed 1 Step points +3 Lab 3 4 of 10');
    expect(pageText(lab3(CAPPED), 'feedback/kim.html'))
      .to.include('passed 6.75 Step points +1.25 The limit for code that can lose data −1 Lab 3 7')
      .and.include('The tests and the step points would give 8.');
  });

  it('are in the note of totals.csv, and in the last column of grades.csv', () => {
    const files = gradesCsv.write([grade], context());
    const rowsOf = (file: string): string[][] => parse(String(files.get(file)));
    expect(rowsOf('totals.csv')[1]!.slice(-3, -1)).to.deep.equal(['4', REASON]);
    expect(rowsOf('grades.csv').map(row => row.at(-1))).to.deep.equal(['step points', REASON]);
  });

  it('are in the JSON result, as its schema says', () => {
    const result = JSON.parse(resultJson(grade)) as Grade;
    expect(problemsOf(result)).to.deep.equal([]);
    expect(result.labs[0]!.stepGains).to.deep.equal([{points: 3, kept: 3, steps: [2, 3]}]);
  });

  it('are a test of their own on Gradescope, on Classroom and in JUnit', () => {
    expect(gradescopeResults(grade).tests.at(-1))
      .to.include({name: 'Lab 3 · step points', score: 3, max_score: 0, output: REASON});
    expect(classroomResult(grade).tests.at(-1)).to.include({score: 3, message: REASON});
    expect(junitOf([grade], {isWhole: false}))
      .to.include('<testsuites name="Flotilla" tests="11"')
      .and.include(`<testcase name="${REASON}"`);
  });
});

describe('the table of steps on a student\'s page', () => {
  const pageOf = (grade: Grade): string => pageText(grade, 'feedback/kim.html');

  it('has the passed and possible points of each step, and what it has earned', () => {
    const scenarios = [
      ...listTests({...UNFINISHED, c1: PASSED, d1: {...FAILED, weight: 3}}),
      foundScenario({name: 'c3', step: 4, weight: 0.25}),
    ];
    expect(pageOf(gradeOf(foundLab(3, 10, {weights: {public: 8, hidden: 2}, scenarios}))))
      .to.include('Each step with graded tests is worth an equal share')
      .and.include('have 8 points in 4 steps, so each step is worth 2.')
      .and.include('2 0.5 0.5 100 % 2 3 0.5 0.5 100 % 2 4 0.5 0.75 66.67 % 0.6667 5 0 6.25 0 % 0')
      .and.include('All 1.5 8 4.6667').and.include('The difference is the step points: 3.17.')
      .and.include('Step points +3.17').and.include('a claim (step 5)');
  });

  it('has one row for joined steps, and comes once per unfinished part', () => {
    const scenarios = [...listTests({}, 'a'), ...listTests({...UNFINISHED, a2: {step: 3}}, 'b')];
    const found = foundLab(7, 20,
      {pointsMost: 20, weights: {public: 16, hidden: 4}, isByPart: true, scenarios});
    expect(pageOf(gradeOf(found))).to.include('of part 7b have 8 points in 3 steps')
      .and.include('2 and 3 1 1 100 % 2.6667').and.not.include('tests of part 7a');
  });

  it('shows why there are no step points', () => {
    expect(pageOf(lab3({...UNFINISHED, a1: FAILED, b1: FAILED})))
      .to.include('2 0.25 0.5 50 % 0').and.include('so there are no step points');
  });

  it('accounts for the hidden tests, which the sum of the passed tests includes', () => {
    expect(pageOf(lab3({...TWO_STEPS, h1: FAILED}))).to.include('5 of 10 tests passed 2')
      .and.include('the passed public tests earn 1.')
      .and.include('Hidden tests belong to no step. Those that passed earn 1 more.');
  });

  it('is left out if no test has passed', () => {
    const untouched = Object.fromEntries(Object.keys(TESTS).map(name => [name, UNWRITTEN]));
    expect(pageOf(lab3(untouched))).to.include('0 of 10 tests').and.not.include('each step');
  });

  it('is the same, whatever the tests that are not shown have found', () => {
    const unseen = {h1: 'hidden', h2: 'hidden'} as const;
    expect(pageOf(lab3({...TWO_STEPS, h1: UNSAFE}, unseen)))
      .to.include('All 1 8 4').and.equal(pageOf(lab3(TWO_STEPS, unseen)));
  });
});

describe('step points beside tests that are not shown', () => {
  const UNSEEN = {h1: 'hidden', h2: 'hidden'} as const;

  it('stay in the feedback, under a cap on the shown tests', () => {
    expect(feedbackOf(lab3(CAPPED, UNSEEN)).labs[0]).to.deep.include({
      points: 5.6, pointsMost: 8, capped: {points: 6, atMost: 5.6},
      stepGains: [{points: 1.25, kept: 0.85, steps: [2, 3, 4]}],
    });
  });

  it('do not give away that an unseen test has brought the cap', () => {
    const capped = lab3({d2: FAILED, h1: {...UNSAFE, weight: 0.1}, h2: {weight: 1.9}}, UNSEEN);
    const safe = lab3({d2: FAILED, h1: {weight: 0.1}, h2: {weight: 1.9}}, UNSEEN);
    expect(capped.total).to.equal(7);
    expect(feedbackOf(capped)).to.deep.equal(feedbackOf(safe));
    const [shown, correction] = gradescopeResults(revealed(capped)).tests.slice(-2);
    expect(shown).to.deep.equal(gradescopeResults(revealed(safe)).tests.at(-1));
    expect(correction).to.include({score: -0.9, visibility: 'hidden'});
  });

  it('are capped alike, whether or not unseen tests keep the lab below the cap', () => {
    const below = lab3({...CAPPED, h1: FAILED, h2: FAILED}, UNSEEN);
    expect(below.labs[0]!.capped).to.equal(undefined);
    expect(feedbackOf(below)).to.deep.equal(feedbackOf(lab3(CAPPED, UNSEEN)));
  });

  it('are left out while a public test is not shown', () => {
    const grade = lab3(UNFINISHED, {a1: 'hidden'});
    expect(feedbackOf(grade).total).to.equal(0.75);
    expect(pageText(grade, 'feedback/kim.html'))
      .to.include('lack any step points').and.not.match(/includes 3|each step|\(step \d/i);
    expect(gradescopeResults(lab3(UNFINISHED, {a1: 'after_due_date'})).tests.at(-1))
      .to.include({score: 3, visibility: 'after_due_date'});
  });
});

describe('the cost of a mistake under step points', () => {
  const costsIn = (results: Results): readonly number[] =>
    rankClassMistakes([lab3(results)], 3).map(({cost}) => cost);

  it('is more than its test is worth, if it spoils a step', () => {
    expect(costsIn({...UNFINISHED, a1: FAILED})).to.deep.equal([2]);
  });

  it('is nothing, if the step would earn nothing anyway', () => {
    expect(costsIn({...UNFINISHED, c1: FAILED})).to.deep.equal([0]);
  });
});

describe('any lab 7 with step points, the cap and stand-ins', () => {
  const result = fc.constantFrom<Partial<ScenarioFound>>(
    PASSED, PASSED, PASSED, PASSED, FAILED, UNSAFE, UNWRITTEN,
    {...FAILED, stoodIn: {...PASSED, seedsRun: 1, seedsPassed: 1}});
  const results = fc.record(Object.fromEntries(Object.keys(TESTS).map(name => [name, result])));
  const visibility = fc.constantFrom<Visibility>('visible', 'after_due_date', 'hidden');
  const unseen = fc.dictionary(fc.constantFrom('aa1', 'ah1', 'ah2', 'bh1'), visibility);
  const worth = fc.integer({min: 7, max: 30});
  const anyGrade = fc.tuple(results, results, unseen, worth).map(([a, b, visibilities, points]) =>
    gradeOf(foundLab(7, points, {
      pointsMost: points, weights: {public: 16, hidden: 4}, isByPart: true, standIns: 'judged',
      scenarios: [...listTests(a, 'a'), ...listTests(b, 'b')],
    }), visibilities));
  let grades: ReturnType<typeof gradeOf>[];
  before(async () => {
    grades = await fc.sample(anyGrade, {seed: 1, numRuns: 60});
  });

  it('has rows that add up to its points, and to its maximum', () => {
    expect(grades.filter(({labs}) => labs[0]!.stepGains && labs[0]!.capped)).to.not.have.length(0);
    for (const grade of [...grades, ...grades.map(whole => feedbackOf(whole))]) {
      const {tests} = gradescopeResults(grade);
      expect(roundPoints(sumOf(tests, 'score'))).to.equal(grade.total);
      expect(roundPoints(sumOf(tests, 'max_score'))).to.equal(grade.pointsMost);
      const ofClassroom = classroomResult(grade).tests;
      expect(roundPoints(sumOf(ofClassroom, 'score'))).to.equal(grade.total);
      expect(ofClassroom.at(-1)!.name).to.not.include('What else counts');
    }
  });

  it('has the same tables of steps, whatever the tests that are not shown have found', async () => {
    const tablesOf = (parts: readonly Results[], visibilities: Record<string, Visibility>) => {
      const scenarios = parts.flatMap((own, n) => listTests(own, 'ab'[n]));
      const found = foundLab(7, 20, {
        pointsMost: 20, weights: {public: 16, hidden: 4}, isByPart: true, standIns: 'judged',
        scenarios,
      });
      return stepTables(feedbackOf(gradeOf(found, visibilities)).labs[0]!);
    };
    const names = fc.subarray(['a1', 'd2', 'h1', 'h2'] as const, {minLength: 1});
    await fc.assert(fc.property(results, results, results, names, (
      a, b, other: Results, hidden,
    ) => {
      const visibilities = Object.fromEntries(hidden.map(name => [`a${name}`, 'hidden' as const]));
      const changed = {...a, ...Object.fromEntries(hidden.map(name => [name, other[name]]))};
      expect(tablesOf([changed, b], visibilities)).to.deep.equal(tablesOf([a, b], visibilities));
    }), {seed: 1, numRuns: 60});
  });

  it('has JUnit suites that add up to its points', () => {
    for (const grade of grades.slice(0, 20)) {
      const matches = junitOf([grade], {isWhole: false}).matchAll(/"points" value="(.*?)"/g);
      const suites = [...matches].map(([, points]) => ({points: Number(points)}));
      expect(roundPoints(sumOf(suites, 'points'))).to.equal(grade.total);
    }
  });

  it('gives a failed test no cent, and no test more than it is worth', () => {
    for (const group of grades.flatMap(({labs}) => groupsOf(labs[0]!))) {
      expect(group.points).to.be.at.most(group.hasPassed ? group.pointsMost : 0);
    }
  });

  it('has mistakes whose costs add up to what fixing them all would gain', async () => {
    await fc.assert(fc.property(results, own => {
      const fixed = Object.entries(own).filter(([, {verdict}]) => verdict !== 'failed');
      const grade = lab3(own);
      const gain = lab3(Object.fromEntries(fixed)).total - grade.total;
      expect(sumOf(rankClassMistakes([grade], 3), 'cost')).to.be.closeTo(gain, 1e-6);
    }), {seed: 1});
  });

  it('has such costs to the cent, though each part has a cap of its own', async () => {
    const lab7 = (parts: readonly Results[], points: number): Grade => gradeOf(foundLab(7, points, {
      pointsMost: points, weights: {public: 24, hidden: 6}, isByPart: true,
      scenarios: parts.flatMap((own, n) => listTests(own, 'abc'[n])),
    }));
    const slips = fc.dictionary(
      fc.constantFrom('a1', 'b1', 'c1', 'h1'), fc.constantFrom(FAILED, UNSAFE));
    await fc.assert(fc.property(fc.tuple(slips, slips, slips), worth, (parts, points) => {
      const grade = lab7(parts, points);
      const costs = sumOf(rankClassMistakes([grade], 7), 'cost');
      expect(costs).to.be.closeTo(points - grade.total, 1e-6);
    }), {seed: 1, numRuns: 40});
  });
});
