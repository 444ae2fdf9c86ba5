/** A generated mutant fails the step that writes its function, or it is listed with a reason. */
import {expect} from 'chai';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {allLabs} from '../../../../harness/scenario/labs';
import {casesToTest} from '../../full-size';
import {functionsOfStep, hasDirectTests, stepsThatWrite} from './own-steps';
import {runSteps} from './steps-command';

/** Their steps have only short tests. */
const USUAL_FILES = ['terms.ts', 'commit.ts'];

async function expectNoGaps(named: readonly string[]) {
  const lines: string[] = [];
  const isWell = await runSteps(named, {print: line => lines.push(line)});
  expect(isWell, lines.join('\n')).to.equal(true);
  expect(lines.at(-1)).to.match(/^all +[1-9]/);
}

describe('generated mutants in their own steps', () => {
  it('count a helper with the step of its caller', () => {
    const step = stepsThatWrite().find(({unit, number}) => unit.id === '1' && number === 3)!;
    const functions = [...functionsOfStep(step, path.join(root, 'reference'), 'log.ts')];
    expect(functions).to.include.members(['RaftLog.appendEntries', 'checkEntries', 'checkWhole']);
    expect(functions).to.not.include('RaftLog.discardThrough');
  });

  const wholeLabs = allLabs()
    .filter(lab => hasDirectTests(lab.number))
    .map(lab => [String(lab.number)]);
  for (const named of casesToTest({usual: [USUAL_FILES], full: [USUAL_FILES, ...wholeLabs]})) {
    it(`leave no gap under mutants --steps ${named.join(' ')}`, () => expectNoGaps(named));
  }
});
