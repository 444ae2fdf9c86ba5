/** An autograder for some labs has only their points, and its build says what is missing. */
import {expect} from 'chai';
import {notesOnOtherPoints} from '../../../../../../harness/gradebook/commands/grade/gradescope';
import {DEFAULT_POLICY} from '../../../../../../harness/grade/model/policy';
import {
  narrowToLabs,
} from '../../../../../../harness/gradebook/reports/formats/gradescope/settings';

const COURSE = {
  ...DEFAULT_POLICY,
  quiz: {points: 10, file: 'exam/points.csv'},
  hunt: {points: 4, file: 'hunt/points.csv'},
  columns: {design: {points: 2, lab: 4}, style: {points: 1, lab: 5}, midterm: {points: 20}},
};

describe('the policy of one assignment on Gradescope', () => {
  it('keeps only the labs', () => {
    expect(narrowToLabs(COURSE).policy).to.deep.equal(DEFAULT_POLICY);
  });

  it('promises no column, because an autograder has no marks', () => {
    expect(notesOnOtherPoints(narrowToLabs(COURSE))).to.deep.equal([
      'It leaves out the exam (10 points), the hunt (4 points). To keep them, add --with-extras.',
    ]);
    expect(notesOnOtherPoints({policy: COURSE, leftOut: []}))
      .to.deep.equal(['It also has the exam (10 points), the hunt (4 points).']);
  });

  it('says nothing if the course has only labs', () => {
    expect(notesOnOtherPoints(narrowToLabs(DEFAULT_POLICY))).to.deep.equal([]);
  });
});
