/**
 * A complete submission of an earlier release is complete today: it has every point there is.
 *
 * By default it runs all tests on one seed. At full size it is graded, too.
 * Read next: results.long.spec.ts, which then grades it in labs 1 and 5.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {flotilla} from '../cli/run-flotilla';
import {RELEASES, unpacked} from './fixtures';
import {IS_FULL_SIZE} from '../full-size';

const LABS = ['2', '3', '4', '6', '7'];

for (const release of RELEASES) {
  describe(`a complete submission of ${release}`, () => {
    const handedIn = unpacked(release, 'class');

    it('passes the public and hidden tests of all core labs', () => {
      const submission = path.join(handedIn.folder, 'submissions/ada-complete');
      for (const [words, says] of [[[], '100 of 100 points'], [['hidden'], ', hidden']] as const) {
        const {code, out} =
          flotilla(['test', '1', '5', ...LABS, ...words, '--seeds', '1', '--subject', submission]);
        expect(out).to.include(says).and.match(/\n\d+ passed, 0 failed\n$/);
        expect(code).to.equal(0);
      }
    });

    if (!IS_FULL_SIZE) return;

    it('has full points in every other lab', () => {
      const submission = path.join(handedIn.folder, 'submissions/ada-complete');
      const report = path.join(handedIn.folder, 'ada.json');
      const {code, err} = flotilla([
        'grade-one', submission, '--format', 'json', '--out', report,
        ...LABS.flatMap(lab => ['--lab', lab]),
      ]);
      expect(code, err).to.equal(0);
      const {labs} = JSON.parse(fs.readFileSync(report, 'utf8')) as {labs: readonly LabPoints[]};
      expect(labs).to.have.length(LABS.length);
      expect(labs.filter(({points, pointsMost}) => points < pointsMost)).to.deep.equal([]);
    });
  });
}

interface LabPoints {
  readonly points: number;
  readonly pointsMost: number;
}
