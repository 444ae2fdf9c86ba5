/** The compile cache deletes the entries that nobody has used for the longest time. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {useCacheEntry, writeCacheFile} from '../../../harness/system/cache-file.js';
import {pruneCache} from '../../../harness/system/cache-pruning.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';

const ENTRY_BYTES = 4096;

describe('the compile cache', () => {
  let folder = '';
  const entry = (digit: number): string => path.join(folder, String(digit).repeat(40));
  const kept = (): number[] => [1, 2, 3, 4, 5].filter(digit => fs.existsSync(entry(digit)));

  beforeEach(() => {
    folder = makeTemporaryFolder('flotilla-pruned-');
    for (const digit of [1, 2, 3, 4, 5]) {
      writeCacheFile(entry(digit), 'code');
      fs.utimesSync(entry(digit), digit, digit);
    }
  });
  afterEach(() => removeFolder(folder));

  it('keeps everything while it is within its limit', () => {
    pruneCache(folder, 5 * ENTRY_BYTES);
    expect(kept()).to.deep.equal([1, 2, 3, 4, 5]);
  });

  it('keeps an old entry that is still used', () => {
    useCacheEntry(entry(1));
    pruneCache(folder, 4 * ENTRY_BYTES);
    expect(kept()).to.deep.equal([1, 4, 5]);
  });

  it('deletes nothing but entries', () => {
    fs.writeFileSync(path.join(folder, 'notes.txt'), 'mine');
    pruneCache(folder, 0);
    expect(fs.readdirSync(folder)).to.have.members(['notes.txt', 'pruned']);
  });

  it('is pruned by a process that adds to it', () => {
    fs.truncateSync(entry(1), 601 * 2 ** 20);
    fs.utimesSync(entry(1), 1, 1);
    const register = JSON.stringify(path.join(root, 'harness/host/register.js'));
    execFileSync(process.execPath, ['-e', `require(${register}).cachedOnDisk(['a'], () => 'b')`],
      {env: {...process.env, FLOTILLA_CACHE: folder}});
    expect(kept()).to.deep.equal([2, 3, 4, 5]);
  });
});
