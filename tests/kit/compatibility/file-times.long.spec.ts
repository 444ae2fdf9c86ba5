/** A stored grading remembers that staff accepted the dates of its files. */
import {expect} from 'chai';
import {reportCourse} from '../../../harness/instructor/commands/course-report';
import {printedBy, TrialCourse} from '../course-folder/trial-course';
import {unpack} from './archive';
import {fixture} from './fixtures';

describe('the journal of a grading with --file-times', () => {
  it('takes a later late rule without asking again', async () => {
    const trial = new TrialCourse({late: {penaltyPerDay: 0.1}});
    try {
      await unpack(fixture('file-times-1', 'course.tar.br'), trial.folder);
      await printedBy(() => reportCourse(trial.open(), {}));
      expect(trial.gradebook()['s100']).to.match(/^6,/);
    } finally {
      trial.remove();
    }
  });
});
