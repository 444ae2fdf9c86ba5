/** What the table of a class says beside the points. */
import {expect} from 'chai';
import {gradeTable} from '../../../../harness/gradebook/reports/grade-table';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {madeGrade, madeLab, madeScenario} from '../grading/made-grades';

describe('the table of a class', () => {
  const late = [{
    lab: 1, submittedAt: '2026-11-05T10:00:00+01:00', dueAt: '2026-11-03T23:59:00+01:00',
    daysLate: 2, daysFree: 1, points: 1,
  }];
  const noteOn = (grade: ReturnType<typeof madeGrade>): string =>
    gradeTable([grade], allLabs().slice(0, 1))[1]?.split(/ {2,}/).at(-1)?.trim() ?? '';

  it('says what lateness cost, and still what is missing', () => {
    expect(noteOn(madeGrade('kim', {late}))).to.equal('late: -1');
    const scenarios = [madeScenario({verdict: 'not written', points: 0})];
    const labs = [{...madeLab(1, 2), scenarios}];
    expect(noteOn(madeGrade('kim', {late, labs}))).to.equal('late: -1; not written yet');
    expect(noteOn(madeGrade('kim', {labs}))).to.equal('not written yet');
  });

  function listCells(change: Parameters<typeof madeGrade>[1]): readonly string[] {
    const [, row, ...footnotes] = gradeTable([madeGrade('kim', change)], [findLab('1')]);
    expect(footnotes).to.deep.equal([]);
    return row!.trim().split(/ {2,}/).slice(1);
  }

  it('has a lab\'s points after lateness and adjustments, as a gradebook gets them', () => {
    const adjustments = [{lab: 1, points: -0.5, reason: 'untidy'}];
    expect(listCells({late, adjustments, total: 8.5}).slice(0, 2)).to.deep.equal(['8.5', '8.5']);
    expect(listCells({awaitingTime: [1]}).slice(0, 2)).to.deep.equal(['no time', '-']);
  });

  it('has the scaled total too, if an excuse changes what a platform gets', () => {
    const cells = [{key: 'quiz', pointsMost: 5, state: 'excused', wouldCount: true}] as const;
    expect(listCells({cells, total: 8})).to.deep.equal(['10', '8', '12']);
  });
});
