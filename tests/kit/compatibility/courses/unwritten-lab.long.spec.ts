/** A stored grading remembers that an earlier lab was not begun. */
import {expect} from 'chai';
import {classGradesInFolder} from '../../../../harness/gradebook/points/class-grades';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('the journal of a grading on top of an untouched lab', () => {
  it('says that a test needs that lab, and does not call it broken', async () => {
    const folder = makeScratchFolder('flotilla-unwritten-');
    try {
      await unpack(fixture('unwritten-lab-1', 'results.tar.br'), folder);
      const [grade] = classGradesInFolder(folder)!.grades;
      expect(summaryOf(grade!, {showsTotal: true})).to.include('15 of 15 points')
        .and.include('Lab 2 is not finished').and.not.include('still broken');
    } finally {
      removeFolder(folder);
    }
  });
});
