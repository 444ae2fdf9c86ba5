/** A course is compared with the files that its students have. */
import {expect} from 'chai';
import {courseFrom} from '../../../harness/instructor/points/course-labs';
import {unreleasedChanges} from '../../../harness/instructor/commands/unreleased';
import {buildDigest, kitVersion} from '../../../harness/parts/build';
import {findLab} from '../../../harness/scenario/labs';
import {dueOn, TrialCourse} from './trial-course';

describe('changes that are not released', () => {
  let trial: TrialCourse;
  const changes = (): readonly string[] =>
    unreleasedChanges(trial.open().studentKitFolder, trial.open().policy);

  function releaseLab1(build = buildDigest()): void {
    const course = courseFrom(trial.open().policy, [findLab('1')]);
    trial.write('course/student-kit/labs/1-log/lab.ts', '');
    trial.write('course/student-kit/package.json',
      JSON.stringify({flotilla: {role: 'student', kit: kitVersion(), build, course}}));
  }

  beforeEach(() => { trial = new TrialCourse(); });
  afterEach(() => trial.remove());

  it('are none before a release, and none right after one', () => {
    expect(changes()).to.deep.equal([]);
    releaseLab1();
    expect(changes()).to.deep.equal([]);
  });

  it('include a dropped test, a moved date and another kit, but no later lab', () => {
    releaseLab1('0000000');
    trial.write('course/student-kit/tests/course/1-log/ours.spec.ts', '');
    trial.edit({labs: {1: {points: 10, due: dueOn(1)}, 2: {due: dueOn(2)}}});
    expect(changes().join('\n'))
      .to.match(/^Lab 1 has changed tests\.\nLab 1 is now due 11 Nov.*\nThe kit is now \S+$/);
  });
});
