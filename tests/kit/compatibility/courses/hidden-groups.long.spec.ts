/** A stored worksheet says that Moodle hid the names, which a group's download does not show. */
import {expect} from 'chai';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('the journal of a group whose members Moodle hides', () => {
  it('keeps the group anonymous, and gives nobody a 0', async () => {
    const trial = new TrialCourse();
    try {
      await unpack(fixture('hidden-groups-1', 'course.tar.br'), trial.folder);
      const {grades} = currentGrades(trial.open());
      const anonymous = grades.filter(({isAnonymous}) => isAnonymous)
        .map(({submission, total}) => `${submission}: ${total}`);
      expect(anonymous).to.deep.equal(['Otters_12_assignsubmission_file: 9']);
      expect(grades.filter(({missed}) => missed)).to.deep.equal([]);
    } finally {
      trial.remove();
    }
  });
});
