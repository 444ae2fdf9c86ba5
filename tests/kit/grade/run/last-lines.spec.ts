/** The last lines of `grade` name the file with the grades, and a missing safety cap. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../../harness/host/register.js';
import {makeCourse} from '../../../../harness/instructor/commands/course-new';
import {sayWhatIsNext} from '../../../../harness/instructor/commands/grade-report';
import {setUpReporting} from '../../../../harness/instructor/commands/grade-reporting';
import {SAMPLE_POLICY} from '../../../../harness/instructor/grader/make-samples';
import {policyLine} from '../../../../harness/instructor/journal/last-policy';
import type {PolicyFrom} from '../../../../harness/instructor/journal/last-policy';
import type {LabGrade} from '../../../../harness/instructor/points/grade';
import {DEFAULT_POLICY, digestOf} from '../../../../harness/instructor/points/policy';
import {readRules} from '../../../../harness/instructor/points/policy-file';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {printedBy} from '../../course-folder/trial-course';
import {madeGrade, madeLab, madeRun} from './made-grades';

const UNSAFE = {...madeLab(1, 9), safetyBroken: ['Log Matching']};
const SHIPPED_POLICY = path.join(root, 'docs', 'examples', 'policy.json');
const EARLIER_LABS = 'also apply to the labs that you graded into this folder earlier';

describe('the last lines of grade', () => {
  let out = '';
  beforeEach(() => {
    out = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-last-lines-'));
  });
  afterEach(() => {
    sinon.restore();
    removeFolder(out);
  });

  function lastLines(lab: LabGrade, from: Partial<PolicyFrom> = {}): Promise<string> {
    const run = madeRun(['kim'], policyLine({policy: DEFAULT_POLICY, ...from}));
    const graded = {run, grades: [madeGrade('kim', {labs: [lab]})]};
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

  for (const [place, caller] of Object.entries({'the kit': root, 'another folder': os.tmpdir()})) {
    it(`name the shipped policy to a user without one, who stands in ${place}`, async () => {
      sinon.stub(process, 'env').value({...process.env, INIT_CWD: caller});
      const advice = await lastLines(UNSAFE);
      expect(advice).to.match(/^1 submission can lose data, .* would cap .* 70 %.*step points/);
      expect(advice).to.include(EARLIER_LABS);
      const [, file = ''] = /copy (.*), and name your copy with --policy/.exec(advice) ?? [];
      expect(path.resolve(caller, file)).to.equal(SHIPPED_POLICY);
    });
  }

  it('show the shipped policy\'s fields to a user who has a policy', async () => {
    const shipped: unknown = JSON.parse(fs.readFileSync(SHIPPED_POLICY, 'utf8'));
    for (const from of [{policyFile: 'empty.json'}, {policy: {...DEFAULT_POLICY, seeds: 9}}]) {
      const advice = await lastLines(UNSAFE, from);
      expect(JSON.parse(/\{.*\}/.exec(advice)![0])).to.deep.equal(shipped);
      expect(advice).to.include(EARLIER_LABS).and.not.include('copy');
    }
  });

  it('leave a policy its own choice of labs with step points', async () => {
    const policy = {...DEFAULT_POLICY, stepPoints: [3]};
    expect(await lastLines(UNSAFE, {policy})).to.include('"stepPoints": [3]}');
  });

  it('say nothing of the cap once a policy has decided', async () => {
    for (const labAtMost of [0.7, 1]) {
      const policy = {...DEFAULT_POLICY, safety: {labAtMost}};
      expect(await lastLines(UNSAFE, {policy})).to.not.include('would cap');
    }
  });

  it('say nothing of the cap if no lab can lose data', async () => {
    expect(await lastLines(madeLab(1, 9))).to.not.include('would cap');
  });
});

describe('the shipped policy', () => {
  let folder = '';
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-shipped-policy-'));
  });
  afterEach(() => removeFolder(folder));

  it('has the rules of a new course, which the samples get too', async () => {
    await printedBy(() => makeCourse(folder, {}));
    const {timeZone: _zone, ...ofCourse} = readRules(path.join(folder, 'course.json'), allLabs());
    const shipped = readRules(SHIPPED_POLICY, allLabs());
    const secret = {hiddenSeeds: {...shipped.hiddenSeeds, secret: ofCourse.hiddenSeeds.secret}};
    expect(digestOf({...shipped, ...secret})).to.equal(digestOf(ofCourse));
    expect(digestOf(shipped)).to.equal(digestOf(SAMPLE_POLICY));
  });
});
