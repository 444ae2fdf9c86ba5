/** Who is told to be late, or not, by the times of files alone. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {notesOnLost} from '../../../../../harness/gradebook/people/who-is-who';
import {submissionsWithoutTime} from '../../../../../harness/gradebook/points/policy-notes';
import {allLabs} from '../../../../../harness/scenario/labs';

describe('times of files', () => {
  const due = {due: '2026-12-01T23:59:00+01:00'};
  const policy = {...DEFAULT_POLICY, labs: {5: due}};
  const told = (about: object, by = policy): readonly string[] =>
    submissionsWithoutTime([{name: 'kim', path: '/class/kim', ...about}], allLabs(), by)
      .map(({name}) => name);

  it('decide where nothing else says when a lab was handed in', () => {
    expect(told({})).to.deep.equal(['kim']);
    expect(told({submittedAtByLab: {1: '2026-11-01T10:00Z'}})).to.have.length(1);
    expect(told({submittedAtByLab: {5: '2026-11-01T10:00Z'}})).to.deep.equal([]);
  });

  it('decide nothing for a student who is excused from the lab', () => {
    expect(told({excused: [5]})).to.deep.equal([]);
    expect(told({excused: [1]})).to.have.length(1);
    const students = {kim: {excused: [5]}};
    expect(told({}, {...policy, students})).to.deep.equal([]);
  });

  it('are named where they cost points, with the column that would say better', () => {
    const late = {
      lab: 3, submittedAt: '2026-12-19T10:00Z', dueAt: '2026-12-04T10:00Z', daysLate: 15,
      daysFree: 0, points: 15,
    };
    const lost = notesOnLost([
      {submission: 'ann', late: [late]},
      {submission: 'ben', late: [{...late, isByFileTimes: true}]},
      {submission: 'eve', late: [{...late, isByFileTimes: true, points: 0}]},
    ]);
    expect(lost.join()).to.match(/^Lost points .* column submitted_at_3, .*: ben$/);
    expect(notesOnLost([])).to.deep.equal([]);
  });
});
