/** A stored journal says which grades and pages the kit has sent to Moodle. */
import {expect} from 'chai';
import {findOthersMarks} from '../../../../harness/gradebook/commands/items/others-marks';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {ConnectedCourse} from '../../gradebook/moodle/connected-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('the journal of a course that has sent its grades to Moodle', () => {
  it('has each grade before it was sent, and after it was read back', async () => {
    const trial = new ConnectedCourse('https://moodle.example/course/view.php?id=2');
    try {
      await unpack(fixture('sent-1', 'course.tar.br'), trial.folder);
      const sent = currentGrades(trial.open()).journal!.given
        .flatMap(({students = []}) => students)
        .filter(({who}) => who[0]!.student?.email === 'kim2@uni.example')
        .flatMap(entry => entry.sent ?? []);
      expect(sent.map(({points, isRead}) => `${points}${isRead ? ' read' : ''}`))
        .to.deep.equal(['5', '5 read', '1', '1 read', '0', '0 read']);
    } finally {
      trial.remove();
    }
  });

  it('has the marks that somebody else has set there', async () => {
    const trial = new ConnectedCourse('https://moodle.example/course/view.php?id=2');
    try {
      await unpack(fixture('sent-2', 'course.tar.br'), trial.folder);
      const subjects = findOthersMarks(currentGrades(trial.open())).flatMap(({about}) => about);
      expect(subjects).to.have.length(1);
      expect(subjects[0]!.detail).to.match(/^6.5 in Moodle, 6 here.*eva@uni.example" 1 \+0.5/);
    } finally {
      trial.remove();
    }
  });
});
