/** A class is graded in one sandbox: no submission in a lesser one than the first. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import type {ClassOptions} from '../../../../harness/gradebook/grading/grade-class';
import {NotSecure, sandboxReport} from '../../../../harness/gradebook/grading/sandbox-tier';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../skip';
import {useShortGrading} from './short-grading';

const WITHOUT_TOOLS = path.join(__dirname, 'fixtures/worker-without-tools.js');
const WITH_SHORTAGE = path.join(__dirname, 'fixtures/worker-with-shortage.js');

describe('the sandbox of a run', function suite() {
  let folder = '';
  useShortGrading('append');
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-tier-'));
    fs.mkdirSync(path.join(folder, 'class/kim'), {recursive: true});
    fs.writeFileSync(path.join(folder, 'class/kim/log.ts'), 'export {};');
  });
  afterEach(() => removeFolder(folder));

  const run = (change: Partial<ClassOptions>): Promise<ClassGrades> =>
    gradeClass(submissionsIn(path.join(folder, 'class')), {
      labs: [findLab('1')], policy: DEFAULT_POLICY, outFolder: path.join(folder, 'out'), jobs: 1,
      ...change,
    });

  it('is one for all: a worker that finds only a lesser one grades nobody', async function less() {
    const {tier} = await sandboxReport({require: false});
    if (tier === 4) skipBecause(this, 'needs a sandbox');
    const {grades: [kim]} = await run({workerFile: WITHOUT_TOOLS});
    expect(kim?.slips[0]).to.match(new RegExp(
      `^not graded: Error: the run began with a sandbox of tier ${tier}.*, and now there is only`));
    expect(kim).to.deep.include({labs: [], total: 0});
    const {grades: [again]} = await run({sandbox: {require: false, atMost: 4},
      workerFile: WITHOUT_TOOLS, outFolder: path.join(folder, 'other')});
    expect(again).to.deep.include({slips: []});
    expect(again?.sandbox.tier).to.equal(4);
  });

  it('stops the run if it has no processes for the reference either', async () => {
    expect(await run({workerFile: WITH_SHORTAGE}).then(() => 'finished', String))
      .to.include('cannot start a process or thread (EAGAIN)');
  });

  it('leaves a submission ungraded if only that one is short of processes', async () => {
    fs.renameSync(path.join(folder, 'class/kim'), path.join(folder, 'class/once'));
    const {grades: [grade]} = await run({workerFile: WITH_SHORTAGE});
    expect(grade?.slips[0]).to.match(/^not graded: the grader cannot start a process or thread/);
  });

  it('is secure, if that was asked for, or nothing is graded at all', async () => {
    const outcome = await run({sandbox: {require: true, atMost: 4}}).catch((error: Error) => error);
    expect(outcome).to.be.instanceOf(NotSecure);
    expect(fs.existsSync(path.join(folder, 'out'))).to.equal(false);
  });
});
