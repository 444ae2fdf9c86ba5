/** The command that ends last writes the gradebook of all that overlapped with it. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {areReportsBehind} from '../../../../../harness/gradebook/reports/writing/report-stamp';
import {fullStatus} from '../../trials/status-text';
import {dueOn, gradeWithFake, printedBy, TrialCourse} from '../../trials/trial-course';
import {refusalOf} from '../../trials/trial-sheet';

const lock = require('../../../../../harness/gradebook/reports/writing/reports-lock') as
  typeof import('../../../../../harness/gradebook/reports/writing/reports-lock');

describe('a command that another one overtakes', () => {
  let trial: TrialCourse;
  const grade = (): Promise<string> => trial.grade(1, 'lab', {at: '2020-11-12 11:00'});
  const adjust = (student: string): void =>
    adjustPoints(trial.open(), {student, part: '1', points: '+1', reason: 'Oral.'});
  const editAndReport = (settings: object): void => {
    trial.edit(settings);
    reportCourse(trial.open());
  };

  beforeEach(async () => {
    trial = new TrialCourse();
    trial.handIn('lab/s100', 8);
    trial.handIn('lab/s101', 9);
    await grade();
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  /** Runs `other` once, just before the next command takes the lock of the reports. */
  function overtakeWith(other: () => unknown): void {
    const stub = sinon.stub(lock, 'waitForReportsLock').callsFake((...given) => {
      stub.restore();
      other();
      return lock.waitForReportsLock(...given);
    });
  }

  const SLOW = {
    adjust: () => printedBy(() => adjust('s100')),
    report: () => printedBy(() => reportCourse(trial.open())),
    grade,
  };
  const QUICK = {
    'an extension': () => extendDueDate(trial.open(), {student: 's101', lab: '1', time: '3d'}),
    'an edit of course.json': () => editAndReport({students: {s101: {labs: {1: {due: dueOn(3)}}}}}),
  };
  for (const [name, slow] of Object.entries(SLOW)) {
    for (const [change, quick] of Object.entries(QUICK)) {
      it(`has ${change} in the files of course ${name}`, async () => {
        overtakeWith(quick);
        await slow();
        expect(trial.gradebook()['s101']).to.equal('9,,,9');
        const course = trial.open();
        expect(areReportsBehind(course.resultsFolder, currentGrades(course))).to.equal(false);
      });
    }
  }

  it('takes back no edit that was recorded after it had read the files', async () => {
    const course = trial.open();
    trial.write('course/students.csv', `${trial.read('students.csv')}Kim New,4200,s200,,Raft,,,,`);
    await printedBy(QUICK['an edit of course.json']);
    const request = {labs: '2', download: trial.at('lab'), anyway: true, fileTimes: true};
    const slow = printedBy(() => gradeCourse(course, request, setup => gradeWithFake(setup)));
    expect(await refusalOf(slow)).to.include('changed while this command ran');
    expect(trial.gradebook()).to.include({s101: '9,,,9', s200: ',,,'});
    expect(fullStatus(trial.open())).to.include('Kim New (s200)');
    expect(fullStatus(trial.open())).not.to.include('older than your edits');
  });

  it('leaves out its own change if that was undone meanwhile', async () => {
    overtakeWith(() => undoInCourse(trial.open()));
    await SLOW.adjust();
    expect(trial.gradebook()['s100']).to.equal('6,,,6');
  });

  it('advises no upload if the other one has raised an item', async () => {
    overtakeWith(() => editAndReport({students: {nobody: {excused: [1]}}}));
    const lines = (await SLOW.adjust()).trimEnd().split('\n');
    expect(lines.at(-1)).to.include('Adjusted').and.include('can still change a grade');
  });
});
