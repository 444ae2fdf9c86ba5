/** In a course, each partner has her own grade, and staff still see her team. */
import {expect} from 'chai';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findOverriddenAdjustments} from '../../../../harness/gradebook/commands/items/course-notes';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {printedBy, TrialCourse} from '../trials/trial-course';

describe('partners in a course', () => {
  let trial: TrialCourse;
  beforeEach(async () => {
    trial = new TrialCourse({
      teams: {1: 'teams.csv'}, students: {s100: {override: {points: 3, why: 'Copied'}}},
    });
    trial.reports = ['html'];
    trial.write('course/teams.csv', 'id,team\ns100,otters\ns101,otters\n');
    trial.handIn('lab1/s100', 7);
    trial.handIn('lab1/s102', 7);
    await trial.grade(1, 'lab1');
  });
  afterEach(() => trial.remove());

  it('each have the team\'s name in the class\'s table', () => {
    const page = trial.read('results/report/all.html');
    for (const words of ['s100 · otters · Raft', 's101 · otters · Raft', 's102 · Raft']) {
      expect(page.includes(`>${words}<`), words).to.equal(true);
    }
  });

  it('each need their own confirmation of an override, which outlasts the team', async () => {
    const listOpen = () => findOverriddenAdjustments(currentGrades(trial.open()))
      .flatMap(({codedItems = []}) => codedItems);
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 'otters', part: '1', points: '-1', reason: 'Names'}));
    await printedBy(() => confirmItems(trial.open(), [listOpen()[0]!.code]));
    expect(listOpen().map(({submission}) => submission)).to.deep.equal(['otters (Ben Moog)']);
    trial.handIn('lab2/s100+s102', 7);
    await trial.grade(2, 'lab2');
    expect(listOpen().filter(({submission}) => submission?.includes('Ada'))).to.deep.equal([]);
  });
});
