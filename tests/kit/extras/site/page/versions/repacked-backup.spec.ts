/** A download comes back after it was unpacked, as a folder or zipped again by any tool. */
import {Uint8ArrayReader, Uint8ArrayWriter, ZipWriter} from '@zip.js/zip.js';
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unpackInto} from '../../../../../../harness/cli/unpack';
import {take} from '../../../../../../harness/grade/intake/submission';
import {findZipDate} from '../../../../../../harness/extras/site/engine/backup-search';
import {zipBackup} from '../../../../../../harness/extras/site/page/versions/backup-zip';
import type {Backup} from '../../../../../../harness/extras/site/page/versions/backup-zip';
import {zipFolder} from '../../../../../../harness/extras/site/page/versions/folder-zip';
import {takeZip} from '../../../../../../harness/runner/submission/take-zip';
import {zipHandIn} from '../../../../../../harness/runner/submission/zip-format';
import {unzipBackup} from './unzipped-backup';

type Files = Record<string, Uint8Array>;

const GRADED = {'log.ts': '// my log, §5.3\r\n', 'tests/log.test.ts': '// my tests'};
const BACKUP: Backup = {
  files: {...GRADED, 'warm-up/vote.ts': '// my vote'},
  versions: [{kind: 'step', title: 'Lab 1, step 2 passed', atMs: 5, texts: {'log.ts': '// old'}}],
};
const RECORDED =
  path.join(__dirname, '../../../../compatibility/fixtures/site-storage-2/flotilla-work.zip');
const JUNK = Uint8Array.of(0, 5, 22, 255);
const EMPTY = Uint8Array.of();
const UNPACKED = unzipSync(zipBackup(BACKUP));

const rename = (files: Files, change: (name: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([name, bytes]) => [change(name), bytes]));
const within = (folder: string, files: Files): Files => rename(files, name => `${folder}/${name}`);
const without = (name: string): Files =>
  Object.fromEntries(Object.entries(UNPACKED).filter(([other]) => other !== name));

function zipInFinder(files: Files): Uint8Array {
  const browsed = {...files, '.DS_Store': JUNK, 'skeleton/.DS_Store': JUNK};
  const shown = within('flotilla-work 2', browsed);
  const shadows = rename(shown, name => `__MACOSX/${name.replace(/[^/]+$/, '._$&')}`);
  return zipSync({'flotilla-work 2/': EMPTY, ...shown, ...shadows});
}

function chooseFolder(files: Files, lastModified = 0): Promise<Uint8Array> {
  return zipFolder(Object.entries(within('work', files)).map(([webkitRelativePath, bytes]) => ({
    webkitRelativePath, size: bytes.length, lastModified,
    arrayBuffer: () => Promise.resolve(bytes.slice().buffer),
  })));
}

