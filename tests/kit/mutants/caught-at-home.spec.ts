/** No known mistake passes at home and fails in grading. The long specs run these catches. */
import {expect} from 'chai';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {allMutants} from './lay-over';
import {readRecord} from './made/made-record';

function isHidden(lab: string, name: string): boolean {
  return registry.hiddenScenariosOf(findLab(lab)).some(scenario => scenario.name === name);
}

describe('a public test', () => {
  it('catches each written mutant', () => {
    const missed = allMutants()
      .filter(({lab, caughtBy}) => caughtBy.every(name => isHidden(String(lab), name)));

    expect(missed.map(({lab, id}) => `${lab} ${id}`)).to.deep.equal([]);
  });

  it('catches each generated mutant that any test catches', () => {
    const missed: string[] = [];
    for (const [place, {caughtBy}] of Object.entries(readRecord())) {
      for (const catcher of Object.keys(caughtBy)) {
        const [, lab, name = ''] = /^(\d+) (.*)/.exec(catcher) ?? [];
        if (lab !== undefined && isHidden(lab, name)) missed.push(`${place}: only ${catcher}`);
      }
    }

    expect(missed).to.deep.equal([]);
  });
});
