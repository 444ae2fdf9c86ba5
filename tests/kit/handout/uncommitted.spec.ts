/**
 * Which edits in a kit's folder are counted as part of a copy.
 *
 * Read next: harness/handout/uncommitted.ts.
 */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {countUncommitted} from '../../../harness/handout/uncommitted';
import {removeFolder} from '../../../harness/system/remove-folder.js';

const COPY = new Set([
  'README.md', 'labs/1-log/README.md', 'skeleton/log.ts', 'skeleton/new file.ts',
  'harness/raft/finished/terms.ts',
]);

describe('files of a copy that are not committed', () => {
  let kit: string;
  const write = (...files: readonly string[]): void => {
    for (const file of files) {
      fs.mkdirSync(path.dirname(path.join(kit, file)), {recursive: true});
      fs.appendFileSync(path.join(kit, file), 'One more line.\n');
    }
  };
  const git = (...words: readonly string[]): unknown => execFileSync(
    'git', ['-c', 'user.name=Kim', '-c', 'user.email=kim@localhost', ...words], {cwd: kit});
  const count = (unlocked = ''): number => countUncommitted(COPY, file => file === unlocked, kit);

  beforeEach(() => {
    kit = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-uncommitted-'));
    write('README.md', 'docs/notes.md', 'labs/1-log/README.md', 'skeleton/log.ts',
      'reference/log.ts', 'reference/terms.ts');
  });
  afterEach(() => removeFolder(kit));

  it('are those that are edited, staged or new', () => {
    git('init', '--quiet');
    git('add', '.');
    git('commit', '--quiet', '--no-verify', '--no-gpg-sign', '--message', 'The kit');
    expect(count()).to.equal(0);
    write('skeleton/log.ts', 'skeleton/new file.ts', 'labs/1-log/README.md');
    git('add', 'labs');
    expect(count()).to.equal(3);
  });

  it('are not those that stay with the instructor, unless the copy is made from them', () => {
    git('init', '--quiet');
    git('add', '.');
    git('commit', '--quiet', '--no-verify', '--no-gpg-sign', '--message', 'The kit');
    write('README.md', 'docs/notes.md', 'reference/log.ts');
    expect(count()).to.equal(0);
    expect(count('log.ts')).to.equal(1);
    write('reference/terms.ts');
    expect(count()).to.equal(1);
  });

  it('are not counted where there is no clone', () => {
    expect(count()).to.equal(0);
  });
});
