/**
 * `flotilla hand-in` never writes over a student's work.
 *
 * Read next: ../course-folder/first-term.long.spec.ts, which grades its zip.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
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

  it('also prints the checksum that git will give to files with Windows line ends', () => {
    const skeleton = copyOf('skeleton');
    const listChecksums = (lineEnd: string): readonly string[] => {
      fs.writeFileSync(path.join(skeleton.path, 'helpers.ts'), `export const FIRST = 1;${lineEnd}`);
      const {out} = flotilla(['hand-in', '1', '--subject', skeleton.path, '--out', skeleton.path]);
      return out.match(/\b[0-9a-f]{12}\b/g) ?? [];
    };
    const ofUnix = listChecksums('\n');
    const ofWindows = listChecksums('\r\n');
    skeleton.clean();
    expect(ofUnix).to.have.length(1);
    expect(ofWindows.slice(1)).to.deep.equal(ofUnix);
    expect(ofWindows[0]).not.to.equal(ofUnix[0]);
  });

  it('removes the copy that a stopped run has left, and keeps that of a running one', () => {
    const endedPid = spawnSync(process.execPath, ['--version']).pid;
    const copies = [endedPid, process.pid]
      .map(pid => fs.mkdtempSync(path.join(buildFolder, `hand-in-${pid}-`)));
    const skeleton = copyOf('skeleton');
    const {code, err} = flotilla(['hand-in', '1', '--out', skeleton.path]);
    const remaining = copies.filter(copy => fs.existsSync(copy));
    for (const copy of remaining) fs.rmdirSync(copy);
    skeleton.clean();
    expect(code, err).to.equal(0);
    expect(remaining).to.deep.equal([copies[1]]);
  });
});
