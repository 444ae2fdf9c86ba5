/** A stored grading has both numbers of a name on Brightspace, until the student's is known. */
import {expect} from 'chai';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('the journal of one student\'s download from Brightspace', () => {
  it('keeps her apart from a namesake who is graded later', async () => {
    const trial = new TrialCourse();
    try {
      await unpack(fixture('brightspace-numbers-1', 'course.tar.br'), trial.folder);
      trial.handIn('later/170641-104844 - Kim Roe - Nov 3, 2020 811 PM', 2);
      await trial.grade(1, 'later');
      const totals = currentGrades(trial.open()).grades
        .filter(({labs}) => labs.length > 0)
        .map(({submission, total}) => `${submission}: ${total}`);
      expect(totals).to.have.members(['Kim Roe: 9', 'Kim Roe_104844: 2']);
    } finally {
      trial.remove();
    }
  });
});
