/** Gradescope's rows before and after the due date: they add up, and give nothing away. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import type {RunFound, ScenarioFound} from '../../../../../../harness/grade/model/found';
import {roundPoints, sumOf} from '../../../../../../harness/grade/model/grade';
import type {Grade} from '../../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../../harness/grade/model/policy';
import type {Policy} from '../../../../../../harness/grade/model/policy';
import {countLateDays} from '../../../../../../harness/gradebook/points/time/late-days';
import {labGrade} from '../../../../../../harness/gradebook/points/settle-lab';
import {AT_ONCE, feedbackOf, revealed} from '../../../../../../harness/gradebook/reports/feedback';
import {gradescopeResults}
  from '../../../../../../harness/gradebook/reports/formats/gradescope/results';
import type {GradescopeResults}
  from '../../../../../../harness/gradebook/reports/formats/gradescope/results';
import {foundLab, foundScenario} from '../../../grading/made-grades';
import {grade} from '../example-grades';

type Results = readonly Partial<ScenarioFound>[];

const PASSED: RunFound = {verdict: 'passed', seedsRun: 1, seedsPassed: 1};
const FAILED: RunFound = {verdict: 'failed', seedsRun: 1, seedsPassed: 0, rule: 'slip'};
const UNSAFE: RunFound = {...FAILED, rule: 'loss', broke: ['one-vote']};
const BROAD: RunFound = {...FAILED, rule: 'holds-what-it-must'};
const CURED = {...FAILED, stoodIn: PASSED};
const MASKED = {...PASSED, stoodIn: FAILED};

const BROKEN_LOG = {lab: 1, files: ['log.ts'], test: {name: 'append', isHidden: false}};

const RUNS = 300;

const POLICY: Policy = {
  ...DEFAULT_POLICY, safety: {labAtMost: 0.7}, stepPoints: [3],
  labs: {3: {due: '2026-10-16T12:00:00Z'}},
  visibility: {...DEFAULT_POLICY.visibility, hidden: 'after_due_date'},
};
const LATE_RULES: readonly Partial<Policy['late']>[] = [
  {penaltyPerDay: 0.1}, {penaltyPerDay: 0.1, daysFree: 1}, {penaltyPerDay: 0.1, of: 'earned'},
  {steps: [{penalty: 0.75}]}, {daysMost: 1}, {penaltyPerDay: 0.3},
];

/** As in the grader, a part runs on stand-ins only after one of its tests has failed. */
function withNeededStandIns(tests: readonly ScenarioFound[]): readonly ScenarioFound[] {
  const failures = tests.filter(test => test.verdict === 'failed' && test.stoodIn !== undefined);
  return tests.map(test => {
    const {stoodIn: _stoodIn, ...own} = test;
    return failures.some(({part}) => part === test.part) ? test : own;
  });
}

/** The lab is two days late if there is a rule for that. */
function gradeLab(
  inPublic: Results, inHidden: Results, lateRule?: Partial<Policy['late']>,
): Grade {
  const scenarios = withNeededStandIns([
    ...inPublic.map((result, n) =>
      ({name: `p${n}`, group: `p${n}`, step: 2 + n % 2, weight: n + 1, ...result})),
    ...inHidden.map((result, n) => ({name: `h${n}`, isHidden: true, weight: 1, ...result})),
  ].map(test => foundScenario({...test, reason: `own run of ${test.name}`})));
  const weights = {
    public: sumOf(scenarios.filter(test => !test.isHidden), 'weight'), hidden: inHidden.length,
  };
  const hasStandIns = scenarios.some(({stoodIn}) => stoodIn !== undefined);
  const lab = labGrade(foundLab(3, 10, {
    weights, scenarios,
    ...hasStandIns && {standIns: 'judged', brokenEarlier: [BROKEN_LOG]},
    ...scenarios.some(({part}) => part !== undefined) && {isByPart: true},
    fixFirst: {place: 'append (skeleton/replication.ts:3)', scenarios: ['p0', 'p1']},
  }), POLICY);
  if (lateRule === undefined) return {...grade([lab]), total: lab.points};
  const policy = {...POLICY, late: {...POLICY.late, ...lateRule}};
  const handIn = {grade: lab, submittedAt: '2026-10-18T11:00:00Z'};
  const {counted: _counted, ...lateness} = countLateDays([[handIn]], policy, 0);
  const total = roundPoints(lab.points - sumOf(lateness.late, 'points'));
  return {...grade([lab]), ...lateness, total};
}

function resultsOf(graded: Grade): GradescopeResults {
  return gradescopeResults(revealed(graded));
}

function showBeforeDate({output, tests}: GradescopeResults): object {
  return {output, tests: tests.filter(({visibility}) => visibility === 'visible')};
}

