/** A students' copy lacks the tests of the kit's Go code, and has all that its commands need. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {choose} from '../../../../harness/handout/choice';
import {copyFiles} from '../../../../harness/handout/copy-files';
import {writeFiles} from '../../../../harness/handout/write-copy';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {SOLUTION, makeCheckout, useRecentGo} from './checkouts';

describe('a copy with lab 12', () => {
  let copy = '';
  const runInCopy = (...words: string[]) => spawnSync(
    process.execPath, ['harness/cli/flotilla.js', ...words], {cwd: copy, encoding: 'utf8'});

  before(() => {
    copy = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-go-copy-')));
    writeFiles(copyFiles(choose('12')), copy);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
  });
  after(() => removeFolder(copy));
  useRecentGo();

  it('runs go-labs', () => {
    const checkout = makeCheckout(copy, SOLUTION);
    const {status, stdout, stderr} = runInCopy('go-labs', checkout, '3A', '--seed', '1');
    expect(stdout, stderr).to.match(/^[1-9]\d* passed, 0 failed/m);
    expect(status).to.equal(0);
  });

  it('runs go-test', () => {
    const counter = path.join(__dirname, 'small-lab/counter');
    const {status, stdout, stderr} = runInCopy('go-test', counter, '--run', 'Reliable');
    expect(stdout, stderr).to.match(/^ok +\tcounter\t/m);
    expect(status).to.equal(0);
  });
});
