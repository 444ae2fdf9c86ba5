/** Editors and systems leave things beside a student's sources. None of them counts as one. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {fileSystem} from '../../../../harness/host/surroundings';
import {take} from '../../../../harness/grade/intake/submission';
import {languageLine} from '../../../../harness/scenario/programs/home-language';
import {digestOf} from '../../../../harness/runner/replay/subject-digest';
import {allLabs, findLab, warmUp} from '../../../../harness/scenario/labs';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {SourceFiles} from '../../../../harness/system/source-files';
import {copyOf, flotilla} from '../../cli/run-flotilla';

type MakeStray = (file: string) => unknown;

const PLAIN_STRAYS: Record<string, MakeStray> = {
  '._log.ts': file => fs.writeFileSync(file, Uint8Array.of(0, 5, 22, 7)),
  '._raft.py': file => fs.writeFileSync(file, Uint8Array.of(0, 5, 22, 7)),
  '.#own.spec.ts': file => fs.writeFileSync(file, 'ada@laptop.4711'),
  'folder.ts': file => fs.mkdirSync(file),
};
const UNIX_STRAYS: Record<string, MakeStray> = {
  '.#vote.ts': file => fs.symlinkSync('ada@laptop.4711:1', file),
  'nowhere.ts': file => fs.symlinkSync('gone.ts', file),
  'nowhere.go': file => fs.symlinkSync('gone.go', file),
  'loop.ts': file => fs.symlinkSync('loop.ts', file),
  'here': file => fs.symlinkSync('.', file),
  'pipe.ts': file => execFileSync('mkfifo', [file]),
};
const STRAYS = {...PLAIN_STRAYS, ...process.platform === 'win32' ? {} : UNIX_STRAYS};

async function sourcesAsSeen(folder: string): Promise<unknown> {
  const subject = {name: 'skeleton', folder};
  return {
    listed: fileSystem.listDeep(folder),
    tested: [warmUp, ...allLabs()].map(lab => digestOf(subject, lab.number)),
    watched: new SourceFiles(folder).state(),
    language: languageLine(subject, findLab('12')),
    handedIn: packHandIn(subject).checksum,
    graded: (await take({name: 'ada', path: folder})).digest,
  };
}

describe('stray files in a skeleton', () => {
  let copy: ReturnType<typeof copyOf>;
  let clean: unknown;
  before(async () => {
    copy = copyOf('skeleton');
    clean = await sourcesAsSeen(copy.path);
    for (const folder of ['', 'tests', 'warm-up', 'own-raft']) {
      for (const [name, make] of Object.entries(STRAYS)) make(path.join(copy.path, folder, name));
    }
  });
  after(() => copy.clean());

  it('change nothing that is tested, watched, handed in or graded', async () => {
    expect(await sourcesAsSeen(copy.path)).to.deep.equal(clean);
  });

  it('leave a failing test its report', () => {
    // A new text is compiled together with the files beside it.
    fs.appendFileSync(path.join(copy.path, 'warm-up/vote.ts'), `// ${copy.path}\n`);
    const {code, out} = flotilla(['test', 'warm-up', '--step', '1', '--subject', copy.path]);
    expect(out).to.include('both leaders').and.not.include('type error');
    expect(code).to.equal(1);
  });
});
