/** Gradescope's rows before and after the due date: they add up, and give nothing away. */
import {expect} from 'chai';
import fc from 'fast-check';
import type {ScenarioFound} from '../../../../../harness/instructor/grader/found';
import {roundPoints, sumOf} from '../../../../../harness/instructor/points/grade';
import type {Grade} from '../../../../../harness/instructor/points/grade';
import {countLateDays} from '../../../../../harness/instructor/points/late-days';
import {DEFAULT_POLICY} from '../../../../../harness/instructor/points/policy';
import type {Policy} from '../../../../../harness/instructor/points/policy';
import {labGrade} from '../../../../../harness/instructor/points/settle-lab';
import {revealed} from '../../../../../harness/instructor/reports/feedback';
import {gradescopeResults}
  from '../../../../../harness/instructor/reports/formats/gradescope/results';
import type {GradescopeResults}
  from '../../../../../harness/instructor/reports/formats/gradescope/results';
import {foundLab, foundScenario} from '../../run/made-grades';
import {grade} from './example-grades';

type Results = readonly Partial<ScenarioFound>[];

const PASSED = {verdict: 'passed'} as const;
const FAILED = {verdict: 'failed', rule: 'slip'} as const;
const UNSAFE = {verdict: 'failed', rule: 'loss', broke: ['one-vote']} as const;

const POLICY: Policy = {
  ...DEFAULT_POLICY, safety: {labAtMost: 0.7}, stepPoints: [3],
  labs: {3: {due: '2026-10-16T12:00:00Z'}},
  visibility: {...DEFAULT_POLICY.visibility, hidden: 'after_due_date'},
};
const LATE_RULES: readonly Partial<Policy['late']>[] = [
  {penaltyPerDay: 0.1}, {penaltyPerDay: 0.1, daysFree: 1}, {penaltyPerDay: 0.1, of: 'earned'},
  {steps: [{penalty: 0.75}]}, {daysMost: 1}, {penaltyPerDay: 0.3},
];

/** The lab is two days late if there is a rule for that. */
function gradeLab(
  inPublic: Results, inHidden: Results, lateRule?: Partial<Policy['late']>,
): Grade {
  const scenarios = [
    ...inPublic.map((result, n) =>
      ({name: `p${n}`, group: `p${n}`, step: 2 + n % 2, weight: n + 1, ...result})),
    ...inHidden.map((result, n) => ({name: `h${n}`, isHidden: true, weight: 1, ...result})),
  ].map(test => foundScenario(test));
  const weights = {
    public: sumOf(scenarios.filter(test => !test.isHidden), 'weight'), hidden: inHidden.length,
  };
  const lab = labGrade(foundLab(3, 10, {weights, scenarios}), POLICY);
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
  const verdict = fc.constantFrom<Partial<ScenarioFound>>(PASSED, PASSED, PASSED, FAILED, UNSAFE);
  const anyPublic = fc.oneof(
    fc.array(verdict, {minLength: 6, maxLength: 6}), fc.constant([FAILED, FAILED]));
  const anyHidden = fc.array(verdict, {minLength: 3, maxLength: 3});
  const anyLateRule = fc.constantFrom(undefined, ...LATE_RULES);

  it('look alike before the date, whatever the hidden verdicts are', () => {
    fc.assert(fc.property(anyPublic, anyHidden, anyHidden, anyLateRule,
      (inPublic, first, second, rule) => {
        expect(showBeforeDate(resultsOf(gradeLab(inPublic, first, rule))))
          .to.deep.equal(showBeforeDate(resultsOf(gradeLab(inPublic, second, rule))));
      }), {seed: 1, numRuns: 100});
  });

  it('look alike if the penalty is more than a hidden test\'s cap leaves', () => {
    for (const penaltyPerDay of [0.35, 0.375]) {
      const [safe, capped] = [PASSED, UNSAFE].map(hidden =>
        showBeforeDate(resultsOf(gradeLab([PASSED], [hidden], {penaltyPerDay}))));
      expect(capped).to.deep.equal(safe);
    }
  });

  it('give a passed test its points, and add up to the score with the stated penalty', () => {
    fc.assert(fc.property(anyPublic, anyHidden, anyLateRule, (inPublic, inHidden, rule) => {
      const {score, output, tests} = resultsOf(gradeLab(inPublic, inHidden, rule));
      for (const test of tests.filter(({status, number}) => status === 'passed' && number)) {
        expect(test.max_score - test.score).to.be.at.most(0.011);
      }
      const lastWord = tests.find(({tags}) => tags.includes('lateness'))?.output ?? output;
      const penalty = Number(/([\d.]+) points? off/.exec(lastWord)?.[1] ?? 0);
      expect(roundPoints(sumOf(tests, 'score') - penalty)).to.equal(score);
    }), {seed: 1, numRuns: 100});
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

  it('say that the instructor has set the points, and why', () => {
    const overridden = {...gradeLab([PASSED], [PASSED]), override: {points: 4, why: 'an appeal'}};
    expect(resultsOf(overridden).output)
      .to.match(/^Your instructor has set your points: an appeal/);
  });
});
