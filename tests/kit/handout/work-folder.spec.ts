/** A release that was killed leaves nothing for git, and does not hinder the next one. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {runGit} from '../../../harness/handout/copy-git';
import {takeWorkFolder} from '../../../harness/handout/work-folder';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../runner/submission/scratch-folder';

describe('the work folder of a release', () => {
  let course = '';
  const take = () => takeWorkFolder(path.join(course, 'student-kit'));

  beforeEach(() => {
    course = makeScratchFolder('flotilla-work-');
  });
  afterEach(() => removeFolder(course));

  it('is ignored by git, and emptied by the next release', () => {
    runGit(course, ['init', '--quiet']);
    const killed = take();
    runGit(course, ['init', '--quiet', killed.copy]);
    fs.writeFileSync(`${killed.copy}.zip`, '');
    expect(runGit(course, ['status', '--porcelain'])).to.equal('');

    // The lock of a process that is gone counts for nothing.
    fs.unlinkSync(path.join(killed.copy, '../lock'));
    const next = take();
    expect([next.copy, `${next.copy}.zip`].filter(left => fs.existsSync(left))).to.deep.equal([]);
    next.remove();
    killed.remove();
    expect(fs.readdirSync(course)).to.deep.equal(['.git']);
  });

  it('is not taken from a release that is running', () => {
    const running = take();
    fs.mkdirSync(running.copy);
    expect(take).to.throw(/another release is running/);
    expect(fs.existsSync(running.copy)).to.equal(true);
    running.remove();
  });
});
