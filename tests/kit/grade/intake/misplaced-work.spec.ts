/** Staff are told about a file that seems to have the work which the graded files lack. */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {compile, root} from '../../../../harness/host/register.js';
import {submissionsIn} from '../../../../harness/instructor/intake/class-folder';
import {take} from '../../../../harness/instructor/intake/submission';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../../harness/system/write-files';

type Files = Readonly<Record<string, string | Uint8Array>>;

const given = readKitFile('skeleton/commit.ts');
const solved = readKitFile('reference/commit.ts');
const solvedZip = zipSync({'commit.ts': Buffer.from(solved)});

async function remarksOnDownload(files: Files, prefix: string): Promise<string> {
  const folder = makeTemporaryFolder('flotilla-misplaced-');
  try {
    writeFilesInto(folder,
      new Map(Object.entries(files).map(([name, text]) => [prefix + name, Buffer.from(text)])));
    return (await take(submissionsIn(folder)[0]!)).unclear.join('\n');
  } finally {
    removeFolder(folder);
  }
}

const remarksOn = (files: Files): Promise<string> =>
  remarksOnDownload({'skeleton/commit.ts': given, ...files}, 'ada/');

describe('misplaced work', () => {
  for (const name of [
    'skeleton/Kim commit.ts', 'skeleton/commit (1).ts', 'skeleton/lab4.ts', 'skeleton/commit.js',
    'skeleton/commit.ts.bak', 'skeleton/commit', 'skeleton/tests/commit.ts', 'commit.ts',
    'done/skeleton/commit.ts', 'answer.txt', 'Commit.pdf',
  ]) {
    it(`is named in ${name}, unless the lab's file is finished`, async () => {
      expect(await remarksOn({[name]: solved}))
        .to.include('commit.ts is unfinished').and.include(`${name}, which was not graded`);
      expect(await remarksOn({[name]: `${solved};`, 'skeleton/commit.ts': solved})).to.equal('');
    });
  }

  it('is named if the lab\'s file is begun, empty or missing', async () => {
    for (const text of [`${given}\nconst begun = 1;`, '']) {
      expect(await remarksOn({'a.ts': solved, 'skeleton/commit.ts': text})).to.include('in a.ts');
    }
    expect(await remarksOn({'a.ts': readKitFile('reference/log.ts')}))
      .to.include('log.ts is missing, and its work may be in a.ts');
  });

  it('is named in tests, a program and an archive', async () => {
    const files = {
      'tests/log.spec.ts': readKitFile('reference/tests/log.test.ts'),
      'skeleton/own-raft/src/main.py': 'print(1)',
      'work.zip': solvedZip,
    };
    for (const [name, text] of Object.entries(files)) {
      expect(await remarksOn({[name]: text})).to.include(`may be in ${name}`);
    }
  });

  it('is named in a zip that a single upload overrules', async () => {
    const uploads = {'71_commit.ts': given, '72_work.zip': solvedZip};
    expect(await remarksOnDownload(uploads, 'ada_1234_56')).to.include('in work.zip/commit.ts');
  });

  it('is named in a folder that lost only by its number of files', async () => {
    const files = {'first/commit.ts': solved, 'first/log.ts': ';', 'second/commit.ts': ';'};
    expect(await remarksOnDownload(files, 'ada/')).to.include('also in second/');
  });

  it('stays named until a later attempt replaces that file', async () => {
    const first = {'00_commit (1).ts': solved, '00_commit (2).ts': `${solved};`};
    const prefix = 'Lab 4_ada_attempt_2026-11-03-12-00-';
    expect(await remarksOnDownload({...first, '30_log.ts': ';'}, prefix)).to.include('commit (1)');
    expect(await remarksOnDownload({...first, '30_commit.ts': solved}, prefix)).to.equal('');
  });

  it('is named in an attempt that was ignored', async () => {
    const uploads = {'00_answer.txt': solved, '30_commit.ts': given};
    expect(await remarksOnDownload(uploads, 'Lab 4_ada_attempt_2026-11-03-12-00-'))
      .to.include('may be in answer.txt');
  });

  it('costs no grade if an ungraded upload cannot be read', async () => {
    const open = sinon.stub(fs, 'openSync').callThrough();
    open.withArgs(sinon.match(/notes\.txt$/), sinon.match.number).throws(new Error('EACCES'));
    try {
      const uploads = {'71_commit.ts': solved, '72_notes.txt': 'Notes.'};
      expect(await remarksOnDownload(uploads, 'ada_1234_56')).to.equal('');
    } finally {
      open.restore();
    }
  });

  it('is not seen in a backup, a compiled file or an imported helper', async () => {
    expect(await remarksOn({
      'old/log.ts': readKitFile('skeleton/log.ts'),
      'dist/commit.js': compile(path.join(root, 'skeleton/commit.ts')),
      'skeleton/commit.ts': `${given}\nimport '#solution/mine';`,
      'skeleton/mine.ts': solved,
      'huge.log': 'a'.repeat(600_000),
    })).to.equal('');
  });

  it('is not seen in the kit\'s own files', async () => {
    const folders = ['skeleton', 'labs', 'harness/raft', 'tests/1-log'];
    const names = ['HANDOUT.md', ...folders.flatMap(listKitFiles)];
    const files = Object.fromEntries(names.map(name => [name, readKitFile(name)]));
    expect(await remarksOn(files)).to.equal('');
  });
});
