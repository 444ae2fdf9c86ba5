/** Moodle may hide a student between two fetches, so her earlier row proves nothing. */
import {expect} from 'chai';
import sinon from 'sinon';
import {currentGrades} from '../../../harness/instructor/course-folder/course-journal';
import {dueOn, emailOf, idOf, NAMES, SAYING_YES, tickOnEachLook, TrialCourse} from './trial-course';

describe('a student whom Moodle has hidden since an earlier fetch', () => {
  let trial: TrialCourse;
  let clock: sinon.SinonFakeTimers;
  beforeEach(() => {
    clock = tickOnEachLook(dueOn(-1));
    trial = new TrialCourse({platform: 'moodle', gradebook: {}});
    const lines = NAMES.map((name, n) => `${idOf(n)},${name},${emailOf(n)}`);
    trial.write('course/students.csv', ['id,name,email', ...lines].join('\n'));
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  /** Moodle shows the first students of the class, and two of them have handed in. */
  function fetchFirst(count: number): Promise<string> {
    const rows = NAMES.slice(0, count).map((name, n) => `Participant 7${n},${name},${emailOf(n)},` +
      (n < 2 ? 'Submitted for grading,,10,"Monday, 9 November 2020, 11:00 AM"'
        : 'No submission,,10,-'));
    const header =
      'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)';
    for (const n of [0, 1]) trial.handIn(`fetched/${idOf(n)}`, 8, {day: -1, version: `of ${n}`});
    const worksheet = [header, ...rows].join('\n');
    const startedAt = new Date(clock.now).toISOString();
    const fetched = {title: 'Lab 1', warnings: [], worksheet, startedAt};
    return trial.grade(1, 'fetched', {fetched, ...SAYING_YES});
  }

  it('gets an item, and no part in the question about zeros', async () => {
    await fetchFirst(5);
    clock.setSystemTime(Date.parse(dueOn(1)));
    const printed = await fetchFirst(4);
    const zeros = currentGrades(trial.open()).grades.filter(({missed}) => missed?.includes(1));
    expect(zeros.map(({student}) => student!.id)).to.have.members(['s102', 's103']);
    expect(printed).to.match(/no row [^:]*: Eve Stone .*suspended/).and.to.not.include('Upload ');
  });
});
