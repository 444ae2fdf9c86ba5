/** A student whose only upload is still ungraded falls due in other labs, as her classmates do. */
import {expect} from 'chai';
import sinon from 'sinon';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {dueOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

describe('a student whom a grading has not reached', () => {
  let trial: TrialCourse;
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('is missed in another lab once its deadline has passed', async () => {
    const clock = tickOnEachLook(dueOn(1));
    trial = new TrialCourse(
      {labs: {1: {points: 10, due: dueOn(2)}, 2: {points: 10, due: dueOn(9)}}});
    for (const id of ['s100', 's101', 's102', 's103']) trial.handIn(`first/${id}`, 8);
    await trial.grade(1, 'first');
    for (const id of ['s100', 's104']) trial.handIn(`second/${id}`, 7);
    await trial.grade(2, 'second', {only: ['s100'], anyway: true});
    clock.setSystemTime(Date.parse(dueOn(3)));
    await printedBy(() => reportCourse(trial.open()));

    const {grades} = currentGrades(trial.open());
    expect(grades.find(({student}) => student?.id === 's104')?.unwitnessed).to.deep.equal([1]);
  });
});
