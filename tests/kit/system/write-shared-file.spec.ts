/** A generated file is replaced whole, so that another process never reads half of it. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeSharedFile} from '../../../harness/system/cache-file.js';

describe('a shared file', () => {
  it('is never written in place', () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-shared-'));
    const [file, reader] = [path.join(folder, 'made/log.ts'), path.join(folder, 'reader')];
    try {
      writeSharedFile(file, 'first');
      // A hard link sees the same bytes as a reader that has opened the file.
      fs.linkSync(file, reader);
      writeSharedFile(file, 'second');
      expect([reader, file].map(one => fs.readFileSync(one, 'utf8')))
        .to.deep.equal(['first', 'second']);
      expect(fs.readdirSync(path.dirname(file))).to.deep.equal(['log.ts']);
    } finally {
      removeFolder(folder);
    }
  });
});
