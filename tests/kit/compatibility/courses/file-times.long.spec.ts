/** A stored term keeps the times that it took from the dates of files and from Canvas's marks. */
import path from 'node:path';
import {expect} from 'chai';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import {fullStatus} from '../../gradebook/trials/status-text';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('a stored journal with --file-times', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({late: {penaltyPerDay: 0.1}});
  });
  afterEach(() => trial.remove());

  const status = (): string => fullStatus(trial.open());
  const listPoints = () => Object.fromEntries(currentGrades(trial.open()).grades
    .map(grade => [grade.student!.id, gradebookPoints(grade, 1)]));

  async function reportCells(): Promise<string> {
    await printedBy(() => reportCourse(trial.open(), {}));
    return trial.gradebook()['s100']!;
  }

  it('takes a later late rule, if its grading had the option', async () => {
    await unpack(fixture('file-times-1', 'course.tar.br'), trial.folder);
    expect(await reportCells()).to.match(/^6,/);
  });

  it('keeps the penalty that 0.11.0 has charged, and lets new undated work wait', async () => {
    await unpack(fixture('6626916c', 'file-times.tar.br'), trial.folder);
    expect(await reportCells()).to.equal('6,,,6');
    expect(status()).to.include('late by the times of files');
    trial.handIn('mail/s102', 9, {day: 1});
    expect(await trial.grade(1, 'mail', {fileTimes: false})).to.match(/Waiting: s102$/m);
    trial.edit({late: {penaltyPerDay: 0.2}});
    await reportCells();
    compactJournal(path.join(trial.open().resultsFolder, 'journal.jsonl'));
    expect(await reportCells()).to.equal('4,,,4');
  });

  it('keeps the lab that `course report` has accepted, and no other', async () => {
    await unpack(fixture('file-times-2', 'course.tar.br'), trial.folder);
    expect(await reportCells()).to.equal('6,,,');
  });

  it('keeps the marks and confirmations of 0.12.0, whose option covers no new work', async () => {
    await unpack(fixture('d478c426', 'marks.tar.br'), trial.folder);
    expect(listPoints()).to.deep.equal({s1: 7, s2: 6, s3: 6});
    expect(status()).to.not.include('marks these late');
    trial.edit({labs: {1: {points: 10, due: '2020-11-11 10:00'}, 2: {points: 10}}});
    expect(status()).to.not.include('marks these late');
    trial.handIn('mail/s3', 9);
    expect(await trial.grade(1, 'mail', {fileTimes: false})).to.match(/Waiting: s3$/m);
  });

  it('knows for which labs and for which deadline a newer mark holds', async () => {
    await unpack(fixture('marks-1', 'marks.tar.br'), trial.folder);
    expect(listPoints()).to.deep.equal({s1: undefined, s2: undefined, s3: 6});
    expect(status()).to.not.include('marks these late');
    trial.edit({labs: {2: {points: 10, due: '2020-11-18 12:00'}}});
    expect(status()).to.match(/lab 2\) Canvas marks these late.*Ada Roe \(s2\)/);
  });
});
