/** Staff are told about a file that seems to have the work which the graded files lack. */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {compile, root} from '../../../../harness/host/register.js';
import {earlierRounds} from '../../../../harness/gradebook/grading/earlier-attempts';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import {take} from '../../../../harness/grade/intake/submission';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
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

describe('another version of a finished file', () => {
  const draft = `${solved};`;
  const zipOf = (files: Readonly<Record<string, string>>): Uint8Array => zipSync(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  const onCanvas = (files: Files): Promise<string> => remarksOnDownload(files, 'ada_1234_56');

  it('is named in a zip beside it, on Moodle, on Canvas and in a plain folder', async () => {
    for (const prefix of ['Ada Roe_501_assignsubmission_file/', 'ada_1234_5671_', 'ada/']) {
      expect(await remarksOnDownload({'commit.ts': draft, 'work.zip': solvedZip}, prefix), prefix)
        .to.equal('the upload has different versions of commit.ts, and work.zip/commit.ts was ' +
          'not graded');
    }
  });

  it('is named if it is a loose test or helper', async () => {
    const tests = readKitFile('reference/tests/log.test.ts');
    const zip = zipOf({
      'commit.ts': `${solved}import '#solution/mine';`, 'mine.ts': 'f();',
      'tests/log.test.ts': tests,
    });
    expect(await onCanvas({'71_log.test.ts': `${tests};`, '72_work.zip': zip}))
      .to.include('versions of log.test.ts');
    expect(await onCanvas({'71_mine.ts': 'g();', '72_work.zip': zip}))
      .to.include('versions of mine.ts');
  });

  it('is not the skeleton, the same code, a test of the kit or an earlier hand-in', async () => {
    for (const text of [given, '', `// Final.\r\n${solved.replaceAll('\n', '\r\n')}`]) {
      expect(await onCanvas({'71_commit.ts': solved, '72_work.zip': zipOf({'commit.ts': text})}))
        .to.equal('');
    }
    expect(await remarksOn({
      'skeleton/commit.ts': draft, 'hand-in.zip': solvedZip, 'tests/4-commit/direct/commit.ts': ';',
      'HANDOUT.md': '',
    })).to.equal('');
    expect(await remarksOn({'skeleton/commit.ts': draft, 'skeleton/backup.zip': solvedZip}))
      .to.equal('');
  });

  it('is named in a zip beside a skeleton/ that is no part of a working copy', async () => {
    const files = {'skeleton/commit.ts': draft, 'hand-in.zip': solvedZip};
    for (const prefix of ['Ada Roe_501_assignsubmission_file/', 'ada/']) {
      expect(await remarksOnDownload(files, prefix), prefix).to.include('hand-in.zip/commit.ts');
    }
  });

  it('is named within one attempt, until a later one replaces the file', async () => {
    const prefix = 'Lab 4_ada_attempt_2026-11-03-12-00-';
    const both = {'00_commit.ts': draft, '00_work.zip': solvedZip};
    expect(await remarksOnDownload({...both, '30_log.ts': ';'}, prefix)).to.include('work.zip');
    expect(await remarksOnDownload({...both, '30_commit.ts': solved}, prefix)).to.equal('');
  });
});

describe('work that a later attempt in Moodle has replaced', () => {
  it('is graded too, if that attempt is the untouched skeleton', async () => {
    const folder = makeTemporaryFolder('flotilla-misplaced-');
    const listEarlier = async (...texts: readonly string[]): Promise<readonly string[]> => {
      writeFilesInto(folder,
        new Map(texts.map((text, n) => [`${n}/commit.ts`, Buffer.from(text)])));
      const attempts = texts.map((_, n) => path.join(folder, String(n)))
        .map(place => ({path: place, uploads: [{path: place, name: ''}], attemptAt: ''}));
      const ada = {name: 'ada', platformName: {platform: 'moodle'} as const, attempts};
      const rules = {labs: [findLab('4')], policy: DEFAULT_POLICY};
      const rounds = await earlierRounds([{...ada, ...attempts.at(-1)!}], rules);
      return rounds.map(({submissions}) => path.basename(submissions[0]!.path));
    };
    try {
      expect(await listEarlier(solved, given, given)).to.deep.equal(['0']);
      expect(await listEarlier(solved, given, `${solved};`)).to.deep.equal([]);
    } finally {
      removeFolder(folder);
    }
  });
});

describe('misplaced work', () => {
  for (const name of [
    'skeleton/Kim commit.ts', 'skeleton/commit (1).ts', 'skeleton/lab4.ts', 'skeleton/commit.js',
    'skeleton/commit.ts.bak', 'skeleton/commit', 'skeleton/tests/commit.ts', 'commit.ts',
    'done/skeleton/commit.ts', 'answer.txt', 'Commit.pdf',
  ]) {
    it(`is named in ${name}, or as a version of a finished file`, async () => {
      expect(await remarksOn({[name]: solved}))
        .to.include('commit.ts is unfinished').and.include(`${name}, which was not graded`);
      expect(await remarksOn({[name]: `${solved};`, 'skeleton/commit.ts': solved}))
        .to.match(/commit.*\.ts$/.test(name) ? /^the upload has different versions.*$/ : /^$/);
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
