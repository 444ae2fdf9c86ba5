/** What need not be graded again, and what must be. */
import {expect} from 'chai';
import {HandIns} from '../../../../harness/gradebook/journal/hand-ins';
import {keysDone} from '../../../../harness/gradebook/grading/known';
import type {LabFound} from '../../../../harness/grade/model/found';
import {foundLab, foundLine, writtenJournal} from './made-grades';

describe('what is graded already', () => {
  function isDone(lab: LabFound, asked: {labs?: number[]; standIns?: boolean} = {}): boolean {
    const line = foundLine('kim', [lab]);
    const handIns = new HandIns();
    handIns.read(writtenJournal([line]));
    return keysDone(handIns.of('kim'), {labs: [1], standIns: true, ...asked}).includes(line.key);
  }

  it('is a lab on which the grader did not fail, and no other lab', () => {
    expect(isDone(foundLab(1, 5))).to.equal(true);
    expect(isDone(foundLab(1, 5), {labs: [1, 2]})).to.equal(false);
    expect(isDone(foundLab(1, 5, {slips: ['1-lost: a bug']}))).to.equal(false);
  });

  it('is no lab whose stand-ins were left out, once the policy wants them', () => {
    const lab = foundLab(1, 5, {standIns: 'left out'});
    expect([true, false].map(standIns => isDone(lab, {standIns}))).to.deep.equal([false, true]);
  });
});
