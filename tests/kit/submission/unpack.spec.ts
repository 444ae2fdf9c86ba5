/** `flotilla unpack` brings a hand-in into a copy, and loses nothing. */
import {expect} from 'chai';
import {strToU8, zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unpackInto} from '../../../harness/cli/unpack';
import {packHandIn} from '../../../harness/submission/hand-in-zip';
import {WrongUse} from '../../../harness/system/wrong-use';

describe('unpack', () => {
  let top: string;
  const at = (name: string) => path.join(top, name);
  const read = (name: string) => fs.readFileSync(at(`skeleton/${name}`), 'utf8');
  const zipOf = (texts: Record<string, string>) => zipSync(
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, strToU8(text)])));
  const unpack = (zip: Uint8Array) => {
    fs.writeFileSync(at('given.zip'), zip);
    return unpackInto(at('skeleton'), at('given.zip')).join('\n');
  };

  beforeEach(() => {
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla unpack '));
    fs.mkdirSync(at('skeleton'));
    fs.writeFileSync(at('skeleton/log.ts'), '\uFEFFmine\r\n');
  });
  afterEach(() => fs.rmSync(top, {recursive: true}));

  it('keeps each text that it replaces, and can bring it back', () => {
    unpack(zipOf({'skeleton/log.ts': 'second', 'skeleton/tests/log.test.ts': 'tests'}));
    expect(unpack(zipOf({'skeleton/log.ts': 'third'}))).to.include('2.zip');
    expect([read('log.ts'), read('tests/log.test.ts')]).to.deep.equal(['third', 'tests']);
    unpackInto(at('skeleton'), at('replaced/1.zip'));
    expect(read('log.ts')).to.equal('\uFEFFmine\r\n');
  });

  it('changes nothing for the copy\'s own hand-in', () => {
    const {zip} = packHandIn({name: 'skeleton', folder: at('skeleton')});
    expect(unpack(zip)).to.equal('Your files are already the same as in the zip.');
    expect(fs.existsSync(at('replaced'))).to.equal(false);
  });

  it('takes a zip that was packed again, and writes only graded files', () => {
    const said = unpack(zipOf({
      'hand-in\\skeleton\\terms.ts': 'terms', '__MACOSX/skeleton/._log.ts': '',
      'skeleton/../outside.ts': '',
    }));
    expect(said).to.match(/1 file: terms\.ts\nSkipped.*: \.\.\/outside\.ts$/);
    expect(fs.readdirSync(top)).to.have.members(['given.zip', 'skeleton']);
  });

  it('refuses other files in one line', () => {
    const large = zipOf({'skeleton/log.ts': ' '.repeat(600_000)});
    expect(() => unpack(large)).to.throw(WrongUse, '600000 bytes');
    expect(() => unpack(large.slice(0, 200))).to.throw(WrongUse, 'damaged');
    expect(() => unpack(new Uint8Array())).to.throw(WrongUse, 'not a zip');
    expect(() => unpack(zipOf({'notes.txt': ''}))).to.throw(WrongUse, 'no folder skeleton/');
    expect(() => unpackInto(at('skeleton'), top)).to.throw(WrongUse, 'no file');
    expect(read('log.ts')).to.include('mine');
  });
});
