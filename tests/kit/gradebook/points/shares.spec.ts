/** How a lab's points are shared among its tests: they always add up. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {roundPoints} from '../../../../harness/grade/model/grade';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {allLabs, findLab, folderOf} from '../../../../harness/scenario/labs';
import {passedWithout} from '../../grade/engine/passed-lab';
import {shippedLabs} from '../../shipped-labs';

/** A row of a table of parts, such as "| [7a · Persistence](a-persistence.md) | … | 7 |". */
const PART_ROW = /^\| \[\d+([a-z])\b.*\| ([\d.]+) \|\r?$/gm;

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

  for (const lab of shippedLabs().filter(({parts}) => parts !== undefined)) {
    it(`are worth in each part what the lab announces: ${lab.name}`, () => {
      const announced = Object.fromEntries(lab.parts!.map(({letter, points}) => [letter, points]));
      for (const hiddenShare of [0, 0.2, 1]) {
        const labs = {[lab.number]: {points: lab.points}};
        const {scenarios} = passedWithout(lab, {...DEFAULT_POLICY, hiddenShare, labs});
        const graded = Object.fromEntries(lab.parts!.map(({letter}) => {
          const ofPart = scenarios.filter(({part}) => part === letter);
          return [letter, roundPoints(ofPart.reduce((sum, {points}) => sum + points, 0))];
        }));
        expect(graded, `with hiddenShare ${hiddenShare}`).to.deep.equal(announced);
      }

      const page = fs.readFileSync(path.join(root, 'labs', folderOf(lab), 'README.md'), 'utf8');
      for (const [, letter = '', points] of page.matchAll(PART_ROW)) {
        expect(Number(points), `part ${letter} on the lab's page`).to.equal(announced[letter]);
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
