/** Late rules of real courses: steps, earned points, hours, and free time where it helps most. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {countLateDays} from '../../../../harness/gradebook/points/time/late-days';
import type {LateDays} from '../../../../harness/gradebook/points/time/late-days';
import {withCoursePoints} from '../../../../harness/handout/pages/course-pages';
import {lateRuleFrom, lateRuleMistakes} from '../../../../harness/grade/model/late-rule';
import {daysInWords} from '../../../../harness/gradebook/model/lateness';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {LatePolicy, Policy} from '../../../../harness/grade/model/policy';
import {courseLines} from '../../../../harness/scenario/course/course';
import {findLab} from '../../../../harness/scenario/labs';
import {madeGrade, madeLab, madeScenario, withStages} from '../../gradebook/grading/made-grades';

const DUE = '2026-10-01T23:59:00-04:00';
const SLIDING: Partial<LatePolicy> = {
  of: 'earned',
  steps: [...[1, 2, 3, 4].map(days => ({days, penalty: days / 10})), {penalty: 0.5}],
};

type LateLab = readonly [earned: number, hoursLate: number];

function policyWith(late: Partial<LatePolicy>): Policy {
  return {
    ...DEFAULT_POLICY, late: {...DEFAULT_POLICY.late, ...late},
    labs: Object.fromEntries([1, 2, 3].map(lab => [lab, {due: DUE}])),
  };
}

/** Each lab is worth 10 points. */
function settled(late: Partial<LatePolicy>, labs: readonly LateLab[], excusedDays = 0): LateDays {
  return countLateDays(labs.map(([earned, hours], n) => [{
    grade: madeLab(n + 1, earned),
    submittedAt: new Date(Date.parse(DUE) + hours * 3_600_000).toISOString(),
  }]), policyWith(late), excusedDays);
}

function lost(...given: Parameters<typeof settled>): readonly number[] {
  return settled(...given).late.map(({points}) => points);
}

describe('a late rule', () => {
  it('takes a step\'s share of the earned points, or of the lab\'s', () => {
    expect(lost(SLIDING, [[7, 36], [10, 180], [10, 24]])).to.deep.equal([1.4, 5, 1]);
    expect(lost({...SLIDING, of: 'worth'}, [[7, 36], [3, 180]])).to.deep.equal([2, 3]);
    expect(lost({of: 'earned', penaltyPerDay: 0.1}, [[7, 36], [7, 999]])).to.deep.equal([1.4, 7]);
  });

  it('gives nothing after its last step, and spends no free day on such a lab', () => {
    const {late, daysLeft} = settled({daysFree: 1, steps: [{days: 1, penalty: 0.1}]}, [[7, 49]]);
    expect([late[0]?.points, daysLeft]).to.deep.equal([7, 1]);
  });

  it('counts hours begun, with a day of the rule as 24 of them', () => {
    const rule = {hoursFree: 72, steps: [{hours: 6, penalty: 0.05}, {days: 1, penalty: 0.25}]};
    expect(settled(rule, [[10, 0.5], [10, 30]])).to.deep.include({hoursLeft: 41});
    expect(lost(rule, [[10, 70], [10, 8], [10, 6.1]])).to.deep.equal([0, 0.5, 2.5]);
    expect(lost({penaltyPerHour: 0.01}, [[10, 30]], 1)).to.deep.equal([0.6]);
    expect(lost({hoursFree: 2, penaltyPerDay: 0.1}, [[10, 27]])).to.deep.equal([2]);
    expect(lost({hoursMost: 5}, [[10, 5], [10, 5.1]])).to.deep.equal([0, 10]);
  });

  it('spends free days in order, unless it says "best"', () => {
    const labs: readonly LateLab[] = [[2, 48], [10, 48]];
    expect(lost({...SLIDING, daysFree: 2}, labs)).to.deep.equal([0, 2]);
    expect(lost({...SLIDING, daysFree: 2, spend: 'best'}, labs)).to.deep.equal([0.4, 0]);
  });

  it('finds the best of all ways to spread free days', async () => {
    const rule = lateRuleFrom(policyWith(SLIDING).late);
    const least = ([lab, ...rest]: readonly LateLab[], free: number): number =>
      (lab === undefined ? 0 : Math.min(...Array.from({length: free + 1}, (_, used) =>
        lab[0] * rule.shareAfter(Math.max(0, Math.ceil(lab[1] / 24) - used)) +
        least(rest, free - used))));
    const labs = fc.array(fc.tuple(fc.nat(10), fc.nat(200)), {maxLength: 3});
    await fc.assert(fc.property(labs, fc.nat(6), (all, daysFree) => {
      const sum = lost({...SLIDING, daysFree, spend: 'best'}, all).reduce((a, b) => a + b, 0);
      expect(sum).to.be.closeTo(least(all, daysFree), 1e-9);
    }), {seed: 1, numRuns: 200});
  });

  it('is refused where its settings contradict each other', () => {
    const rows: readonly (readonly [Partial<LatePolicy>, RegExp])[] = [
      [{...SLIDING, penaltyPerDay: 0.1}, /^late: penaltyPerDay and steps do not go together/],
      [{daysFree: 1, hoursFree: 1}, /daysFree and hoursFree/],
      [{steps: [{days: 1, hours: 2, penalty: 0}]}, /^late.steps.0: takes days or hours/],
      [{steps: [{days: 1, penalty: 0}, {hours: 24, penalty: 1}]}, /steps.1: must end later/],
      [{steps: [{penalty: 0.1}, {penalty: 0.2}]}, /steps.1: must end later/],
      [{steps: [{days: 1, penalty: 0.9}, {days: 2, penalty: 0.8}]}, /steps.1: costs less/],
    ];
    for (const [late, reason] of rows) expect(lateRuleMistakes(late).join()).to.match(reason);
    expect(lateRuleMistakes(SLIDING)).to.deep.equal([]);
  });

  it('is shown beside the due date, and in the result', () => {
    const late = {of: 'earned', hoursFree: 2, steps: [{hours: 6, penalty: 0.05}]} as const;
    const lab = findLab('1');
    const course = courseFrom(policyWith(late), [lab]);
    const rule = [
      'You have 2 free late hours for the course, used in the order of the labs.',
      'Late work loses a share of the points earned:', '- up to 6 hours late: 5%', '- later: 100%',
    ];
    expect(courseLines([1], course).slice(1)).to.deep.equal(rule);
    expect(withCoursePoints('# Lab\n\n## Steps\n', course, {lab})).to.include(rule.join('\n'));
    expect(settled(late, [[10, 5]]).late.map(daysInWords))
      .to.deep.equal(['5 hours late, 2 of them free, which costs 5% of the points earned']);
  });

  it('does not give away the points of unseen tests by its penalty', () => {
    const scenarios = [
      madeScenario({points: 4, pointsMost: 4}),
      madeScenario({name: 'unseen', points: 6, pointsMost: 6, visibility: 'hidden'}),
    ];
    const {late} = settled(SLIDING, [[10, 999]]);
    const labs = [withStages({...madeLab(1), scenarios})];
    const seen = feedbackOf(madeGrade('kim', {labs, late}));
    expect([seen.late[0]?.points, seen.total]).to.deep.equal([2, 2]);
  });
});
