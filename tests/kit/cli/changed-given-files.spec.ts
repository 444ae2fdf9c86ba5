/** Which changes of a students' copy are named, and whether the advice restores them. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {describeChangedGivenFiles} from '../../../harness/cli/changed-given-files';
import {runGit} from '../../../harness/handout/copy-git';
import {RECORD_FILE, releaseRecord} from '../../../harness/handout/release-record';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';

const GIVEN = [
  'harness/raft/index.ts', 'tests/1-log/01-append.spec.ts', 'tests/course/mine.spec.ts',
  'labs/1-log/lab.ts', 'tsconfig.json', 'tests/tsconfig.json', 'package.json', '.mocharc.js',
];
const FREE = [
  'skeleton/log.ts', 'README.md', 'labs/1-log/README.md', '.vscode/settings.json', '.gitignore',
  'package-lock.json',
];
const TEXT = '{\n  "name": "flotilla",\n  "flotilla": {"handout": {"guidance": "less"}}\n}\n';

describe('the check of a copy\'s given files', () => {
  let copy = '';
  const write = (file: string, text: string): void => fs.writeFileSync(path.join(copy, file), text);
  const namedFiles = (): readonly string[] => describeChangedGivenFiles(copy).slice(1, -1);

  function release(text: string, editedByInstructor: readonly string[] = []): void {
    const files = new Map([...GIVEN, ...FREE].map(file => [file, Buffer.from(text)]));
    const record = releaseRecord(files, new Set(editedByInstructor));
    writeFilesInto(copy, new Map([...files, [RECORD_FILE, record]]));
  }

  function commit(): void {
    runGit(copy, ['add', '--all', '--force']);
    runGit(copy, ['commit', '--quiet', '--message', 'Work']);
  }

  beforeEach(() => {
    copy = fs.mkdtempSync(path.join(os.tmpdir(), 'given-'));
    release(TEXT);
  });
  afterEach(() => removeFolder(copy));

  for (const file of GIVEN) {
    it(`names ${file} when it is edited or deleted`, () => {
      write(file, `${TEXT}// Mine.\n`);
      expect(namedFiles()).to.deep.equal([`  ${file}`]);
      fs.rmSync(path.join(copy, file));
      expect(namedFiles()).to.deep.equal([`  ${file} (deleted)`]);
    });
  }

  const HARMLESS: Readonly<Record<string, () => void>> = {
    'Windows line ends': () => GIVEN.forEach(file => write(file, TEXT.replaceAll('\n', '\r\n'))),
    'a file of the Finder': () => write('harness/.DS_Store', '\0'),
    'work, notes and settings': () => FREE.forEach(file => write(file, 'Mine.')),
    'trial edits that are turned on': () => write('package.json', TEXT.replace('less', 'full')),
    'a formatter in package.json': () => write('package.json',
      `\uFEFF${JSON.stringify({devDependencies: {prettier: '^3.0.0'}, ...JSON.parse(TEXT)})}`),
    'a newer release': () => release('Newer.\n'),
    'an edit by the instructor': () => {
      release(TEXT, ['tsconfig.json']);
      write('tsconfig.json', '{}');
    },
    'a damaged record': () => write(RECORD_FILE, '<<<<<<<'),
    'a copy without a record': () => fs.rmSync(path.join(copy, RECORD_FILE)),
  };
  for (const [title, change] of Object.entries(HARMLESS)) {
    it(`says nothing about ${title}`, () => {
      change();
      expect(describeChangedGivenFiles(copy)).to.deep.equal([]);
    });
  }

  it('names the field of package.json that has changed', () => {
    write('package.json', TEXT.replace('{', '{"type": "module",'));
    expect(namedFiles()).to.deep.equal(['  package.json (type)']);
  });

  it('sends a student without git to the course\'s zip', () => {
    write('tsconfig.json', '{}');
    const lines = describeChangedGivenFiles(copy, {isInCourse: true});
    expect(lines.at(-1)).to.include('the course\'s zip');
  });

  it('tells a learner of no course and no grader', () => {
    write(GIVEN[0]!, 'mine');
    expect(describeChangedGivenFiles(copy, {isInCourse: false}).join())
      .to.include(GIVEN[0]).and.not.match(/course|grader/);
  });

  it('restores the lock file with package.json, and with no other file', () => {
    runGit(copy, ['init', '--quiet', '--template=']);
    commit();
    for (const file of ['tsconfig.json', 'package-lock.json']) write(file, 'Mine.');
    expect(describeChangedGivenFiles(copy).at(-1)).to.match(/ -- tsconfig\.json$/);
    write('package.json', 'Mine.');

    const [, command = ''] = describeChangedGivenFiles(copy).at(-1)!.split(': git ');
    runGit(copy, command.split(' '));

    expect(fs.readFileSync(path.join(copy, 'package-lock.json'), 'utf8')).to.equal(TEXT);
  });

  it('leaves the lock file out of the command if git does not have it', () => {
    fs.rmSync(path.join(copy, 'package-lock.json'));
    runGit(copy, ['init', '--quiet', '--template=']);
    commit();
    write('package.json', 'Mine.');
    expect(describeChangedGivenFiles(copy).at(-1)).to.match(/ -- package\.json$/);
  });

  it('names the lock file to a student without git too', () => {
    write('package.json', '{}');
    expect(describeChangedGivenFiles(copy).at(-1)).to.include('them and package-lock.json');
  });

  it('gives a git command that restores committed changes, and keeps the student\'s work', () => {
    runGit(copy, ['init', '--quiet', '--template=']);
    commit();
    for (const file of [...GIVEN, 'skeleton/log.ts']) write(file, 'Mine.');
    commit();

    const [, command = ''] = describeChangedGivenFiles(copy).at(-1)!.split(': git ');
    runGit(copy, command.split(' '));

    expect(describeChangedGivenFiles(copy)).to.deep.equal([]);
    expect(fs.readFileSync(path.join(copy, 'skeleton/log.ts'), 'utf8')).to.equal('Mine.');
  });
});
