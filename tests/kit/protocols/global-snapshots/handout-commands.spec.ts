/** A command of the handout runs the tests of its step, and none of a later one. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';

describe('a command in the handout of lab 8', () => {
  const handout = fs.readFileSync(path.join(root, 'labs/8-global-snapshots/README.md'), 'utf8');
  const scenarios = registry.scenariosOf(findLab('global-snapshots'));
  const steps = {'Servers at rest': 'the servers', 'Each token once': 'each token once'};
  for (const [step, only] of Object.entries(steps)) {
    it(`runs that step's tests alone: ${step}`, () => {
      // The step's last command shows its sample. progress/steps.spec.ts runs all of them.
      const command = new RegExp(`### \\d\\. ${step}[^]*?--grep "(.+?)"\\n\\n`);
      const [, words = ''] = command.exec(handout) ?? [];
      const groups = scenarios.filter(({section, group, title}) =>
        `${section} ${group} ${title}`.includes(words)).map(({group}) => group);
      expect([...new Set(groups)]).to.deep.equal([only]);
    });
  }
});
