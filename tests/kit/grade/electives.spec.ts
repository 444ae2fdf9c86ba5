/** Electives stand apart: in a folder of their own, and worth nothing unless a policy says so. */
import {expect} from 'chai';
import {DEFAULT_POLICY, worthOf} from '../../../harness/grade/model/policy';
import {choose} from '../../../harness/runner/submission/intake/choose';
import {LAB_FILES} from '../../../harness/runner/submission/intake/taken';
import {findLab} from '../../../harness/scenario/labs';

function takenOf(...names: readonly string[]): readonly string[] {
  const items = names.map(name => ({name, bytes: 10}));
  return [...choose(items, LAB_FILES).taken.keys()].sort();
}

describe('an elective', () => {
  it('is worth what the policy says, and nothing without a word of it', () => {
    const lab = findLab('states');
    expect(worthOf(DEFAULT_POLICY, lab)).to.equal(0);
    expect(worthOf({...DEFAULT_POLICY, labs: {0: {points: 6}}}, lab)).to.equal(6);
    expect(worthOf(DEFAULT_POLICY, findLab('election'))).to.equal(20);
  });

  it('is taken with its folder, beside the core labs and alone', () => {
    const own = ['states/explore.ts', 'states/mine.ts', 'states/traffic-light.ts'];
    expect(takenOf('a/log.ts', ...own.map(name => `a/${name}`), 'a/other/notes.ts'))
      .to.deep.equal(['log.ts', ...own]);
    expect(takenOf(...own.map(name => `handed-in/${name}`))).to.deep.equal(own);
  });
});
