/**
 * A stored students' copy takes the next release.
 *
 * Read next: make/copy.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {describeChangedGivenFiles} from '../../../harness/cli/changed-given-files';
import {listReleases} from '../../../harness/handout/releases';
import {beginAt, writeCopy} from '../../../harness/handout/write-copy';
import {runUserGit} from '../../../harness/system/user-git';
import {filesOfRelease} from '../handout/tiny-release';
import {unpacked} from './fixtures';

/** Adds fields to the copy's package.json, and returns the warning about changed files. */
function describeAddedFields(copy: string, fields: object): string {
  const file = path.join(copy, 'package.json');
  fs.writeFileSync(file, JSON.stringify({...JSON.parse(fs.readFileSync(file, 'utf8')), ...fields}));
  return describeChangedGivenFiles(copy).join('\n');
}

const FORMATTER = {devDependencies: {prettier: '^3.0.0'}};

describe('a stored record with the text of package.json', () => {
  const stored = unpacked('package-text-1', 'copy');

  it('tells an added tool from a change that matters', () => {
    const copy = path.join(stored.folder, 'copy');
    expect(describeAddedFields(copy, FORMATTER)).to.equal('');
    expect(describeAddedFields(copy, {type: 'module'})).to.include('package.json (type)');
  });
});

for (const version of ['94adf01a', 'record-1', 'record-2', 'package-text-1']) {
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
      expect(describeAddedFields(copy, FORMATTER)).to.equal('');
    });
  });
}
