/** A release keeps the instructor's own files and edits, whatever was done to the history. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {mergeCourse} from '../../../harness/cli/update';
import {runGit} from '../../../harness/handout/copy-git';
import {listReleases} from '../../../harness/handout/releases';
import {beginAt, writeCopy, writeFiles} from '../../../harness/handout/write-copy';
import {copyFolder} from '../../../harness/system/copy-folder';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {printedBy} from '../gradebook/trials/trial-course';
import {makeScratchFolder} from '../runner/submission/scratch-folder';
import {skipBecause} from '../skip';
import {filesOfRelease} from './tiny-release';

const OWN_LINE = 'Office hours are on Tuesday.\n';

function git(folder: string, ...words: readonly string[]): string {
  return execFileSync('git', words, {cwd: folder, encoding: 'utf8', stdio: 'pipe'}).trim();
}

describe('the instructor\'s changes to a students\' copy', () => {
  const environment = {...process.env};
  let top: string;
  let copy: string;
  const read = (file: string, folder = copy): string =>
    fs.readFileSync(path.join(folder, file), 'utf8');

  beforeEach(() => {
    top = makeScratchFolder('flotilla-own-');
    copy = path.join(top, 'copy');
    process.env['GIT_CONFIG_GLOBAL'] = path.join(top, 'gitconfig');
    process.env['GIT_CONFIG_NOSYSTEM'] = '1';
    fs.writeFileSync(path.join(top, 'gitconfig'), '[user]\nname = Kim\nemail = kim@uni.example\n');
  });

  afterEach(() => {
    delete process.env['GIT_CONFIG_GLOBAL'];
    delete process.env['GIT_CONFIG_NOSYSTEM'];
    Object.assign(process.env, environment);
    removeFolder(top);
  });

  function release(number: number, files = filesOfRelease(number)): readonly string[] {
    const building = beginAt(copy);
    try {
      const {notes} = writeCopy({number, isNew: true, changes: [], files}, building);
      building.finish();
      return notes;
    } finally {
      building.clean();
    }
  }

  /** Earlier kits committed their files alone, and no record. */
  function releaseWithoutRecord(number: number): void {
    if (number === 1) git(top, 'init', '--initial-branch=main', 'copy');
    else git(copy, 'rm', '-rf', '.');
    writeFiles(filesOfRelease(number), copy);
    runGit(copy, ['add', '--all']);
    runGit(copy, ['update-index', '--chmod=+x', 'harness/cli/flotilla.js']);
    runGit(copy, ['commit', '--message', `Release ${number}`]);
  }

  function commitEdits(folder: string, ...options: readonly string[]): void {
    fs.writeFileSync(path.join(folder, 'COURSE.md'), OWN_LINE);
    fs.appendFileSync(path.join(folder, 'HANDOUT.md'), OWN_LINE);
    git(folder, 'add', '--all');
    git(folder, 'commit', '--message', 'Add our notes', ...options);
  }

  function replaceByClone(): void {
    git(top, 'clone', '--no-local', 'copy', 'clone');
    removeFolder(copy);
    fs.renameSync(path.join(top, 'clone'), copy);
  }

  const rewrites: Record<string, (releaseSecond: () => void) => void> = {
    'a rebase': releaseSecond => {
      git(top, 'clone', 'copy', 'web');
      commitEdits(path.join(top, 'web'));
      releaseSecond();
      git(copy, 'pull', '--rebase', '../web', 'main');
    },
    'an amend': releaseSecond => {
      releaseSecond();
      commitEdits(copy, '--amend');
    },
    'a squash': releaseSecond => {
      releaseSecond();
      git(copy, 'reset', '--soft', 'HEAD~');
      commitEdits(copy);
    },
  };
  const kits = {'this kit': release, 'an earlier kit': releaseWithoutRecord};

  for (const [rewrite, run] of Object.entries(rewrites)) {
    for (const [kit, releaseBefore] of Object.entries(kits)) {
      // Only without a record does it matter that the folder's reflog has the original.
      const places = ['a fresh clone', ...kit === 'this kit' ? [] : ['the same folder']];
      for (const place of places) {
        it(`stay after ${rewrite} of a release by ${kit}, in ${place}`, () => {
          releaseBefore(1);
          run(() => releaseBefore(2));
          if (place === 'a fresh clone') replaceByClone();
          const isOriginalLost = place === 'a fresh clone' && kit === 'an earlier kit';

          expect(release(3).join()).to.match(isOriginalLost ? /release 2 was rewritten/ : /^$/);
          release(4);

          expect(read('COURSE.md')).to.equal(OWN_LINE);
          expect(read('HANDOUT.md')).to.equal(`${filesOfRelease(4).get('HANDOUT.md')}${OWN_LINE}`);
          expect(git(copy, 'ls-files', 'harness/only-*').match(/\d/g))
            .to.eql(isOriginalLost ? ['2', '4'] : ['4']);
          expect(listReleases(copy).map(({newLabs}) => newLabs)).to.eql([[1], [2], [3], [4]]);
        });
      }
    }
  }

  it('include a removed file, an executable one, and an edited one that the kit drops', () => {
    release(1);
    fs.appendFileSync(path.join(copy, 'harness/only-in-1.ts'), OWN_LINE);
    fs.writeFileSync(path.join(copy, 'setup.sh'), '', {mode: 0o755});
    git(copy, 'rm', 'skeleton/lab-1.ts');
    git(copy, 'add', '--chmod=+x', 'setup.sh');
    git(copy, 'commit', '--all', '--message', 'Adapt the copy');

    expect(release(2).join()).to.match(/only-in-1\.ts is no longer part of the kit\. It stays/);
    expect(git(copy, 'ls-files', '--stage', 'setup.sh')).to.match(/^100755/);
    expect(git(copy, 'ls-files', 'skeleton/lab-*')).to.equal('skeleton/lab-2.ts');
  });

  it('stop a release if they conflict, and its advice helps', () => {
    release(1);
    fs.writeFileSync(path.join(copy, 'HANDOUT.md'), OWN_LINE);
    git(copy, 'commit', '--all', '--amend', '--no-edit');
    expect(() => release(2)).to.throw(/conflict .*\(HANDOUT\.md\): remove those files/);
    expect(read('HANDOUT.md')).to.equal(OWN_LINE);

    git(copy, 'rm', 'HANDOUT.md');
    git(copy, 'commit', '--message', 'Remove the page');
    release(2);
    expect(read('HANDOUT.md')).to.match(/^Labs 1,2/);
  });

  it('reach a student whose repository was made from a template', () => {
    release(1);
    release(2);
    commitEdits(copy);
    const own = path.join(top, 'student');
    copyFolder(copy, own, file => path.basename(file) !== '.git');
    git(own, 'init');
    fs.appendFileSync(path.join(own, 'skeleton/lab-2.ts'), '// My work.\n');
    git(own, 'add', '--all');
    git(own, 'commit', '--message', 'Initial commit');
    release(3);

    expect(mergeCourse(own, copy)).to.match(/read skeleton\/releases\/release-3\.md$/);
    expect(git(own, 'diff', '--name-only', 'FETCH_HEAD')).to.equal('skeleton/lab-2.ts');
    expect(read('skeleton/lab-2.ts', own)).to.include('My work');
    expect(mergeCourse(own, copy)).to.equal('You have the newest release.');
    expect(() => mergeCourse(own, path.join(top, 'nowhere'))).to.throw(/^git fetch failed: /);
  });

  it('are listed as releases without git, and from the zip alone', () => {
    release(1);
    release(2);
    const expected = [1, 2].map(number =>
      ({number, kit: '0.2.0', labs: [1, 2].slice(0, number), newLabs: [number]}));
    process.env['PATH'] = '';
    expect(listReleases(copy)).to.eql(expected);
    removeFolder(copy);
    expect(listReleases(copy)).to.eql(expected);
    fs.writeFileSync(`${copy}.zip`, 'damaged');
    expect(listReleases(copy)).to.eql([]);
  });

  it('include a zip of her own, under the name of the release\'s', async () => {
    release(1);
    release(2);
    expect(fs.readdirSync(top).join()).to.not.include('edited');
    fs.writeFileSync(`${copy}.zip`, 'a backup of my work');
    expect(await printedBy(() => release(3))).to.include('so it was moved to');
    expect(read('copy-edited-1.zip', top)).to.equal('a backup of my work');
  });

  it('are read with a real file as git\'s settings, since Windows refuses a null device', () => {
    const [origin = ''] =
      runGit(top, ['config', '--global', '-z', '--show-origin', '--list']).split('\0');
    expect(fs.statSync(origin.replace('file:', '')).isFile()).to.equal(true);
  });

  it('may belong to another user, if git is told to trust the copy', function () {
    if (process.getuid?.() !== 0) skipBecause(this, 'needs root');
    release(1);
    execFileSync('chown', ['-R', '65534', copy]);
    expect(() => release(2)).to.throw(/safe\.directory/);

    git(top, 'config', '--global', '--add', 'safe.directory', fs.realpathSync(copy));
    release(2);
    expect(listReleases(copy)).to.have.length(2);
  });
});
