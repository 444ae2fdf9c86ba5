/** A story file is read however an editor has saved and named it. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {isStoryFile, storyIn} from '../../../../harness/runner/replay/story-file';
import {readStory} from '../../../../harness/protocols';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const STORY = `lab 4, 3 servers
S1 begins with the log 1 1 2
S1 wins term 3 with the vote of S2
submit thé to S1
lose S1 -> S3 Ping
`;

const ENCODINGS: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': text => Buffer.from(text),
  'UTF-8 with a mark': text => Buffer.from(`\uFEFF${text}`),
  'UTF-16 LE with a mark': text => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16 BE with a mark': text => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'Windows-1252': text => Buffer.from(text, 'latin1'),
};

const SPELLINGS: readonly string[] = [
  STORY, STORY.replaceAll('\n', '\r\n'), STORY.replaceAll('\n', '\r'), STORY.replaceAll(' ', '\t'),
  STORY.replaceAll(' ', '\u00a0'), STORY.replace('lab 4, ', 'Lab 4,'), STORY.replaceAll(' ', '  '),
];

describe('a story file', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-story-file-'));
  after(() => removeFolder(folder));
  const write = (name: string, content: string | Buffer): string => {
    fs.writeFileSync(path.join(folder, name), content);
    return path.join(folder, name);
  };

  for (const [name, encode] of Object.entries(ENCODINGS)) {
    it(`is read as ${name}, with any spaces and line ends`, () => {
      for (const text of SPELLINGS) {
        expect(storyIn(write('my.story', encode(text))), JSON.stringify(text))
          .to.deep.equal(readStory(STORY));
      }
    });
  }

  it('is refused in one line as UTF-16 without a mark', () => {
    expect(() => storyIn(write('my.story', Buffer.from(STORY, 'utf16le'))))
      .to.throw(/my\.story has zero bytes, like UTF-16 without a byte order mark: save it as/);
  });

  it('may have a name that Notepad gives it', () => {
    for (const name of ['my.story.txt', 'MY.STORY', 'my.txt']) {
      expect(isStoryFile(name), name).to.equal(true);
    }
    write('hidden.story.txt', STORY);
    expect(storyIn(path.join(folder, 'hidden.story'))).to.deep.equal(readStory(STORY));
  });

  it('is found in the current folder, also if that is not the kit\'s', () => {
    write('here.story', STORY);
    const before = process.cwd();
    process.chdir(folder);
    try {
      expect(storyIn('here.story')).to.deep.equal(readStory(STORY));
    } finally {
      process.chdir(before);
    }
  });
});
