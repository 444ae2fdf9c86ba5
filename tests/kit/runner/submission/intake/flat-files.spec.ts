/**
 * Files of electives that are handed in without their folder.
 *
 * Read next: ../../../../../harness/runner/submission/intake/flat-files.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {submissionsIn} from '../../../../../harness/grade/intake/class-folder';
import {take} from '../../../../../harness/grade/intake/submission';
import type {Taken} from '../../../../../harness/grade/intake/submission';
import {takeUploads} from '../../../../../harness/grade/intake/uploads';
import {allLabs} from '../../../../../harness/scenario/labs';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {ownLabs} from '../../../shipped-labs';

type Files = Readonly<Record<string, string>>;

describe('files of an elective without their folder', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-flat-')); });
  afterEach(() => removeFolder(folder));

  function write(files: Files): void {
    for (const [name, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(folder, name)), {recursive: true});
      fs.writeFileSync(path.join(folder, name), text);
    }
  }

  function handIn(files: Files): Promise<Taken> {
    write(files);
    return take({name: 'kim', path: folder});
  }

  const textsIn = ({texts}: Taken): Files =>
    Object.fromEntries([...texts].map(([name, text]) => [name, text.toString()]));

  for (const mark of ['-1', ' (2)', ' (1)-3', '-0f8fad5b-d9cb-469f-a165-70867728950e']) {
    it(`lose the mark "${mark}" in any language`, async () => {
      const names = ['Raft.java', 'flotilla.go', 'go.mod', 'my_log.py', 'raft.py'];
      const taken = await handIn(
        Object.fromEntries(names.map(name => [name.replace('.', `${mark}.`), name])));
      expect([...taken.texts.keys()]).to.have.members(names.map(name => `own-raft/${name}`));
      expect(taken.renamed).to.include(`raft${mark}.py was taken as raft.py`);
    });
  }

  it('leave helpers where they are, although lab 13 has files of those names', async () => {
    const files = {
      'commit.ts': 'import \'#solution/quorum\';', 'quorum.ts': '// core',
      'own-raft/raft.ts': 'import \'#solution/own-raft/configuration\';',
      'own-raft/configuration.ts': '// own',
    };
    expect(textsIn(await handIn(files))).to.deep.equal(files);
  });

  it('count only in their latest copy, if they are a program\'s main file', async () => {
    expect(textsIn(await handIn({'raft-2.go': 'old', 'raft-10.go': 'new'})))
      .to.deep.equal({'own-raft/raft.go': 'new'});
  });

  it('keep the numbers that a program needs', async () => {
    const {texts} = await handIn(
      {'raft-1.c': '#include "sha-256.h"', 'sha-256.h': '', 'part-1.c': '', 'part-2.c': ''});
    expect([...texts.keys()].map(name => path.basename(name)))
      .to.deep.equal(['part-1.c', 'part-2.c', 'raft.c', 'sha-256.h']);
  });

  it('correct a helper of the program of an earlier attempt', async () => {
    write({upload: 'new'});
    const uploads = [{name: 'store (1).py', path: path.join(folder, 'upload')}];
    const earlier = new Map([['own-raft/raft.py', Buffer.from('import store')]]);
    expect(textsIn(await takeUploads(uploads, earlier)))
      .to.deep.equal({'own-raft/store.py': 'new'});
  });

  for (const {name, files} of allLabs().filter(({elective}) => elective !== undefined)) {
    if (files.some(({file}) => sharesNameWithOwnLab(file))) continue;
    const wanted = Object.fromEntries(files.map(({file}) => [file, `// ${file}`]));
    const named = (nameOf: (stem: string, place: number) => string): Files => Object.fromEntries(
      files.map(({file}, place) => [nameOf(path.basename(file, '.ts'), place), `// ${file}`]));

    for (const form of ['NAME.ts', 'my lab/NAME.ts', 'NAME (1).ts', 'ada_NAME.ts']) {
      it(`are taken for ${name}, as ${form}`, async () => {
        const taken = await handIn(named(stem => form.replace('NAME', stem)));
        expect(textsIn(taken)).to.deep.equal(wanted);
      });
    }

    it(`are taken for ${name}, beside a core lab`, async () => {
      const taken = await handIn({...named(stem => `${stem}.ts`), 'log.ts': 'log'});
      expect(textsIn(taken)).to.deep.equal({...wanted, 'log.ts': 'log'});
    });

    it(`are taken for ${name}, from a download of Canvas`, async () => {
      write(named((stem, place) => `kimlee_4711_90${place}_${stem}${place === 0 ? '-1' : ''}.ts`));
      const [submission] = submissionsIn(folder);
      expect(textsIn(await take(submission!))).to.deep.equal(wanted);
    });
  }

  it('bring their helpers along', async () => {
    const [lock, waits] = ['import \'#solution/shards/waits\';', 'import "#solution/shards/time";'];
    expect(textsIn(await handIn({'lock.ts': lock, 'waits.ts': waits, 'time.ts': 't'})))
      .to.deep.equal({'shards/lock.ts': lock, 'shards/waits.ts': waits, 'shards/time.ts': 't'});
  });

  it('leave a core lab its helper of the same name', async () => {
    const files = {
      'compaction.ts': 'import \'#solution/tools\';', 'tools.ts': 'import \'#solution/snapshots\';',
      'snapshots.ts': 'mine',
    };
    expect(textsIn(await handIn(files))).to.deep.equal(files);
  });

  it('do not replace a file in the folder, and a person is told', async () => {
    const taken = await handIn({'shards/lock.ts': 'inside', 'lock.ts': 'beside'});
    expect(textsIn(taken)['shards/lock.ts']).to.equal('inside');
    expect(taken.unclear)
      .to.deep.equal(['there are both lock.ts and shards/lock.ts: shards/lock.ts was taken']);
  });

  it('do not decide which folder is the skeleton', async () => {
    expect(textsIn(await handIn({'worker.ts': 'a tool', 'raft/log.ts': 'log'})))
      .to.deep.equal({'log.ts': 'log'});
  });
});

/** An instructor's lab may reuse the name of a file. Such files need their folder. */
function sharesNameWithOwnLab(file: string): boolean {
  const labs = allLabs()
    .filter(lab => lab.files.some(other => path.basename(other.file) === path.basename(file)));
  return labs.length > 1 && labs.some(lab => ownLabs().includes(lab));
}
