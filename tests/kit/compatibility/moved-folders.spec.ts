/** Courses, students' copies and electives of 62d3b6ca survive the move of the kit's folders. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {finishUpdate} from '../../../harness/cli/finish-update.js';
import {cacheFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {choiceBehind} from '../../../harness/handout/carried-choice';
import {beginAt, writeCopy} from '../../../harness/handout/write-copy';
import type {Part} from '../../../harness/parts/declaration';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {runUserGit} from '../../../harness/system/user-git';
import {filesOfRelease} from '../handout/tiny-release';

const FORMER_DECLARATION = 'harness/hunt/part.ts';
const DECLARATION = 'harness/tutor/part.ts';

function writeFile(folder: string, name: string, content: string | Uint8Array): void {
  const file = path.join(folder, name);
  fs.mkdirSync(path.dirname(file), {recursive: true});
  fs.writeFileSync(file, content);
}

function release(copy: string, number: number, declaration: string): void {
  const files = filesOfRelease(number);
  files.set(declaration, fs.readFileSync(path.join(root, DECLARATION)));
  const building = beginAt(copy);
  writeCopy({number, isNew: true, changes: [], files}, building);
  building.finish();
}

function unzipInto(folder: string, zip: string): void {
  for (const [name, content] of Object.entries(unzipSync(fs.readFileSync(zip)))) {
    writeFile(folder, name, content);
  }
}

/** Copies just enough of the kit to find its parts. */
function copyDeclarations(kit: string): void {
  const places = [
    'package.json', 'tsconfig.json', 'harness/host', 'harness/parts', 'harness/system',
    'harness/extras/real-cluster', DECLARATION,
  ];
  for (const place of places) {
    fs.cpSync(path.join(root, place), path.join(kit, place), {recursive: true});
  }
  fs.mkdirSync(path.join(kit, 'labs'));
  const packages = fs.realpathSync(path.join(root, 'node_modules'));
  fs.symlinkSync(packages, path.join(kit, 'node_modules'), 'junction');
}

function findPartsNamed(kit: string, name: string): readonly Part[] {
  const script = 'JSON.stringify(require("./harness/parts/all-parts").allParts())';
  const words = ['-r', './harness/host/register.js', '-p', script];
  const output = execFileSync(process.execPath, words, {
    cwd: kit, encoding: 'utf8', env: {...process.env, FLOTILLA_CACHE: cacheFolder},
  });
  const parts = JSON.parse(output) as readonly Part[];
  return parts.filter(part => part.name === name);
}

describe('after the move of folders', () => {
  let folder: string;
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-moved-'));
  });
  afterEach(() => removeFolder(folder));

  it('a course keeps the hunts of its last release', () => {
    const files = filesOfRelease(3);
    expect(choiceBehind({files, labs: [1, 2, 3]}).withHunts).to.deep.equal([]);
    files.set('harness/hunt/packed/3-replication.txt', Buffer.alloc(0));
    expect(choiceBehind({files, labs: [1, 2, 3]}).withHunts).to.have.lengthOf(1);
  });

  it('an update by git or by zip removes the former declaration', () => {
    const copy = path.join(folder, 'copy');
    const cloned = path.join(folder, 'cloned');
    const unzipped = path.join(folder, 'unzipped/copy');
    release(copy, 1, FORMER_DECLARATION);
    runUserGit(folder, ['clone', copy, cloned]);
    unzipInto(path.dirname(unzipped), `${copy}.zip`);

    release(copy, 2, DECLARATION);
    runUserGit(cloned, ['pull', '--ff-only']);
    unzipInto(path.dirname(unzipped), `${copy}.zip`);
    expect(fs.readdirSync(path.join(unzipped, 'harness'))).to.include('hunt');
    finishUpdate(unzipped);

    for (const student of [cloned, unzipped]) {
      const folders = fs.readdirSync(path.join(student, 'harness'));
      expect(folders, student).to.include('tutor').and.not.include('hunt');
    }
  });

  it('an elective called storage does not own the runtime\'s folder of that name', () => {
    copyDeclarations(folder);
    const lab = {number: 13, name: 'storage', elective: 'storage'};
    writeFile(folder, 'labs/13-storage/lab.ts', `export const lab = ${JSON.stringify(lab)};`);
    writeFile(folder, 'harness/guests/storage/contract.ts', '');
    const [elective] = findPartsNamed(folder, 'storage');
    expect(elective?.layers).to.deep.equal([['harness/guests/storage']]);
  });
});
