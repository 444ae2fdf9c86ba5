/** The notice about tests that a student's feedback does not show. */
import {expect} from 'chai';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {anonymizeGrade} from '../../../../harness/gradebook/reports/anonymous-grade';
import {describeUnseenTests, feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {foundLab, foundScenario, madeGrade} from '../grading/made-grades';

const CAP = 'the lab may earn fewer points than are shown here';

function gradeWithUnseenTest(hiddenShare: number, labAtMost = 0.7): Grade {
  const visibility = {...DEFAULT_POLICY.visibility, hidden: 'hidden'} as const;
  const policy = {...DEFAULT_POLICY, visibility, hiddenShare, safety: {labAtMost}};
  const scenarios = [{name: 'shown'}, {name: 'unseen', isHidden: true}]
    .map(test => foundScenario({verdict: 'passed', weight: 1, ...test}));
  const found = {...foundLab(1, 10), weights: {public: 1, hidden: 1}, scenarios};
  return madeGrade('anon_k1', {labs: [labGrade(found, policy)]});
}

const readNotice = (grade: Grade): string | undefined =>
  describeUnseenTests(grade, feedbackOf(grade));

describe('the notice about unseen tests', () => {
  it('tells of the cap even if those tests are worth no points', () => {
    expect(readNotice(gradeWithUnseenTest(0))).to.include(CAP).and.not.include('further points');
    expect(readNotice(gradeWithUnseenTest(0, 1))).to.equal(undefined);
  });

  it('is the same in the anonymous view', () => {
    const grade = gradeWithUnseenTest(0.2);
    expect(readNotice(anonymizeGrade(grade))).to.include(CAP).and.equal(readNotice(grade));
  });
});
