/** The grader takes the same files from hand-ins/ as it took from the download. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {take} from '../../../../harness/grade/intake/submission';
import {keepFiles, readKeptFiles} from '../../../../harness/gradebook/journal/kept-files';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';

const DOWNLOADS: Record<string, Record<string, string | Buffer>> = {
  'near names': {'log (1).ts': '// 1', 'Network.ts': '// 2', 'log.test.ts': '// 3'},
  'an own file that is named like a lab\'s': {'log.ts': 'import "./commits";', 'commits.ts': ''},
  'Windows text': {'log.ts': Buffer.from('\uFEFF// é\r\n', 'utf16le'), 'größe.ts': '\uFEFF\r\n'},
  'a program alone': {'raft.py': 'pass', 'helpers.py': 'pass'},
  'an elective without its folder': {'explore.ts': '// 1'},
};

describe('kept files', () => {
  let folder: string;

  beforeEach(() => void (folder = makeScratchFolder('flotilla-kept-')));
  afterEach(() => removeFolder(folder));

  for (const [title, files] of Object.entries(DOWNLOADS)) {
    it(`are the same submission as a download with ${title}`, async () => {
      const [download, kept] = [path.join(folder, 'ada'), path.join(folder, 'hand-ins')];
      fs.mkdirSync(download);
      for (const [name, text] of Object.entries(files)) {
        fs.writeFileSync(path.join(download, name), text);
      }
      const {texts, digest} = await take({name: 'ada', path: download});
      keepFiles(kept, texts);
      const own = path.join(kept, checksumOf(digest));
      fs.writeFileSync(path.join(own, '.DS_Store'), 'left by a file manager');
      expect(readKeptFiles(kept, checksumOf(digest))).to.deep.equal(texts);
      expect((await take({name: 'ada', path: own})).digest).to.equal(digest);
    });
  }
});
