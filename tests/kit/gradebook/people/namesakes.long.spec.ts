/** An upload with only a name waits while two students may have sent it. */
import {expect} from 'chai';
import sinon from 'sinon';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {notesOnLost} from '../../../../harness/gradebook/people/who-is-who';
import {ADA, KIM, NAMESAKE, NamesakeCourse} from './namesake-course';
import {printedBy, tickOnEachLook} from '../trials/trial-course';

const UPLOAD = 'Kim Lee_501_assignsubmission_file';
const LEFT = 'A student of the same name was taken off students.csv';

describe('namesakes in a course', () => {
  let trial: NamesakeCourse;
  beforeEach(() => {
    tickOnEachLook();
    trial = new NamesakeCourse();
    trial.handIn('lab1/Ada Roe_502_assignsubmission_file', 6);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  async function reportWith(...lines: readonly string[]): Promise<void> {
    trial.listClass(...lines);
    await trial.report();
  }

  async function gradeWith(lines: readonly string[], ...uploads: readonly string[]): Promise<void> {
    trial.listClass(...lines);
    for (const upload of uploads) trial.handIn(`lab1/${upload}`, 8);
    await trial.grade(1, 'lab1');
  }

  it('leave no trace if one was added and removed between two gradings', async () => {
    await gradeWith([KIM, ADA], UPLOAD);
    const before = trial.readStatus();
    await reportWith(KIM, ADA, NAMESAKE);
    expect(trial.listTotals('s1')).to.deep.equal([0]);
    await reportWith(KIM, ADA);
    expect(trial.readStatus()).to.equal(before);
    trial.handIn('lab2/Kim Lee_601_assignsubmission_file', 5);
    await trial.grade(2, 'lab2');
    expect(trial.listTotals('s1')).to.deep.equal([13]);
  });

  for (const when of ['before', 'after']) {
    it(`wait for a confirmation if one has left ${when} the grading`, async () => {
      await reportWith(KIM, ADA, NAMESAKE);
      await gradeWith(when === 'before' ? [KIM, ADA] : [KIM, ADA, NAMESAKE], UPLOAD);
      await reportWith(KIM, ADA);
      expect(trial.listTotals('s1')).to.deep.equal([0]);
      expect(await trial.report())
        .to.match(/s1 .*an unmatched submission may be theirs/);
      expect(trial.readStatus()).to.include(LEFT)
        .and.not.match(/Several students|not in students.csv/);
      const [, code] = /same name was taken.*?course confirm (\w{6})/.exec(trial.readStatus())!;
      await printedBy(() => confirmItems(trial.open(), [code!]));
      expect(trial.listTotals('s1')).to.deep.equal([8]);
      expect(trial.readStatus()).not.to.include('Kim Lee');
    });
  }

  it('cannot be confirmed if both have handed in', async () => {
    await gradeWith([KIM, ADA, NAMESAKE], UPLOAD, 'Kim Lee_503_assignsubmission_file');
    await reportWith(KIM, ADA);
    expect(trial.readStatus()).to.include('Several students').and.not.include(LEFT);
  });

  for (const upload of [UPLOAD, 'Kim Lee']) {
    it(`are told apart by a roster that has only the line for ${upload}`, async () => {
      await gradeWith([KIM, ADA, NAMESAKE], upload);
      expect(trial.readStatus()).to.match(/\[unknown-sender].*Several students/)
        .and.not.include('not in students.csv');
      await trial.grade(1, 'lab1', {roster: trial.write('roster.csv', `file,id\n${upload},s3\n`)});
      expect(trial.listTotals('s1', 's2', 's3')).to.deep.equal([0, 6, 8]);
      expect(trial.readStatus()).not.to.match(/Several students|not in the roster/);
    });
  }
});

describe('the advice on lateness by the times of files', () => {
  it('names the command that takes a roster', () => {
    const late = [{lab: 1, points: 2, isByFileTimes: true}] as never;
    expect(notesOnLost([{submission: 's1', late}], {isInCourse: true}).join())
      .to.include('repeat course grade with --roster');
  });
});
