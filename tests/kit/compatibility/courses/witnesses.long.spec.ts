/** A journal stores the witnesses of missing work: a download, a worksheet and a confirmation. */
import {expect} from 'chai';
import {findMissingWork} from '../../../../harness/gradebook/commands/items/missing-work';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('the journal of a course with missing work', () => {
  it('keeps each 0, and gives none for a reopened attempt', async () => {
    const trial = new TrialCourse();
    try {
      await unpack(fixture('witnesses-1', 'course.tar.br'), trial.folder);
      const {grades} = currentGrades(trial.open());
      expect(grades.map(({student, missed = [], unwitnessed = []}) =>
        ({id: student?.id, missed, unwitnessed}))).to.deep.equal([
        {id: 's1', missed: [], unwitnessed: []},
        {id: 's2', missed: [2, 3], unwitnessed: []},
        {id: 's3', missed: [1, 3], unwitnessed: [2]},
      ]);
    } finally {
      trial.remove();
    }
  });

  it('has only the zeros of a fetch and of staff in schema 13, and an excuse', async () => {
    const trial = new TrialCourse();
    try {
      await unpack(fixture('schema-13', 'course.tar.br'), trial.folder);
      const classGrades = currentGrades(trial.open());
      const listStudents = (state: 'missed' | 'excused'): readonly string[] => classGrades.grades
        .flatMap(grade => (grade[state] ? `${grade.student?.name}: ${grade[state].join()}` : []));
      expect(listStudents('missed'))
        .to.have.members(['Eva Novak: 1', 'Ola Berg: 1', 'Lea Late: 1']);
      expect(listStudents('excused')).to.deep.equal(['Sam Hidden: 1,2']);
      const {about, labs} = findMissingWork(classGrades)
        .find(item => item.details?.join().includes('no sign of any work'))!;
      expect(labs).to.deep.equal([2]);
      expect(about[0]!.submission).to.equal('eva@uni.example');
    } finally {
      trial.remove();
    }
  });

  it('gives no 0 to a student for whom a roster had a time', async () => {
    const trial = new TrialCourse();
    try {
      await unpack(fixture('witnesses-2', 'course.tar.br'), trial.folder);
      expect(currentGrades(trial.open()).grades.map(({missed, unwitnessed}) =>
        [missed, unwitnessed]).slice(2)).to.deep.equal([[undefined, [1]], [[1], undefined]]);
    } finally {
      trial.remove();
    }
  });
});
