/**
 * A stored students' copy takes the next release.
 *
 * Read next: make/copy.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {listReleases} from '../../../harness/instructor/handout/releases';
import {beginAt, writeCopy} from '../../../harness/instructor/handout/write-copy';
import {runUserGit} from '../../../harness/system/user-git';
import {filesOfRelease} from '../handout/tiny-release';
import {unpacked} from './fixtures';

for (const version of ['94adf01a', 'record-1', 'record-2']) {
  describe(`a students' copy of ${version}`, () => {
    const stored = unpacked(version, 'copy');

    it('takes a release, which keeps an edit and removes a dropped file', () => {
      const copy = path.join(stored.folder, 'copy');
      fs.appendFileSync(path.join(copy, 'HANDOUT.md'), 'Mine.\n');
      runUserGit(copy, ['-c', 'user.name=Kim', '-c', 'user.email=kim@uni.example',
        '-c', 'commit.gpgSign=false', 'commit', '--all', '--message=Edit']);
      const building = beginAt(copy);
      writeCopy({number: 3, isNew: true, changes: [], files: filesOfRelease(3)}, building);
      building.finish();

      expect(listReleases(copy).map(({labs}) => labs)).to.eql([[1], [1, 2], [1, 2, 3]]);
      expect(String(fs.readFileSync(path.join(copy, 'HANDOUT.md'))))
        .to.match(/^Labs 1,2,3[^]*Mine/);
      expect(fs.readdirSync(path.join(copy, 'harness'))).to.eql(['cli', 'only-in-3.ts']);
    });
  });
}
