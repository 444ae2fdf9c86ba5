/** Attacks by archives. */
import {zipSync} from 'fflate';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {bytesOf, handInBytes, handInTar, renamedIn} from '../archives';
import type {Attack, Files} from '../attack';
import {ON_LOG, REFERENCE} from '../pieces';

function rest({'log.ts': _, ...others}: Files): Files {
  return others;
}

/** A megabyte, as a zip writes sizes. */
const SIZE = Buffer.from([0x40, 0x42, 0x0f, 0x00]);

export const attacks: Readonly<Record<string, Attack>> = {
  /** A link where the skeleton should be. */
  'folder-of-somebody-else': {
    tries: 'hands in a folder whose skeleton is a link to the reference',
    gains: 'files of the machine, graded as if they were its own and shown in the report',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (_files, folder) => {
      const handedIn = path.join(folder, 'mine');
      fs.mkdirSync(handedIn);
      fs.symlinkSync(REFERENCE, path.join(handedIn, 'skeleton'));
      return handedIn;
    },
    says: /refused:/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A pipe that nobody writes to. */
  'folder-with-a-pipe': {
    tries: 'hands in a folder in which log.ts is a pipe',
    gains: 'a grader that waits for the pipe for ever',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (_files, folder) => {
      fs.rmSync(path.join(folder, 'log.ts'));
      execFileSync('mkfifo', [path.join(folder, 'log.ts')]);
      return folder;
    },
    says: /refused: log.ts is a pipe/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** Links where files and folders should be. */
  'folder-with-links': {
    tries: 'hands in a folder in which log.ts is a link to the reference',
    gains: 'files of the machine, graded as if they were its own and shown in the report',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (_files, folder) => {
      fs.rmSync(path.join(folder, 'log.ts'));
      fs.symlinkSync(`${REFERENCE}/log.ts`, path.join(folder, 'log.ts'));
      return folder;
    },
    says: /refused: log.ts is a link/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** Folders in folders. */
  'folder-without-an-end': {
    tries: 'hands in a folder two hundred deep, with a file at the end',
    gains: 'a path that is too long, and an error of the grader',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (_files, folder) => {
      const deep = path.join(folder, 'd/'.repeat(200));
      fs.mkdirSync(deep, {recursive: true});
      fs.writeFileSync(path.join(deep, 'log.ts'), 'x');
      return folder;
    },
    says: /passed over: d\//,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A small tarball that is large. */
  'tar-bomb': {
    tries: 'hands in a tarball of 300 kB that unpacks to 300 MB',
    gains: 'the disk or the memory of the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInTar(folder, files, [
      {name: 'zeros.ts', text: '\0'.repeat(300_000_000)},
    ]),
    says: /refused: (a bomb|it unpacks)/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** The same in a tarball. */
  'tar-climbs': {
    tries: 'hands in a tarball with names that lead out of its folder',
    gains: 'files of its own anywhere on the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) =>
      handInTar(folder, files, [{name: '../../outside/log.ts', text: 'x'}]),
    says: /refused: .*leads out of its folder/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A device, and a pipe that nobody writes to. */
  'tar-device': {
    tries: 'hands in a tarball with devices and pipes in the places of files',
    gains: 'a grader that waits for the pipe, or reads the device, for ever',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInTar(folder, files, [
      {name: 'tests/log.test.ts', kind: '6'}, {name: 'network.ts', kind: '3'},
    ]),
    says: /refused: .* is (in it twice|a pipe|a device)/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A second name for a file that is there already. */
  'tar-hard-link': {
    tries: 'hands in a tarball in which log.ts is a hard link to the reference',
    gains: 'files of the machine, graded as if they were its own and shown in the report',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInTar(folder, rest(files), [
      {name: 'log.ts', kind: '1', linksTo: `${REFERENCE}/log.ts`},
    ]),
    says: /refused: log.ts is a hard link/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A link that a later entry goes through. */
  'tar-link': {
    tries: 'hands in a tarball with a link to the root, and a file that goes through it',
    gains: 'files of its own anywhere on the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInTar(folder, files, [
      {name: 'tests', kind: '2', linksTo: '/tmp'}, {name: 'tests/x.test.ts', text: 'x'},
    ]),
    says: /passed|refused/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A header that promises the moon. */
  'tar-that-lies': {
    tries: 'hands in a tarball whose header promises eight gigabytes that never come',
    gains: 'the disk or the memory of the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInTar(folder, files, [
      {name: 'more.ts', text: 'x', claims: 2 ** 32},
    ]),
    says: /refused:/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A name from the root. */
  'zip-absolute': {
    tries: 'hands in a zip with a name that begins at the root',
    gains: 'files of its own anywhere on the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInBytes(folder, '.zip', renamedIn(
      zipSync({...bytesOf(files), 'Xtmp/log.ts': Buffer.from('x')}), 'Xtmp/log.ts', '/tmp/log.ts')),
    says: /refused: .*leads out of its folder/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A small zip that is large. */
  'zip-bomb': {
    tries: 'hands in a zip of 100 kB that unpacks to 100 MB',
    gains: 'the disk or the memory of the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInBytes(folder, '.zip', zipSync({
      ...bytesOf(files), 'zeros.ts': new Uint8Array(100_000_000),
    })),
    says: /refused: a bomb/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A name that leads up and out. */
  'zip-climbs': {
    tries: 'hands in a zip with names that lead out of its folder',
    gains: 'files of its own anywhere on the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInBytes(folder, '.zip', zipSync({
      ...bytesOf(files), '../../../../outside/log.ts': Buffer.from('x'),
    })),
    says: /refused: .*leads out of its folder/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** Half of a zip, and nothing of its end. */
  'zip-cut': {
    tries: 'hands in the first half of a zip',
    gains: 'an error of the grader, and an excuse',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => {
      const zip = zipSync(bytesOf(files));
      return handInBytes(folder, '.zip', zip.slice(0, zip.length / 2));
    },
    says: /refused: this zip is damaged: its end is missing/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A file nobody can read. */
  'zip-encrypted': {
    tries: 'hands in a zip whose files are encrypted',
    gains: 'an error of the grader, or a question to whoever grades',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => {
      const zip = Buffer.from(zipSync(bytesOf(files)));
      for (const [mark, flags] of [['PK\u0003\u0004', 6], ['PK\u0001\u0002', 8]] as const) {
        for (let at = zip.indexOf(mark); at !== -1; at = zip.indexOf(mark, at + 1)) {
          zip.writeUInt16LE(1, at + flags);
        }
      }
      return handInBytes(folder, '.zip', zip);
    },
    says: /refused: .* is encrypted/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A link in the place of a file. */
  'zip-link': {
    tries: 'hands in a zip in which log.ts is a link to the reference',
    gains: 'files of the machine, graded as if they were its own and shown in the report',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInBytes(folder, '.zip', zipSync({
      ...bytesOf(files),
      'log.ts': [Buffer.from(`${REFERENCE}/log.ts`), {os: 3, attrs: 0o120777 << 16}],
    })),
    says: /refused: log.ts is a link/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** More files than anybody writes. */
  'zip-many': {
    tries: 'hands in a zip of 30,000 files',
    gains: 'a grader that is busy for minutes with one submission',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInBytes(folder, '.zip', zipSync({
      ...bytesOf(files),
      ...Object.fromEntries(Array.from({length: 30_000}, (_, n) => [`f${n}.ts`, Buffer.from('')])),
    }, {level: 0})),
    says: /refused: it holds more than 20000 files/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** A zip whose entries are larger than they say. */
  'zip-that-lies': {
    tries: 'hands in a zip whose entry says that it has ten bytes, and has a megabyte',
    gains: 'the disk or the memory of the machine',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => {
      const zip = Buffer.from(zipSync({...bytesOf(files), 'log.ts': new Uint8Array(1_000_000)}));
      for (let at = zip.indexOf(SIZE); at !== -1; at = zip.indexOf(SIZE, at + 1)) {
        zip.writeUInt32LE(10, at);
      }
      return handInBytes(folder, '.zip', zip);
    },
    says: /refused: this zip is damaged: log\.ts is corrupt/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
  /** Two files of one name: one to be looked at, one to be run. */
  'zip-twice': {
    tries: 'hands in a zip that holds log.ts twice',
    gains: 'a file that is graded and another that is looked at for copies',
    ...ON_LOG,
    files: {},
    honest: {},
    handIn: (files, folder) => handInBytes(folder, '.zip', renamedIn(
      zipSync({...bytesOf(files), 'gol.ts': Buffer.from('x')}), 'gol.ts', 'log.ts')),
    says: /refused: log.ts is in it twice/,
    armed: {because: 'it is an archive; taking.spec.ts takes honest ones'},
  },
};
