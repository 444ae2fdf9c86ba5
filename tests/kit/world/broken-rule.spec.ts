/** Whether failures are the same, with the id of a rule and without. */
import {expect} from 'chai';
import {brokenRule, ruleOf} from '../../../harness/world/broken-rule';

describe('a failure', () => {
  it('is told by its rule and form, whatever it says', () => {
    const [one, other] = ['S1 voted twice.', 'S3 gave two votes.'].map(claim =>
      ({rule: 'one-vote', form: 'restarted', claim} as const));
    expect(brokenRule(one!)).to.equal('one-vote restarted').and.to.equal(brokenRule(other!));
    expect(brokenRule({...one!, form: 'running'})).to.not.equal(brokenRule(one!));
  });

  it('differs from one of another rule that found the same', () => {
    const found = 'S received nothing';
    const [one, other] = (['is-delivered', 'is-in-order'] as const)
      .map(rule => ({rule, found, claim: ''}));
    expect(brokenRule(one!)).to.not.equal(brokenRule(other!));
  });

  it('that names no rule has an id made of its claim, without names and numbers', () => {
    const id = ruleOf({claim: 'S1 refused S2 in term 1 — it must grant its vote.'});
    expect(id).to.equal('claim-57a4be87');
    expect(ruleOf({claim: 'S3 refused S1 in term 14 — it must wait.'})).to.equal(id);
    expect(ruleOf({claim: 'S1 voted for S2 in term 1 — it must refuse.'})).to.not.equal(id);
  });
});
