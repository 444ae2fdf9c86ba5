/** Stored gradings keep a digest for each of their labs. */
import {expect} from 'chai';
import {hasSameTests} from '../../../../harness/gradebook/journal/same-tests';
import {classGradesInFolder} from '../../../../harness/gradebook/points/class-grades';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

describe('the journal of lab 1, graded before and after a new test for lab 3', () => {
  it('has the same tests in both gradings and their doubts', async () => {
    const folder = makeScratchFolder('flotilla-lab-digests-');
    try {
      await unpack(fixture('lab-digests-1', 'results.tar.br'), folder);
      const {grades, others, standingOf, journal} = classGradesInFolder(folder)!;
      expect([grades.map(({total}) => total), others]).to.deep.equal([[5.44, 5.44], []]);
      const [first, second] = grades.map(grade => standingOf(grade).handIns[0]!.grading!);
      expect(first!.kitDigest).to.not.equal(second!.kitDigest);
      const doubts = journal!.doubts!.map(({finding}) => finding)
        .filter(finding => finding.kind === 'tests');
      expect([second!, ...doubts].map(other => hasSameTests(1, first!, other)))
        .to.deep.equal([true, true, true]);
    } finally {
      removeFolder(folder);
    }
  });
});
