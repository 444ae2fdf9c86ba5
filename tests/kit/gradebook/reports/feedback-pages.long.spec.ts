/** A course's feedback.zip answers a lab's downloads, whatever has happened since. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {commitAll, git} from '../trials/course-clones';
import {fullStatus} from '../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const [ADA, BEN] = ['lovelaceada_4100_71_log.ts', 'moogben_4101_72_log.ts'];

describe('feedback.zip of a course', () => {
  let trial: TrialCourse;
  const pages = () => unzipSync(fs.readFileSync(`${trial.folder}/results/feedback.zip`));
  const pageOf = (name: string) => String(Buffer.from(pages()[name]!));

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse({labs: {1: {points: 10}, 2: {points: 10}}});
    trial.write(`lab1/${ADA}`, '// 7');
    trial.write(`lab1/${BEN}`, '// 4');
    await trial.grade(1, 'lab1');
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('keeps the others when a student is forgotten', async () => {
    await printedBy(() => forgetInCourse(trial.open(), 's101'));
    expect(pages()).to.have.all.keys(ADA);
    expect(trial.read('results/journal.jsonl')).to.not.include('moogben');
  });

  it('is written by a fresh clone', async () => {
    const before = pages();
    git(trial.folder, 'init', '-q');
    commitAll(trial.folder);
    git(trial.folder, 'clone', '-q', '.', trial.at('clone'));
    trial.folder = trial.at('clone');
    await printedBy(() => reportCourse(trial.open()));
    expect(pages()).to.deep.equal(before);
  });

  it('has the page of a mailed resubmission under the name of the download', async () => {
    trial.handIn('mail/s101', 9);
    await trial.grade(1, 'mail/s101', {at: '2021-01-02 10:00'});
    expect(pages()).to.have.all.keys(ADA, BEN);
    expect(pageOf(BEN)).to.match(/\b9 of 10\b/);
  });

  it('keeps the page of a student whom a later download of the lab lacks', async () => {
    const adaAgain = 'lovelaceada_4100_74_log.ts';
    trial.write(`again/${adaAgain}`, '// 8');
    await trial.grade(1, 'again');
    expect(pages()).to.have.all.keys(adaAgain, BEN);
    expect(pageOf(BEN)).to.match(/\b4 of 10\b/);
    expect(fullStatus(trial.open())).not.to.include('no page');
  });

  it('has a lab\'s own columns, and nothing else that staff have marked', async () => {
    const adjust = (part: string, reason: string) =>
      printedBy(() => adjustPoints(trial.open(), {student: 's100', part, points: '+1', reason}));
    trial.edit({
      quiz: {points: 20},
      columns: {style: {points: 2, lab: 1}, design: {points: 2, lab: 2}, midterm: {points: 20}},
    });
    await adjust('style', 'Tidy');
    const before = pageOf(ADA);
    expect(before).to.include('Tidy');
    trial.write('lab2/lovelaceada_4100_81_framing.ts', '// 5');
    trial.write('course/exam/points.csv', 'id,right,questions\ns100,9,10\n');
    trial.edit({students: {s100: {override: {points: 3, why: 'A hearing'}}}});
    await trial.grade(2, 'lab2');
    for (const part of ['2', 'design', 'midterm']) await adjust(part, 'Not published');
    expect(pageOf('lovelaceada_4100_81_framing.ts')).not.to.match(/Tidy|lab 1|midterm|hearing/i);
    await printedBy(() => reportCourse(trial.open(), {labs: '1'}));
    expect(pageOf(ADA)).to.equal(before);
  });

  it('has the total only if Moodle\'s worksheet has it', async () => {
    const folder = 'Cleo Ash_7_assignsubmission_file';
    const page = `${folder}/feedback.html`;
    const moodle = trial.write('worksheet.csv', 'Identifier,Full name,ID number,Status,Grade\n' +
      'Participant 7,Cleo Ash,s102,Submitted for grading,\n');
    trial.handIn(`both/${folder}`, 8);
    await trial.grade(2, 'both', {labs: '1,2', moodle});
    expect(pageOf(page)).to.include('Total · 16');
    await printedBy(() => reportCourse(trial.open()));
    expect(pageOf(page)).to.include('Total · 16');
    await printedBy(() => reportCourse(trial.open(), {labs: '2', moodle}));
    expect(pageOf(page)).to.include('8 of 10').and.not.include('Total ·');
    await printedBy(() => reportCourse(trial.open()));
    expect(pageOf(page)).not.to.include('Total ·');
  });

  it('has no total in a report of two labs that have an assignment each', async () => {
    const folder = 'Cleo Ash_7_assignsubmission_file';
    const moodle = trial.write('worksheet.csv', 'Identifier,Full name,ID number,Status,Grade\n' +
      'Participant 7,Cleo Ash,s102,Submitted for grading,\n');
    trial.handIn(`lab2/${folder}`, 8);
    await trial.grade(2, 'lab2', {moodle});
    await printedBy(() => reportCourse(trial.open(), {labs: '1,2'}));
    expect(pageOf(`${folder}/feedback.html`)).to.include('8 of 10').and.not.include('Total ·');
  });

  it('has no total for a lab that the export lacks, if other labs have columns', async () => {
    trial.edit({columns: {midterm: {points: 20}}});
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 's100', part: 'midterm', points: '13.37'}));
    trial.write('course/students.csv', trial.read('students.csv').replace('Lab 2', 'Essay'));
    trial.write('lab2/lovelaceada_4100_81_framing.ts', '// 5');
    await trial.grade(2, 'lab2');
    expect(pageOf('lovelaceada_4100_81_framing.ts')).not.to.match(/midterm|13\.37/);
  });

  it('answers only the lab that was graded last, until that is undone', async () => {
    trial.write('lab2/lovelaceada_4100_81_framing.ts', '// 5');
    await trial.grade(2, 'lab2');
    expect(pages()).to.have.all.keys('lovelaceada_4100_81_framing.ts');
    await printedBy(() => undoInCourse(trial.open()));
    expect(pages()).to.have.all.keys(ADA, BEN);
  });
});
