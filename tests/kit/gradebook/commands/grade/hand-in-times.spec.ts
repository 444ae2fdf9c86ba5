/** Canvas' own verdict beats the times of files, and a zip is read by the course's clock. */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {submissionsIn} from '../../../../../harness/grade/intake/class-folder';
import {take} from '../../../../../harness/grade/intake/submission';
import type {Submission} from '../../../../../harness/grade/intake/submission';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {labFilesOf} from '../../../../../harness/grade/model/lab-files';
import {datesInWords} from '../../../../../harness/gradebook/model/lateness';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {Policy} from '../../../../../harness/grade/model/policy';
import {gradeAlone} from '../../../../../harness/gradebook/points/grade-alone';
import {notesOnTimes} from '../../../../../harness/gradebook/points/policy-notes';
import {findLab} from '../../../../../harness/scenario/labs';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {writeFiles} from '../../../runner/submission/drawn-skeleton';

const LABS = [findLab('log')];
const POLICY: Policy = {
  ...DEFAULT_POLICY, timeZone: 'Europe/Berlin', labs: {1: {due: '2020-11-03T23:59+01:00'}},
  late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.25},
};

/** Settles a submission whose only test has passed. */
async function gradeOf(submission: Submission, policy = POLICY): Promise<Grade> {
  return gradeAlone({
    kit: '', sandbox: {tier: 1, name: '', isSecure: true}, digest: '', files: [], passedOver: [],
    typeErrors: [], slips: [], labFiles: labFilesOf(await take(submission)),
    labs: [{
      lab: 1, name: 'log', title: '', points: 8, weights: {public: 1, hidden: 0},
      standIns: 'not needed', scenarios: [{
        name: 'a', section: '', group: '', title: '', isHidden: false, weight: 1,
        verdict: 'passed', seedsRun: 1, seedsPassed: 1,
      }],
    }],
  }, submission, {labs: LABS, policy});
}

describe('a hand-in without a time', () => {
  let folder = '';
  let [late, punctual, zipped]: (Submission | undefined)[] = [];
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-times-'));
    // These files are written years after the due date, as by a late download.
    writeFiles(folder, [
      ['cleo_LATE_4103_9003_log.ts', ''], ['nora_4101_9001_log.ts', ''], ['zoe.zip',
        Buffer.from(zipSync({'log.ts': Buffer.from('')}, {mtime: new Date(2020, 10, 3, 23, 30)}))],
    ]);
    [late, punctual, zipped] = submissionsIn(folder);
  });
  after(() => removeFolder(folder));

  it('is in time if Canvas does not mark it, whenever it was downloaded', async () => {
    expect((await gradeOf(punctual!)).total).to.equal(8);
  });

  it('is one day late if Canvas marks it, and no time is made up', async () => {
    const {total, late: [lateness]} = await gradeOf(late!);
    expect(total).to.equal(6);
    expect(datesInWords(lateness!)).to.match(/^marked late by Canvas, which gives no time; due 3/);
    expect(notesOnTimes([late!, punctual!], LABS, POLICY).join('\n'))
      .to.match(/SpeedGrader.*submitted_at_1.*: cleo_4103$/m);
  });

  it('follows a roster and an extension before Canvas\' mark', async () => {
    expect((await gradeOf({...late!, submittedAt: '2020-11-05T12:00+01:00'})).total).to.equal(4);
    const students = {cleo_4103: {labs: {1: {extraDays: 2}}}};
    expect((await gradeOf(late!, {...POLICY, students})).total).to.equal(8);
  });

  it('is dated by the course\'s clock if its zip knows no time zone', async () => {
    expect((await gradeOf(zipped!)).total).to.equal(8);
    expect((await gradeOf(zipped!, {...POLICY, timeZone: 'UTC'})).total).to.equal(6);
  });
});
