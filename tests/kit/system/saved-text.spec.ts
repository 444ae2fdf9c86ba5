/** A byte order mark or valid UTF-8 decides what a file's bytes mean. The rest is Windows-1252. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import {root} from '../../../harness/host/register.js';
import {readSavedText} from '../../../harness/system/saved-text';

const TEXT = 'O’B Žižek é';
const MARKED = `\uFEFF${TEXT}`;
const OF_WINDOWS = Buffer.from([0x4f, 0x92, 0x42, 0x20, 0x8e, 0x69, 0x9e, 0x65, 0x6b, 0x20, 0xe9]);

const FILES = [
  {encoding: 'utf-8', hasMark: false, bytes: Buffer.from(TEXT)},
  {encoding: 'utf-8', hasMark: true, bytes: Buffer.from(MARKED)},
  {encoding: 'utf-16le', hasMark: true, bytes: Buffer.from(MARKED, 'utf16le')},
  {encoding: 'utf-16be', hasMark: true, bytes: Buffer.from(MARKED, 'utf16le').swap16()},
  {encoding: 'windows-1252', hasMark: false, bytes: OF_WINDOWS},
];

describe('a saved text', () => {
  for (const {encoding, hasMark, bytes} of FILES) {
    it(`is read as ${encoding} ${hasMark ? 'with' : 'without'} a mark`, () => {
      expect(readSavedText(bytes)).to.deep.equal({text: TEXT, encoding, hasMark});
    });
  }

  it('loads the library only if it is not UTF-8', () => {
    const script = `const {readSavedText} = require('./harness/system/saved-text');
      ['utf8', 'latin1'].map(encoding => {
        readSavedText(Buffer.from('é', encoding));
        return Object.keys(require.cache).some(file => file.includes('@exodus'));
      }).join()`;
    const words = ['-r', './harness/host/register.js', '-p', script];
    const printed = execFileSync(process.execPath, words, {cwd: root, encoding: 'utf8'});
    expect(printed.trim()).to.equal('false,true');
  });
});
