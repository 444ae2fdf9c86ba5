/** The worked examples in the docs have the numbers that the grader gives. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {roundPoints} from '../../../../harness/grade/model/grade';
import type {ScenarioGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {scoreSheet} from '../../../../harness/grade/model/score-sheet';
import {settle} from '../../../../harness/gradebook/points/settle';
import {findLab} from '../../../../harness/scenario/labs';
import {passedWithout} from '../../grade/engine/passed-lab';
import {foundLab} from '../grading/made-grades';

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

describe('the worked example of harness/gradebook/README.md', () => {
  it("has Ada's score sheet", () => {
    const page = fs.readFileSync(path.join(root, 'harness/gradebook/README.md'), 'utf8');
    const found = foundLab(1, 3.73, {pointsMost: 8});
    const {lines, total} = scoreSheet(settle({
      labs: [[{found, submittedAt: '2026-10-18T10:00:00Z'}]], entries: [], sectionsFor: () => [],
      typeErrors: ['an error'], adjustments: [{lab: 1, points: 1, reason: 'tidy code'}],
    }, {
      ...DEFAULT_POLICY, labs: {1: {due: '2026-10-16T23:59:00Z'}}, typeErrors: {each: 0.5, most: 2},
      late: {...DEFAULT_POLICY.late, daysFree: 1, penaltyPerDay: 0.1},
    }));
    const rows = [...page.matchAll(/^\| `([a-z ]+)` \| (\d?) ?\| (\S+) \|/gm)];
    expect(rows.map(row => row.slice(1)))
      .to.deep.equal(lines.map(line => [line.kind, `${line.lab ?? ''}`, `${line.points}`]));
    expect(page).to.include(`add up to the total, ${total}.`);
  });
});
