/** A run without the policy that the run before it had. */
import {expect} from 'chai';
import {isPolicyGone} from '../../../../harness/gradebook/grading/grade-class';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {runBy} from '../grading/made-grades';

describe('a policy', () => {
  const own = {...DEFAULT_POLICY, labs: {5: {points: 30}}};

  it('is missed where the run before had one', () => {
    expect(isPolicyGone(runBy(own, ['kim']), DEFAULT_POLICY)).to.equal(true);
  });

  it('is not missed in a first run, after another without one, or where there is one', () => {
    expect(isPolicyGone(undefined, DEFAULT_POLICY)).to.equal(false);
    expect(isPolicyGone(runBy(DEFAULT_POLICY, ['kim']), DEFAULT_POLICY)).to.equal(false);
    expect(isPolicyGone(runBy(own, ['kim']), {...own, hiddenShare: 0})).to.equal(false);
  });
});
