/** What the table of a class says beside the points. */
import {expect} from 'chai';
import {gradeTable} from '../../../../harness/gradebook/reports/grade-table';
import {allLabs} from '../../../../harness/scenario/labs';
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

  it('says so if a lab\'s column is not its final points', () => {
    const footnotes = (change: Parameters<typeof madeGrade>[1]): string =>
      gradeTable([madeGrade('kim', change)], allLabs().slice(0, 1)).slice(2).join();
    const adjustments = [{lab: 1, points: -1, reason: 'untidy'}];
    expect(footnotes({late})).to.match(/before lateness and adjustments\. totals\.csv has/);
    expect(footnotes({adjustments})).to.equal(footnotes({late}));
    expect(footnotes({late: [{...late[0]!, points: 0}]})).to.equal('');
  });
});
