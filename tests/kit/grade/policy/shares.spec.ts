/** How a lab's points are shared among its tests: they always add up. */
import {expect} from 'chai';
import {roundPoints} from '../../../../harness/instructor/points/grade';
import type {LabGrade} from '../../../../harness/instructor/points/grade';
import {DEFAULT_POLICY} from '../../../../harness/instructor/points/policy';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {passedWithout} from '../engine/passed-lab';

function sumOf({scenarios}: LabGrade, isCounted: (name: string, isHidden: boolean) => boolean) {
  return roundPoints(scenarios.filter(one => isCounted(one.name, one.isHidden))
    .reduce((sum, {points}) => sum + points, 0));
}

describe('the tests of a lab', () => {
  for (const lab of allLabs()) {
    it(`are worth what the lab is worth, with hidden tests and without: ${lab.name}`, () => {
      for (const hiddenShare of [0, 0.2, 1]) {
        // An elective is worth what a policy says.
        const labs = {[lab.number]: {points: lab.points}};
        const grade = passedWithout(lab, {...DEFAULT_POLICY, hiddenShare, labs});
        const hasHidden = grade.scenarios.some(({isHidden}) => isHidden);
        expect(sumOf(grade, () => true)).to.equal(lab.points);
        expect(sumOf(grade, (_, isHidden) => isHidden))
          .to.equal(roundPoints(hasHidden ? lab.points * hiddenShare : 0));
      }
    });
  }

  it('have points of their own where the policy says so, and the others share the rest', () => {
    const lab = findLab('5');
    const plain = passedWithout(lab, DEFAULT_POLICY);
    const policy = {...DEFAULT_POLICY, scenarioPoints: {'5-random-five': 5, '5-winner': 0}};
    const grade = passedWithout(lab, policy);
    const named = (name: string): boolean => ['random-five', 'winner'].includes(name);
    expect(grade.scenarios.filter(({name}) => named(name)).map(({name, points}) => [name, points]))
      .to.have.deep.members([['random-five', 5], ['winner', 0]]);
    expect(sumOf(grade, () => true)).to.equal(20);
    expect(sumOf(grade, (_, isHidden) => isHidden)).to.equal(15 * 0.2);
    expect(passedWithout(lab, policy, 'random-five').points).to.equal(15);
    expect(plain.points).to.equal(20);
  });
});
