/** Without a course, an excused lab counts once it has begun and its due date has passed. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {scaleTotal} from '../../../../harness/grade/model/score-sheet';
import {compare} from '../../../../harness/gradebook/reports/compare';
import {foundLab, foundLine, runBy, standingFrom} from '../grading/made-grades';

const PAST = '2020-11-01T12:00:00Z';
const NOW = '2020-11-10T12:00:00Z';
const FUTURE = '2020-11-20T12:00:00Z';

describe('an excuse without a course', () => {
  /** Kim is excused from lab 1, which only Lee has handed in. Both have 10 in lab 2. */
  function gradeClass(due?: string) {
    const labs = {1: {points: 10, ...due !== undefined && {due}}, 2: {points: 10}};
    const policy = {...DEFAULT_POLICY, labs, students: {kim: {excused: [1]}}};
    return standingFrom({...runBy(policy, ['kim', 'lee']), labs: [1, 2], at: NOW},
      foundLine('kim', [foundLab(2, 10)]), foundLine('lee', [foundLab(1, 10), foundLab(2, 10)]));
  }

  it('scales her total, unless the lab is not due yet', () => {
    expect([undefined, PAST, FUTURE].map(due => scaleTotal(gradeClass(due).grades[0]!)))
      .to.deep.equal([20, 20, 10]);
  });

  it('shows in a comparison if only the scaled total has moved', () => {
    expect(compare(gradeClass(FUTURE), gradeClass(PAST))).to.include('    scaled total: 10 -> 20');
  });
});
