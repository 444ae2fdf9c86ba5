/** A stand-in for lab 1 does not supply the functions that lab 7b adds to the log. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {suiteGrader} from './suite-grader';

const OF_7B = 'install-1';
const OF_7C = 'retried';
const OPTIONS = {
  labs: [findLab('7')],
  policy: {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}},
  only: ['append', 'discard-1', OF_7B, OF_7C],
};
const START_OF_7B = /^ {2}(discardThrough|resetTo)\(.*\{$/gm;
const START_OF_APPEND = /^ {2}append\(.*\{$/m;

describe('lab 7 after a mistake in lab 1', () => {
  const grader = suiteGrader();

  /** Without an edit, the submission has no log at all. */
  async function verdictsWith(edit?: (log: string) => string): Promise<Record<string, string>> {
    const folder = grader.newFolder();
    copyFolder(path.join(root, 'reference'), folder);
    const file = path.join(folder, 'log.ts');
    const broken = fs.readFileSync(file, 'utf8').replace(START_OF_APPEND, '$& throw new Error();');
    if (edit === undefined) fs.rmSync(file);
    else fs.writeFileSync(file, `import {todo} from '#raft';\n${edit(broken)}`);
    const {labs: [lab]} = await grader.grade(folder, OPTIONS);
    return Object.fromEntries(lab!.scenarios.map(({name, verdict}) => [name, verdict]));
  }

  it('gets no stand-in for an unwritten log in 7b, and gets one in 7c', async () => {
    const verdicts = await verdictsWith(log => log.replace(START_OF_7B, '$& todo(7, \'$1\');'));
    expect(verdicts[OF_7B]).to.be.oneOf(['failed', 'not written']);
    expect(verdicts[OF_7C]).to.equal('passed');
  });

  it('gets none in 7b for a log that was not handed in', async () => {
    const verdicts = await verdictsWith();
    expect(verdicts[OF_7B]).to.not.equal('passed');
    expect(verdicts[OF_7C]).to.equal('passed');
  });

  it('gets one in 7b if only a comment and dead code still have a todo', async () => {
    const left = 'export function left(): void { return; todo(7, \'resetTo\'); } // todo(7, \'x\')';
    const verdicts = await verdictsWith(log => `${log}\n${left}`);
    expect(verdicts).to.include({'discard-1': 'failed', [OF_7B]: 'passed', [OF_7C]: 'passed'});
  });
});
