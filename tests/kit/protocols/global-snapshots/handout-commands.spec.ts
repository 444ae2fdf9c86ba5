/** A command of the handout runs the tests of its step, and none of a later one. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';

const STEPS = [
  {number: 2, titles: /servers at rest|a server without any link/, count: 2},
  {number: 3, titles: /each token once/, count: 3},
];

describe('a command in the handout of lab 8', () => {
  const lab = findLab('global-snapshots');
  const [unit] = unitsOf([lab], page => fs.readFileSync(path.join(root, page), 'utf8'));
  const tests = registry.scenariosOf(lab)
    .map(({section, group, title}) => ({title: `${section} ${group} ${title}`}));
  for (const {number, titles, count} of STEPS) {
    it(`runs that step's graded tests alone: step ${number}`, () => {
      const selected = testsOfStep(unit!, number, tests);
      expect(selected).to.have.length(count);
      for (const {title} of selected) expect(title).to.match(titles);
    });
  }
});