describe('Gradescope results with tests that are shown after the due date', () => {
  const anyRun = fc.constantFrom(PASSED, PASSED, PASSED, PASSED, FAILED, UNSAFE, BROAD);
  const anyLateRule = fc.constantFrom(undefined, ...LATE_RULES);
  /** Each class has two students, who differ only in their hidden tests. */
  const anyClass = fc.record({hasStandIns: fc.boolean(), hasParts: fc.boolean()})
    .chain(({hasStandIns, hasParts}) => {
      const anyTests = (count: number): fc.Arbitrary<Results> => fc
        .array(fc.tuple(anyRun, anyRun), {minLength: count, maxLength: count})
        .map(runs => runs.map(([own, stoodIn], n) =>
          ({...own, ...hasStandIns && {stoodIn}, ...hasParts && {part: 'ab'[n % 2]}})));
      const inPublic = fc.oneof(anyTests(6), anyTests(2), fc.constant([FAILED, FAILED]));
      return fc.record({inPublic, first: anyTests(3), second: anyTests(3), rule: anyLateRule});
    });

  it('look alike before the date, whatever the hidden verdicts are', async () => {
    await fc.assert(fc.property(anyClass, ({inPublic, first, second, rule}) => {
      expect(showBeforeDate(resultsOf(gradeLab(inPublic, first, rule))))
        .to.deep.equal(showBeforeDate(resultsOf(gradeLab(inPublic, second, rule))));
    }), {seed: 1, numRuns: RUNS});
  });

  it('have equal labs in the reports that leave the hidden tests out', async () => {
    await fc.assert(fc.property(anyClass, ({inPublic, first, second}) => {
      expect(feedbackOf(gradeLab(inPublic, first), AT_ONCE))
        .to.deep.equal(feedbackOf(gradeLab(inPublic, second), AT_ONCE));
    }), {seed: 1, numRuns: RUNS});
  });

  it('look alike if the penalty is more than a hidden test\'s cap leaves', () => {
    for (const penaltyPerDay of [0.35, 0.375]) {
      const [safe, capped] = [PASSED, UNSAFE].map(hidden =>
        showBeforeDate(resultsOf(gradeLab([PASSED], [hidden], {penaltyPerDay}))));
      expect(capped).to.deep.equal(safe);
    }
  });

  it('give a passed test its points, and add up to the score with the stated penalty', async () => {
    await fc.assert(fc.property(anyClass, ({inPublic, first, rule}) => {
      const {score, output, tests} = resultsOf(gradeLab(inPublic, first, rule));
      for (const test of tests.filter(({status, number}) => status === 'passed' && number)) {
        expect(test.max_score - test.score).to.be.at.most(0.011);
      }
      for (const row of tests.filter(({tags}) => tags.includes('rounding'))) {
        expect(Math.abs(row.score)).to.be.at.most(0.02);
      }
      const lastWord = tests.find(({tags}) => tags.includes('lateness'))?.output ?? output;
      const penalty = Number(/([\d.]+) points? off/.exec(lastWord)?.[1] ?? 0);
      expect(roundPoints(sumOf(tests, 'score') - penalty)).to.equal(score);
    }), {seed: 1, numRuns: RUNS});
  });

  it('explain the cap at once, and correct it with the later tests', () => {
    const inPublic = [UNSAFE, PASSED, PASSED, PASSED];
    const rows = resultsOf(gradeLab(inPublic, [FAILED])).tests
      .filter(({tags}) => tags.includes('safety cap'));
    expect(rows.map(({score, visibility}) => [score, visibility]))
      .to.deep.equal([[-1.6, 'visible'], [1.4, 'after_due_date']]);
    expect(rows[0]!.output).to.include('at most 5.6 points').and.include('one-vote');
    expect(rows[1]!.output).to.include('takes 0.2 points in all, and not 1.6');
  });

  it('correct the earlier rows if the later tests make the other run count', () => {
    const {score, tests} = resultsOf(gradeLab([MASKED, CURED, PASSED], [MASKED, MASKED]));
    const [first, second] = tests;
    expect([first!.status, second!.status]).to.deep.equal(['failed', 'passed']);
    const row = tests.find(({tags}) => tags.includes('stand-ins'))!;
    expect(row).to.include({score: -1.34, visibility: 'after_due_date'});
    expect(row.output).to.match(/instead:\n {2}passed: a claim\n {2}failed: a claim$/);
    expect(score).to.equal(7.33);
  });

  it('name the broken lab that shares a file with a shown test that was not repeated', () => {
    const brokenVotes = {...BROKEN_LOG, lab: 5, files: ['election.ts']};
    const scenarios = [
      foundScenario({...FAILED, name: 'compacts', part: 'b'}),
      foundScenario({...CURED, name: 'restarts', part: 'b', isHidden: true}),
    ];
    const lab = labGrade(foundLab(7, 25, {
      scenarios, isByPart: true, standIns: 'judged', brokenEarlier: [BROKEN_LOG, brokenVotes],
    }), POLICY);
    expect(lab.earlierStage!.brokenEarlier!.map(({name}) => name)).to.deep.equal(['1']);
  });

  it('keep the run that counts in a journal of schema 1, which has no other', () => {
    const scenarios = [foundScenario({name: 'p'}), foundScenario({name: 'h', isHidden: true})];
    const former = {pointsMost: 10, ownPoints: 2, standInPoints: 10};
    const lab = labGrade(foundLab(6, 10, {scenarios, standIns: 'judged', former}), POLICY);
    expect(lab.earlierStage!.counted).to.equal('stand-ins');
  });

  it('say that the instructor has set the points, and why', () => {
    const overridden = {...gradeLab([PASSED], [PASSED]), override: {points: 4, why: 'an appeal'}};
    expect(resultsOf(overridden).output)
      .to.match(/^Your instructor has set your points: an appeal/);
  });
});
