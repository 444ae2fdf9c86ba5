/** What docs/policy.md says that tests are worth, row by row, is what the grader gives for them. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {roundPoints} from '../../../../harness/instructor/model/grade';
import type {ScenarioGrade} from '../../../../harness/instructor/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/instructor/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {passedWithout} from '../engine/passed-lab';

const lab = findLab('3');
const POLICY = {...DEFAULT_POLICY, labs: {3: {points: 30}}, hiddenShare: 0.2};

describe('the worked example of docs/policy.md', () => {
  const page = fs.readFileSync(path.join(root, 'docs/policy.md'), 'utf8');
  const {scenarios} = passedWithout(lab, POLICY);
  const worth = (isCounted: (scenario: ScenarioGrade) => boolean): number =>
    roundPoints(scenarios.filter(isCounted).reduce((sum, {points}) => sum + points, 0));

  for (const name of ['new-leader', 'many-leaders', 'many-digits', 'two-authors']) {
    it(`says what ${name} is worth`, () => {
      const row = page.split('\n').find(line => line.startsWith(`| \`${name}\` |`));
      expect(row).to.match(new RegExp(` = ${worth(one => one.name === name)} \\|$`));
    });
  }

  it('says what public and hidden tests are worth together', () => {
    expect(page).to.include(`30 × 0.8 = ${worth(({isHidden}) => !isHidden)} |`);
    expect(page).to.include(`30 × 0.2 = ${worth(({isHidden}) => isHidden)} |`);
  });

  it('says what is left to who fails two tests', () => {
    const {points} = passedWithout(lab, POLICY, 'many-leaders', 'many-digits');
    expect(page).to.include(`30 − 0.96 − 0.86 = ${points} points`);
  });
});
