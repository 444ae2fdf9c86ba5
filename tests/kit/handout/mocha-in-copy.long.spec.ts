/**
 * Plain mocha runs in a students' copy, and even the smallest copy has the warm-up.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {choose} from '../../../harness/instructor/handout/choice';
import {copyFiles} from '../../../harness/instructor/handout/copy-files';
import {writeFiles} from '../../../harness/instructor/handout/write-copy';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';

describe('mocha in a copy with only lab 12', () => {
  let copy: string;
  before(() => {
    copy = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-mocha-'));
    writeFiles(copyFiles(choose('12')), copy);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
  });
  after(() => removeFolder(copy));

  function mocha(...words: string[]) {
    const command = ['node_modules/mocha/bin/mocha.js', ...words];
    const {stdout, stderr} = spawnSync(process.execPath, command, {cwd: copy, encoding: 'utf8'});
    return stdout + stderr;
  }

  it('runs the warm-up, because there are no tests of the student\'s own', () => {
    expect(mocha()).to.include('5 failing').and.include('S1 and S3 are both leaders');
  });

  it('runs only the file that is named', () => {
    fs.writeFileSync(path.join(copy, 'skeleton/own.test.ts'), 'it("runs", (): void => {});');
    expect(mocha('skeleton/own.test.ts')).to.include('1 passing').and.not.include('failing');
  });
});
