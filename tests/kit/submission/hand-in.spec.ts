/**
 * `flotilla hand-in` never writes over a student's work.
 *
 * Read next: ../course-folder/first-term.long.spec.ts, which grades its zip.
 */
import {expect} from 'chai';
import path from 'node:path';
import {copyOf, flotilla} from '../cli/run-flotilla';

describe('flotilla hand-in', () => {
  it('refuses in one line to write over a file that is no zip', () => {
    const skeleton = copyOf('skeleton');
    const file = path.join(skeleton.path, 'log.ts');
    const {code, err} = flotilla(['hand-in', '--out', file]);
    skeleton.clean();
    expect([code, err]).to.deep.equal(
      [2, `flotilla: --out takes a name with .zip, not "${file}"\n`]);
  });
});
