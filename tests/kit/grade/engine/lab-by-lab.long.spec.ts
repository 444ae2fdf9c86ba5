/** With a time limit, labs are reported as they are finished, and an endless loop is named. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {gradescopeResults} from '../../../../harness/gradebook/reports/formats/gradescope/results';
import {gradeSubmission} from '../../../../harness/gradebook/grading/one-submission';
import {root} from '../../../../harness/host/register.js';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const LABS = ['log', 'commit', 'election'].map(name => findLab(name));
const LOOPING = 5;

describe('a submission with an endless loop in lab 4, graded lab by lab', () => {
  const sofar: Grade[] = [];
  let grade: Grade;

  before(async () => {
    const workFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-lab-by-lab-'));
    const folder = path.join(workFolder, 'kim');
    copyFolder(path.join(root, 'reference'), folder);
    const commit = path.join(folder, 'commit.ts');
    fs.writeFileSync(commit, fs.readFileSync(commit, 'utf8')
      .replace(/(function takeCommitted\([^{]*\{\n)/, '$1  for (;;);\n'));
    const only = LABS.flatMap(lab => registry.scenariosOf(lab)
      .filter(({options, seeds}) => lab.number === 1 || options.servers && seeds.length === 1)
      .slice(0, lab.number === 4 ? LOOPING : 1).map(({name}) => name));
    grade = await gradeSubmission({name: 'kim', path: folder}, {
      labs: LABS, policy: DEFAULT_POLICY, workFolder, slot: 0, sandbox: {require: false}, only,
      order: 'lab by lab',
      onGrade: one => sofar.push(one),
    }).finally(() => removeFolder(workFolder));
  });

  it('has the points of lab 1 and the line of the loop before lab 4 is finished', () => {
    const early = sofar.find(({unfinished}) => unfinished?.loop !== undefined)!;
    expect([early.unfinished?.labs, early.pointsMost]).to.deep.equal([[4, 5], 38]);
    const {score, output} = gradescopeResults(early);
    expect(score).to.equal(grade.labs[0]!.points).and.be.above(0);
    expect(output).to.match(/endless loop in takeCommitted \(skeleton\/commit\.ts:\d+\)/)
      .and.not.include('not your fault');
  });

  it('is told the same about that loop in each test, and no clock has a part in it', () => {
    const reasons = JSON.stringify(sofar.find(({labs}) => labs.length === 2)!.labs[1]!.scenarios
      .map(({reason}) => reason));
    expect(reasons.match(/a loop ran more than 100000 times/g)).to.have.length.above(2);
    expect(reasons).not.to.include('took too long');
  });

  it('gets the points of lab 5 with stand-ins, and is finished in the end', () => {
    expect(grade.labs[2]).to.include({counted: 'stand-ins'});
    expect(grade.labs[2]!.scenarios.every(({verdict}) => verdict === 'passed')).to.equal(true);
    expect(grade.unfinished).to.equal(undefined);
  });
});
