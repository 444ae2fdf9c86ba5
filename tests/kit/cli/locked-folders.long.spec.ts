/** After a run with sudo, a student's tests still run, and the kit says how to get its folders. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {skipBecause} from '../skip';
import {edit, flotilla} from './run-flotilla';

const NOBODY = 65534;
const REMEDY = 'sudo chown -R "$USER" build traces\n';

describe('a copy whose build/ and traces/ belong to root', () => {
  let top: string | undefined;
  let copy: string;

  function runAsNobody(...words: string[]) {
    const {status, stdout, stderr} = spawnSync(process.execPath, words, {
      cwd: copy, encoding: 'utf8', uid: NOBODY, gid: NOBODY,
      env: {FLOTILLA_CACHE: path.join(top!, 'cache')},
    });
    return {status, stdout, text: stdout + stderr};
  }

  function run(...words: string[]): number | null {
    const {status, text} = runAsNobody('harness/cli/flotilla.js', ...words);
    expect(text).to.include(REMEDY).and.not.match(/EACCES|not checked/);
    return status;
  }

  before(function () {
    if (process.getuid?.() !== 0) skipBecause(this, 'needs root');
    top = makeTemporaryFolder('flotilla-locked-');
    copy = top;
    fs.chownSync(top, NOBODY, NOBODY);
    const reading = runAsNobody('-e', `fs.readdirSync(${JSON.stringify(root)})`);
    if (reading.status !== 0) skipBecause(this, 'only root may read the kit or run Node.js');
    copy = path.join(top, 'copy');
    expect(flotilla(['learn', copy, '--no-install']).code).to.equal(0);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'));
    fs.copyFileSync(path.join(root, 'reference/log.ts'), path.join(copy, 'skeleton/log.ts'));
    for (const name of ['build', 'traces']) fs.mkdirSync(path.join(copy, name), {recursive: true});
  });
  after(() => {
    if (top !== undefined) removeFolder(top);
  });

  it('passes correct code', () => {
    expect(run('test', 'log', 'step', '2')).to.equal(0);
  });

  it('refuses a choice that it cannot save', () => {
    expect(run('status', '--way', 'full')).to.equal(2);
  });

  it('still finds a type error', () => {
    edit(copy, 'skeleton/log.ts', 'lastIncludedTerm = 0;', 'lastIncludedTerm: string = 0;');
    expect(run('test', 'log', 'step', '2')).to.equal(1);
  });

  it('ends a failing report with the advice, even if only traces/ is locked', () => {
    edit(copy, 'skeleton/log.ts', 'entries.slice(offset).map', 'entries.map');
    const test = (): string => runAsNobody('harness/cli/flotilla.js', 'test', 'log').stdout;
    expect(test()).to.match(/"\$USER" build traces\n\d+ passed/);
    fs.chownSync(path.join(copy, 'build'), NOBODY, NOBODY);
    expect(test()).to.match(/"\$USER" traces\n\d+ passed/);
  });
});
