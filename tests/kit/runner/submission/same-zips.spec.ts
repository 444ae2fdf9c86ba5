/** The grader, `unpack` and the site take the same zips, and none of them takes a damaged text. */
import {expect} from 'chai';
import {strToU8, zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unzipClass} from '../../../../harness/gradebook/course-folder/class-zip';
import {take} from '../../../../harness/grade/intake/submission';
import {takeUploads} from '../../../../harness/grade/intake/uploads';
import type {GradedTexts} from '../../../../harness/runner/submission/checksum';
import {Refused} from '../../../../harness/runner/submission/intake/refused';
import {takeZip} from '../../../../harness/runner/submission/take-zip';
import {bySize} from '../../full-size';

const TEXTS = {'log.ts': '// §5.3: my log, my log, my log', 'terms.ts': '// my terms'};
const LOG = strToU8(TEXTS['log.ts']);
const TERMS = strToU8(TEXTS['terms.ts']);

function pack(files: Record<string, Uint8Array>, level: 0 | 6 = 6): Uint8Array {
  return zipSync(files, {level, mtime: Date.UTC(2026, 0, 10)});
}

const inFolder = (folder: string) => ({[`${folder}log.ts`]: LOG, [`${folder}terms.ts`]: TERMS});
const ZIPS_BY_HABIT = {
  'no folder': pack(inFolder('')),
  'a folder of any name': pack(inFolder('Lab 1/')),
  'backslashes': pack(inFolder('raft\\skeleton\\')),
  'a second skeleton further down': pack({...inFolder('skeleton/'), 'old/skeleton/log.ts': TERMS}),
  'a zip inside': pack({'hand-in.zip': pack(inFolder('skeleton/'))}),
  'near names': pack({'Log.ts': LOG, 'terms (1).ts': TERMS}),
  'a lock file': pack({...inFolder(''), '.#log.ts': TERMS}),
  'UTF-16': pack({'log.ts': Buffer.from(`\uFEFF${TEXTS['log.ts']}`, 'utf16le'), 'terms.ts': TERMS}),
  'Windows-1252': pack({'log.ts': Buffer.from(TEXTS['log.ts'], 'latin1'), 'terms.ts': TERMS}),
};

async function textsOrRefusal(taking: Promise<{texts: GradedTexts}>): Promise<unknown> {
  try {
    const {texts} = await taking;
    return Object.fromEntries([...texts].map(([name, text]) => [name, String(text)]));
  } catch (error) {
    if (error instanceof Refused) return error.message;
    throw error;
  }
}

function flipBit(zip: Uint8Array, bit: number): Uint8Array {
  const damaged = zip.slice();
  damaged[Math.floor(bit / 8)]! ^= 1 << bit % 8;
  return damaged;
}

describe('a zip', () => {
  let folder: string;
  before(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-zips-')); });
  after(() => fs.rmSync(folder, {recursive: true}));

  function save(name: string, bytes: Uint8Array): {name: string; path: string} {
    fs.writeFileSync(path.join(folder, name), bytes);
    return {name, path: path.join(folder, name)};
  }

  async function readEverywhere(zip: Uint8Array): Promise<unknown> {
    const atHome = await textsOrRefusal(takeZip(zip));
    expect(await textsOrRefusal(take(save('ada.zip', zip)))).to.deep.equal(atHome);
    return atHome;
  }

  for (const [habit, zip] of Object.entries(ZIPS_BY_HABIT)) {
    it(`with ${habit} gives the same files everywhere`, async () => {
      expect(await readEverywhere(zip)).to.deep.equal(TEXTS);
    });
  }

  for (const level of [0, 6] as const) {
    it(`with a flipped bit is refused or arrives whole, at level ${level}`, async () => {
      const zip = pack(inFolder('skeleton/'), level);
      for (let bit = 0; bit < 8 * zip.length; bit += bySize({usual: 23, full: 1})) {
        const read = await readEverywhere(flipBit(zip, bit));
        if (typeof read !== 'string') expect(read, `bit ${bit}`).to.deep.equal(TEXTS);
      }
    });
  }

  describe('with a damaged text', () => {
    const stored = pack(inFolder(''), 0);
    const damaged = flipBit(stored, 8 * Buffer.from(stored).indexOf('my log'));
    const reason = 'this zip is damaged: log.ts is corrupt';

    it('is refused with the name of the file', async () => {
      expect(await readEverywhere(damaged)).to.equal(reason);
      expect(await readEverywhere(pack({'inner.zip': damaged}))).to.equal(reason);
    });

    it('needs a look if other uploads can be graded', async () => {
      const {unclear} = await takeUploads([save('lab.zip', damaged), save('terms.ts', TERMS)]);
      expect(unclear).to.deep.equal([`lab.zip was not taken (${reason})`]);
    });

    it('needs a look if a later attempt only adds to it', async () => {
      const attempts = [save('lab.zip', damaged), save('terms.ts', TERMS)].map((upload, n) =>
        ({path: upload.path, uploads: [upload], attemptAt: '', version: `${n + 1}`}));
      const {unclear} = await take({name: 'ada', ...attempts[1]!, attempts});
      expect(unclear).to.deep.equal([`version 1 was not taken (${reason})`]);
    });

    it('is refused as the download of a class', async () => {
      const unpacking = unzipClass(save('class.zip', damaged).path, path.join(folder, 'class'));
      expect(await unpacking.catch(String)).to.include(`class.zip": ${reason}`);
    });
  });
});