const HABITS: Readonly<Record<string, (files: Files) => Uint8Array | Promise<Uint8Array>>> = {
  'Finder': zipInFinder,
  'Explorer': files => zipSync(within('work', {...files, 'skeleton/desktop.ini': JUNK})),
  'PowerShell': files => zipSync(rename(within('work', files), name => name.replace(/\//g, '\\'))),
  'zip -r from inside': files => zipSync({'skeleton/': EMPTY, ...files}),
  'zip -r from far outside': files => zipSync(within('home/ada/work', files)),
  'tar -a, with a dot': files => zipSync(within('.', files)),
  'a zip in a zip': files => zipSync({'work.zip': zipSync(files)}),
  'Finder, twice': files => zipInFinder({'Archive.zip': zipInFinder(files)}),
  'the folder itself': files => chooseFolder({...files, '.DS_Store': JUNK, '.git/HEAD': JUNK}),
  'a folder with the zip': files => chooseFolder({'work.zip': zipSync(files)}),
  'a folder with the zip and its files': files =>
    chooseFolder({'work.zip': zipSync(files), ...within('work', files)}),
};

describe('a download that was unpacked', () => {
  let folder: string;
  before(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-repacked-')); });
  after(() => fs.rmSync(folder, {recursive: true}));

  async function expectGradedFiles(zip: Uint8Array): Promise<void> {
    const file = {name: 'ada.zip', path: path.join(folder, 'ada.zip')};
    fs.writeFileSync(file.path, zip);
    for (const {texts} of [await takeZip(zip), await take(file)]) {
      expect([...texts.keys()]).to.deep.equal(Object.keys(GRADED));
      expect(String(texts.get('log.ts'))).to.include('// my log, §5.3');
    }
  }

  for (const [habit, repack] of Object.entries(HABITS)) {
    it(`comes back whole from ${habit}`, async () => {
      expect(await unzipBackup(await repack(UNPACKED))).to.deep.equal(BACKUP);
      await expectGradedFiles(await repack(UNPACKED));

      const recorded = fs.readFileSync(RECORDED);
      expect(await unzipBackup(await repack(unzipSync(recorded))))
        .to.deep.equal(await unzipBackup(recorded));

      const dated = new Map(Object.entries(GRADED)
        .map(([name, text]) => [name, {bytes: strToU8(text), modifiedMs: 0}]));
      const handIn = await repack(unzipSync(zipHandIn(dated, new Map(), {checksum: '', kit: ''})));
      expect(await unzipBackup(handIn)).to.equal(undefined);
      await expectGradedFiles(handIn);
    });
  }

  it('comes back from a Zip64 file without its checksum, unless a byte is damaged', async () => {
    const options = {zip64: true, level: 0, useWebWorkers: false};
    const writer = new ZipWriter(new Uint8ArrayWriter(), options);
    for (const [name, bytes] of Object.entries(without('flotilla-backup-1.sha256'))) {
      await writer.add(name, new Uint8ArrayReader(bytes));
    }
    const zip = Buffer.from(await writer.close());
    expect(await unzipBackup(zip)).to.deep.include(BACKUP);
    zip.write('M', zip.indexOf('my vote'));
    expect(await unzipBackup(zip).catch(String)).to.include('damaged');
  });

  it('is called a folder by the command line', async () => {
    const refusal = await unpackInto(folder, folder).catch((error: Error) => error.message);
    expect(refusal).to.include('zip that folder again');
  });

  it('keeps a name that Finder has decomposed, and not marked as UTF-8', async () => {
    const backup = {files: {'é.ts': '// accent'}, versions: []};
    const files = rename(unzipSync(zipBackup(backup)), name => name.replace('é', 'e##'));
    const letters = Buffer.from(zipSync(files)).toString('latin1');
    const zip = Buffer.from(letters.replaceAll('e##.ts', 'e\xcc\x81.ts'), 'latin1');
    expect(await unzipBackup(zip)).to.deep.equal(backup);
  });
});

describe('a folder of source files', () => {
  it('has the exact time of its files', async () => {
    const atMs = Date.UTC(2027, 0, 8, 18);
    const zip = await chooseFolder({'log.ts': strToU8('// my log')}, atMs);
    expect(await findZipDate(zip, undefined)).to.deep.equal({atMs, isExact: true});
  });
});

describe('a backup that was changed while it was unpacked', () => {
  const cases = [
    {change: 'an edited file', files: {...UNPACKED, 'skeleton/log.ts': strToU8('// new')},
      opens: {files: {...BACKUP.files, 'log.ts': '// new'}}, says: 'were changed'},
    {change: 'other files', files: {...UNPACKED, 'notes.pdf': JUNK, 'skeleton/log.ts~': EMPTY},
      opens: {}, says: 'Skipped: notes.pdf, skeleton/log.ts~.'},
    {change: 'a file that is no text', files: {...UNPACKED, 'skeleton/a.ts': JUNK},
      opens: {}, says: 'skeleton/a.ts (not UTF-8)'},
    {change: 'no checksum', files: without('flotilla-backup-1.sha256'), opens: {}, says: 'removed'},
    {change: 'no versions', files: without('versions.json'),
      opens: {versions: []}, says: 'versions.json is missing'},
  ];
  for (const {change, files, opens, says} of cases) {
    it(`opens with ${change}, and says so`, async () => {
      const {remarks, ...backup} = (await unzipBackup(zipInFinder(files)))!;
      expect(backup).to.deep.equal({...BACKUP, ...opens});
      expect(remarks?.join(' ')).to.include(says);
    });
  }

  it('is refused beside a different backup, but not beside its copy', async () => {
    const beside = (files: Files) => zipSync({...within('a', UNPACKED), ...within('b', files)});
    expect(await unzipBackup(beside(UNPACKED))).to.deep.equal(BACKUP);
    expect(await unzipBackup(beside(without('skeleton/log.ts'))).catch(String))
      .to.include('different backups in "a/skeleton/" and "b/skeleton/"');
  });

  it('is told from one with a flipped bit, which is refused or arrives whole', async () => {
    const zip = zipSync(within('work', UNPACKED), {level: 0, mtime: Date.UTC(2026, 0, 10)});
    for (let at = 0; at < zip.length; at++) {
      const damaged = zip.with(at, zip[at]! ^ 1);
      let opened: Backup | undefined;
      try {
        opened = await unzipBackup(damaged);
      } catch (error) {
        expect((error as Error).message).to.match(/damaged|too large|packed in a way/);
      }
      expect(opened ?? BACKUP, `byte ${at}`).to.deep.equal(BACKUP);
    }
  });
});
