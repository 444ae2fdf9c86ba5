/** The last lines of `grade` name the file with the grades, and a missing safety cap. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {sayWhatIsNext} from '../../../../harness/instructor/commands/grade-report';
import {setUpReporting} from '../../../../harness/instructor/commands/grade-reporting';
import type {LabGrade} from '../../../../harness/instructor/points/grade';
import {DEFAULT_POLICY} from '../../../../harness/instructor/points/policy';
import type {Policy} from '../../../../harness/instructor/points/policy';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {printedBy} from '../../course-folder/trial-course';
import {madeGrade, madeLab, madeRun} from './made-grades';

const UNSAFE = {...madeLab(1, 9), safetyBroken: ['Log Matching']};

describe('the last lines of grade', () => {
  let out = '';
  beforeEach(() => {
    out = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-last-lines-'));
  });
  afterEach(() => removeFolder(out));

  function lastLines(lab: LabGrade, policy: Policy = DEFAULT_POLICY): Promise<string> {
    const graded = {run: madeRun(['kim'], {policy}), grades: [madeGrade('kim', {labs: [lab]})]};
    return printedBy(() => sayWhatIsNext(graded, setUpReporting({out}), {doubts: []}));
  }

  it('name totals.csv, unless there is a gradebook to upload', async () => {
    expect(await lastLines(madeLab(1))).to.match(/^The grades are in .*totals\.csv\nOpen /m);
    fs.writeFileSync(path.join(out, 'canvas.csv'), '');
    expect(await lastLines(madeLab(1)))
      .to.match(/^The gradebook to upload is .*canvas\.csv\nOpen /m);
  });

  it('count the doubts instead of advising an upload', async () => {
    fs.writeFileSync(path.join(out, 'canvas.csv'), '');
    const graded = {run: madeRun(['kim']), grades: [madeGrade('kim')]};
    const doubts = [{text: 'A line matches nobody', remedy: 'Correct it'}];
    expect(await printedBy(() => sayWhatIsNext(graded, setUpReporting({out}), {doubts})))
      .to.match(/^1 item can still change a grade\. Check the class page .*canvas\.csv\nOpen /m)
      .and.not.include('The gradebook to upload');
  });

  it('say how to cap a lab that can lose data, until a policy decides', async () => {
    const advice = await lastLines(UNSAFE);
    expect(advice).to.match(/^1 submission can lose data, .* would cap .* 70 %.*--policy/);
    expect(JSON.parse(/\{.*\}/.exec(advice)![0])).to.deep.equal({safety: {labAtMost: 0.7}});
    for (const labAtMost of [0.7, 1]) {
      const policy = {...DEFAULT_POLICY, safety: {labAtMost}};
      expect(await lastLines(UNSAFE, policy)).to.not.include('would cap');
    }
  });

  it('say nothing of the cap if no lab can lose data', async () => {
    expect(await lastLines(madeLab(1, 9))).to.not.include('would cap');
  });
});
