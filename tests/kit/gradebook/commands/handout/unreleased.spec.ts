/** A course is compared with the files that its students have. */
import {expect} from 'chai';
import {OwnSkeleton} from '../../../../../harness/handout/own-skeleton';
import {choose} from '../../../../../harness/handout/choice';
import {courseItems} from '../../../../../harness/gradebook/commands/items/course-items';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {courseFrom} from '../../../../../harness/gradebook/points/course-labs';
import {unreleasedChanges} from '../../../../../harness/gradebook/commands/handout/unreleased';
import {buildDigest, kitVersion} from '../../../../../harness/parts/build';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {findLab} from '../../../../../harness/scenario/labs';
import {dueOn, TrialCourse} from '../../trials/trial-course';

describe('changes that are not released', () => {
  let trial: TrialCourse;
  const changes = (): readonly string[] =>
    unreleasedChanges(trial.open().studentKitFolder, trial.open().policy);

  function releaseLab1(build = buildDigest(), unlock: string[] = []): void {
    const course = courseFrom(trial.open().policy, [findLab('1')]);
    trial.write('course/student-kit/labs/1-log/lab.ts', '');
    trial.write('course/student-kit/package.json',
      JSON.stringify({flotilla: {
        role: 'student', kit: kitVersion(), build, course, handout: {unlock},
      }}));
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

  describe('in the course\'s skeleton', () => {
    const LOG = readKitFile('skeleton/log.ts');
    const ITEM = 'Not released to students yet (run: course release): ';
    const status = () => courseItems(trial.open(), currentGrades(trial.open()))
      .map(({text}) => text).filter(text => text.includes('skeleton/'));

    beforeEach(() => {
      releaseLab1();
      trial.write('course/skeleton/log.ts', `import '#solution/checks';\n${LOG}`);
      trial.write('course/skeleton/checks.ts', 'export {};\n');
    });

    it('share an item with the other changes, until a release has stored them', () => {
      trial.write('course/student-kit/tests/course/1-log/ours.spec.ts', '');
      expect(status()).to.deep.equal([`${ITEM}Lab 1 has changed tests. ` +
        'The file skeleton/log.ts has changed. The file skeleton/checks.ts has changed.']);
      const skeleton = new OwnSkeleton(trial.open().folder);
      skeleton.storeReleased(skeleton.chooseFor(choose('1')).texts);
      expect(status()).to.deep.equal([]);
      trial.write('course/skeleton/checks.ts', 'export const LIMIT = 3;\n');
      expect(status()).to.deep.equal(
        [`${ITEM}Lab 1 has changed tests. The file skeleton/checks.ts has changed.`]);
    });

    it('leave out an unchanged copy, a file that nothing imports, and a later lab', () => {
      trial.write('course/skeleton/log.ts', LOG);
      trial.write('course/skeleton/commit.ts', 'export {};\n');
      expect(status()).to.deep.equal([]);
    });

    it('leave out an unlocked lab, also beside one that this kit lacks', () => {
      releaseLab1(buildDigest(), ['1', '99']);
      expect(status()).to.deep.equal([]);
    });

    it('give way to a fault that would stop the release', () => {
      trial.write('course/skeleton/checks.ts', 'import \'./log\';\n');
      expect(status()).to.deep.equal(['No release can be made: the course\'s skeleton/checks.ts ' +
        'imports \'./log\': write \'#solution/log\' instead']);
    });
  });
});
