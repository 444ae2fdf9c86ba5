/** Results name the rule that broke, but not to everybody. */
import {expect} from 'chai';
import {findingOf} from '../../../../harness/grade/engine/finding';
import type {Task} from '../../../../harness/grade/engine/tasks';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {failed, passed} from '../../feedback/report/trace-builder';

const VOTED_TWICE: FailureParts = {
  kind: 'safety', rule: 'one-vote', claim: 'One vote a term is broken: S1 voted twice.',
};

function toldOf(parts: FailureParts, mayTell = true) {
  const result = failed(parts, {}, {name: 'votes-3'});
  const {rule, form} = findingOf({} as Task, result, {mayTell, picture: null}).told;
  return {rule, form};
}

describe('a finding', () => {
  it('names the rule that broke', () => {
    expect(toldOf(VOTED_TWICE)).to.deep.equal({rule: 'one-vote', form: undefined});
    expect(toldOf({...VOTED_TWICE, found: 'a vote', form: 'again'}).form).to.equal('a vote again');
  });

  it('tells rows of a table apart', () => {
    expect(toldOf({...VOTED_TWICE, isOfRow: true}).form).to.equal('votes-3');
  });

  it('names an id that is made of the claim where a test names none', () => {
    const {rule: _rule, ...parts} = VOTED_TWICE;
    expect(toldOf(parts).rule).to.match(/^claim-[0-9a-f]{8}$/);
  });

  it('names only a rule of the kit, and no form, where the run had access to stand-ins', () => {
    const {rule: _rule, ...unnamed} = VOTED_TWICE;
    expect(toldOf({...VOTED_TWICE, isOfRow: true}, false))
      .to.deep.equal({rule: 'one-vote', form: undefined});
    expect(toldOf(unnamed, false).rule).to.equal(undefined);
  });

  it('names none where nothing failed', () => {
    expect(findingOf({} as Task, passed(), {mayTell: true, picture: null}).told)
      .to.not.have.property('rule');
  });
});
