/** `flotilla unpack` brings a hand-in into a copy, and loses nothing. */
import {expect} from 'chai';
import {strToU8, zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unpackInto} from '../../../harness/cli/unpack';
import {packHandIn} from '../../../harness/runner/submission/hand-in-zip';
import {WrongUse} from '../../../harness/system/wrong-use';

describe('unpack', () => {
  let top: string;
  const at = (name: string) => path.join(top, name);
  const read = (name: string) => fs.readFileSync(at(`skeleton/${name}`), 'utf8');
  const zipOf = (texts: Record<string, string>) => zipSync(
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, strToU8(text)])));
  const unpack = async (zip: Uint8Array) => {
    fs.writeFileSync(at('given.zip'), zip);
    return (await unpackInto(at('skeleton'), at('given.zip'))).join('\n');
  };

  beforeEach(() => {
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla unpack '));
    fs.mkdirSync(at('skeleton'));
    fs.writeFileSync(at('skeleton/log.ts'), '\uFEFFmine\r\n');
  });
  afterEach(() => fs.rmSync(top, {recursive: true}));

  it('keeps each text that it replaces, and can bring it back', async () => {
    await unpack(zipOf({'skeleton/log.ts': 'second', 'skeleton/tests/log.test.ts': 'tests'}));
    expect(await unpack(zipOf({'skeleton/log.ts': 'third'}))).to.include('2.zip');
    expect([read('log.ts'), read('tests/log.test.ts')]).to.deep.equal(['third', 'tests']);
    await unpackInto(at('skeleton'), at('replaced/1.zip'));
    expect(read('log.ts')).to.equal('\uFEFFmine\r\n');
  });

  it('changes nothing for the copy\'s own hand-in', async () => {
    const {zip} = packHandIn({name: 'skeleton', folder: at('skeleton')});
    expect(await unpack(zip)).to.equal('Your files are already the same as in the zip.');
    expect(fs.existsSync(at('replaced'))).to.equal(false);
  });

  for (const helper of ['tools.ts', 'log (1).ts', 'my-log.ts']) {
    it(`brings back a backup that holds only ${helper}`, async () => {
      fs.writeFileSync(at(`skeleton/${helper}`), 'first');
      const {zip} = packHandIn({name: 'skeleton', folder: at('skeleton')});
      fs.writeFileSync(at(`skeleton/${helper}`), 'second');
      await unpack(zip);
      await unpackInto(at('skeleton'), at('replaced/1.zip'));
      expect([read(helper), read('log.ts')]).to.deep.equal(['second', '\uFEFFmine\r\n']);
    });
  }

  it('opens a backup without a checksum, as 62d3b6ca wrote it', async () => {
    expect(await unpack(zipOf({'skeleton/tools.ts': 'old'}))).to.equal('Unpacked 1 file: tools.ts');
  });

  it('takes a zip that was packed again, and writes only graded files', async () => {
    const said = await unpack(zipOf({
      'hand-in\\skeleton\\terms.ts': 'terms', '__MACOSX/skeleton/._log.ts': '', 'notes.txt': '',
    }));
    expect(said).to.match(/1 file: terms\.ts\nSkipped.*: __MACOSX\/, notes\.txt$/);
    expect(fs.readdirSync(top)).to.have.members(['given.zip', 'skeleton']);
  });

  it('keeps the list of skipped files short', async () => {
    const texts: Record<string, string> = {'skeleton/log.ts': 'new'};
    for (let n = 0; n < 300; n++) texts[`skeleton/note-${n}.txt`] = '';
    expect(await unpack(zipOf(texts))).to.match(/and 270 more$/);
  });

  it('refuses other files in one line that names them', async () => {
    const refusal = (work: Promise<unknown>) => work.catch((error: Error) => {
      expect(error).to.be.instanceOf(WrongUse);
      return error.message;
    });
    const large = zipOf({'skeleton/log.ts': ' '.repeat(600_000)});
    const leadsOut = zipOf({'skeleton/log.ts': '', 'skeleton/../out\nside.ts': ''});
    for (const [zip, reason] of [
      [large, '600000 bytes'], [large.slice(0, 200), 'damaged'], [leadsOut, 'leads out'],
      [new Uint8Array(), 'never was a zip'], [zipOf({'notes.txt': ''}), 'no .ts file'],
    ] as const) {
      expect(await refusal(unpack(zip))).to.match(/^.*given\.zip.*$/).and.include(reason);
    }
    fs.truncateSync(at('given.zip'), 257 * 2 ** 20);
    expect(await refusal(unpackInto(at('skeleton'), at('given.zip')))).to.include('257 MB');
    expect(await refusal(unpackInto(at('skeleton'), top))).to.include('no file');
    expect(read('log.ts')).to.include('mine');
  });
});
