/** Cells whose points are in doubt. taken-back-marks.long.spec.ts has the rest. */
import {expect} from 'chai';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {decideCell} from '../../../../../harness/gradebook/reports/formats/cells';
import type {GradePart} from '../../../../../harness/gradebook/reports/formats/report-maker';

describe('the kit\'s own mark, in a cell that has no points now,', () => {
  function decide(facts: Partial<Grade>, part: GradePart): string {
    const grade = {labs: [], late: [], slips: [], ...facts} as Grade;
    return decideCell({grade, part}, {exported: 'own mark', mayHaveNewerMark: true},
      {canExcuse: true, canClear: true}).kind;
  }

  it('stays while its lab waits to be graded', () => {
    expect([{lab: 1}, {lab: 2}].map(part => decide({pending: [1]}, part)))
      .to.deep.equal(['left alone', 'cleared']);
  });

  it('stays while another submission may be the student\'s', () => {
    expect(decide({maybeAlso: ['kim']}, {lab: 1})).to.equal('left alone');
  });
});
