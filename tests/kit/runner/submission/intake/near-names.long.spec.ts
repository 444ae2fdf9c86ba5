/**
 * Names that are nearly a lab's: every spelling, at every place, in every wrapping.
 *
 * The cases are made from tables, so a new spelling is one line.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {take} from '../../../../../harness/grade/intake/submission';
import type {Taken} from '../../../../../harness/grade/intake/submission';
import {shownName} from '../../../../../harness/runner/submission/intake/choose';
import {nearName} from '../../../../../harness/runner/submission/intake/near-names';
import {LAB_FILES} from '../../../../../harness/runner/submission/intake/taken';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {gzip, tarOf, zipOf} from '../../../grade/intake/archives';

type Spelling = (stem: string) => string;

const SPELLINGS: readonly Spelling[] = [
  // Browsers, for a second download.
  stem => `${stem} (1).ts`, stem => `${stem}(2).ts`, stem => `${stem}-1.ts`,
  stem => `${stem}[1].ts`, stem => `${stem}.ts.1`, stem => `${stem}.ts.txt`,
  stem => `${stem}.ts.download`, stem => `${stem} (1).ts.txt`,
  // Windows, macOS and Linux, for a copy.
  stem => `${stem} - Copy.ts`, stem => `${stem} - Copy (3).ts`, stem => `${stem} copy.ts`,
  stem => `${stem} copy 2.ts`, stem => `${stem} 2.ts`, stem => `${stem} (copy).ts`,
  stem => `${stem} (another copy).ts`, stem => `Copy of ${stem}.ts`, stem => `${stem} - Kopie.ts`,
  stem => `Kopie von ${stem}.ts`, stem => `${stem} - Cópia.ts`, stem => `${stem} - 副本.ts`,
  stem => `${stem}のコピー.ts`, stem => `${stem} — копия.ts`,
  // Services that keep files in step.
  stem => `${stem} (Ada's conflicted copy 2026-11-03).ts`,
  stem => `${stem}.sync-conflict-20261103-120000-ABCDEFG.ts`,
  // Systems without a difference between large and small letters, and slips of the hand.
  stem => `${stem.charAt(0).toUpperCase()}${stem.slice(1)}.ts`, stem => `${stem}.TS`,
  stem => `${stem.toUpperCase()}.TS`, stem => `${stem} .ts`, stem => ` ${stem}.ts`,
  stem => `${stem}. ts`, stem => `${stem}..ts`, stem => `${stem}.ts `,
  // Platforms that replace what no address may hold.
  stem => `${stem}%20(1).ts`, stem => `${stem}+(1).ts`, stem => `${stem}__1_.ts`,
  stem => `${stem}_ts.txt`, stem => `${stem}\u200b.ts`,
  stem => `${stem}_final.ts`, stem => `${stem}-v2.ts`,
];

const PLACES = ['', 'skeleton/', 'Ada Lovelace/raft/'];
const STAYS_AS_IT_IS = ['log-tools.ts', 'my-log.ts', 'catalog.ts', 'log.d.ts', 'log.js', 'log.txt',
  'log.ts.bak', 'log.ts~', '.log.ts.swp', '._log.ts', '#log.ts#', 'log.ts.map', 'logs.ts', 'ts'];

const WRAPPINGS: Readonly<Record<string, (files: Readonly<Record<string, string>>) =>
Buffer | Promise<Buffer>>> = {
  'kim.zip': zipOf,
  'kim.tgz': async files => gzip(await tarOf(Object.entries(files)
    .map(([name, text]) => ({name, text})))),
  'outer.zip': files => zipOf({'readme.txt': 'x', 'a/kim.zip': zipOf(files)}),
  'outer.tar': files => tarOf([{name: 'kim.zip', text: zipOf(files)}]),
  'outermost.zip': async files =>
    zipOf({'outer.tgz': gzip(await tarOf([{name: 'kim.zip', text: zipOf(files)}]))}),
};

describe('a near name', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-near-')); });
  afterEach(() => removeFolder(folder));

  async function handIn(
    files: Readonly<Record<string, string>>, wrapping = 'folder',
  ): Promise<Taken> {
    const place = path.join(folder, wrapping);
    removeFolder(place);
    const pack = WRAPPINGS[wrapping];
    if (pack !== undefined) fs.writeFileSync(place, await pack(files));
    else {
      for (const [name, text] of Object.entries(files)) {
        fs.mkdirSync(path.dirname(path.join(place, name)), {recursive: true});
        fs.writeFileSync(path.join(place, name), text);
      }
    }
    return take({name: 'kim', path: place});
  }

  const textsIn = ({texts}: Taken): unknown =>
    Object.fromEntries([...texts].map(([name, text]) => [name, text.toString()]));

  for (const spelling of SPELLINGS) {
    it(`is taken for the lab's: ${spelling('log')}`, async () => {
      for (const lab of LAB_FILES) {
        const stem = path.posix.basename(lab, '.ts');
        expect(nearName(spelling(stem))?.key, lab).to.equal(stem.replace(/[-.]/g, ''));
      }
      for (const place of PLACES) {
        for (const wrapping of ['folder', 'kim.zip']) {
          if (process.platform === 'win32' && wrapping === 'folder') continue;
          const name = spelling('log');
          const taken = await handIn({
            [`${place}${name}`]: 'mine', [`${place}terms.ts`]: 't',
            [`${place}tests/${spelling('log.test')}`]: 'tests',
          }, wrapping);
          expect(textsIn(taken)).to.deep.equal(
            {'log.ts': 'mine', 'terms.ts': 't', 'tests/log.test.ts': 'tests'});
          expect(taken.renamed).to.include(`${shownName(name)} was taken as log.ts`);
          expect(taken.unclear).to.deep.equal([]);
        }
      }
    });
  }

  for (const wrapping of Object.keys(WRAPPINGS)) {
    it(`is found in ${wrapping}, also where it is the only file`, async () => {
      const taken = await handIn({'log (1).ts': 'mine'}, wrapping);
      expect(textsIn(taken)).to.deep.equal({'log.ts': 'mine'});
      expect(taken.renamed).to.deep.equal(['log (1).ts was taken as log.ts']);
    });
  }

  it('is no name with another word in it, and no backup', async () => {
    const files = Object.fromEntries(STAYS_AS_IT_IS.map(name => [name, name]));
    const taken = await handIn({...files, 'terms.ts': 't'});
    expect([...taken.texts.keys()]).to.deep.equal(
      ['catalog.ts', 'log-tools.ts', 'log.d.ts', 'logs.ts', 'my-log.ts', 'terms.ts']);
    expect(taken.renamed).to.deep.equal([]);
  });

  it('is only named as another version beside the exact one', async () => {
    for (const near of SPELLINGS.map(spelling => spelling('log'))) {
      const taken = await handIn({'log.ts': 'exact', [near]: 'near'}, 'kim.zip');
      expect(taken.texts.get('log.ts')?.toString(), near).to.equal('exact');
      expect(taken.renamed).to.deep.equal([]);
      expect(taken.unclear.join(), near).to.include('different versions of log.ts');
    }
  });

  it('beside another near one counts if it is newer, else if its number is higher', async () => {
    const takenOf = async (...files: readonly (readonly [string, number])[]): Promise<Taken> => {
      const place = path.join(folder, 'kim.tar');
      fs.writeFileSync(place, await tarOf(files.map(([name, day]) =>
        ({name, text: name, mtime: new Date(Date.UTC(2026, 10, day))}))));
      return take({name: 'kim', path: place});
    };
    for (const turned of [false, true]) {
      const both = async (
        first: readonly [string, number], second: readonly [string, number],
      ): Promise<Taken> => takenOf(...turned ? [second, first] : [first, second], ['terms.ts', 1]);
      const newer = await both(['log (1).ts', 3], ['log (2).ts', 2]);
      expect(newer.texts.get('log.ts')?.toString()).to.equal('log (1).ts');
      expect(newer.unclear).to.deep.equal(
        ['there is no log.ts, but log (1).ts and log (2).ts: log (1).ts was taken, as the latest']);
      const higher = await both(['log (1).ts', 2], ['log (2).ts', 2]);
      expect(higher.texts.get('log.ts')?.toString()).to.equal('log (2).ts');
      const equal = await both(['Log.ts', 2], ['LOG.ts', 2]);
      expect([...equal.texts.keys()]).to.deep.equal(['terms.ts']);
      expect(equal.unclear).to.deep.equal(['there is no log.ts, but LOG.ts and Log.ts: nothing ' +
        'says which one counts, so none was taken']);
    }
  });

  it('keeps its own name, too, where another file imports it', async () => {
    const taken = await handIn({'log-2.ts': 'mine', 'terms.ts': 'export * from "./log-2"'});
    expect([...taken.texts.keys()]).to.deep.equal(['log-2.ts', 'log.ts', 'terms.ts']);
  });

  for (const name of ['ada_log.ts', 'log_lovelace.ts', 'Lab 1 log Ada Lovelace.ts', 'my log.ts']) {
    it(`may have other words in it, if it is the only one: ${name}`, async () => {
      for (const around of ['', 'raft/skeleton/']) {
        for (const others of [{}, {[`${around}terms.ts`]: 't'}]) {
          const taken = await handIn({[around + name]: 'mine', ...others}, 'kim.zip');
          expect(taken.texts.get('log.ts')?.toString()).to.equal('mine');
          expect(taken.texts.size).to.equal(1 + Object.keys(others).length);
          expect(taken.renamed).to.deep.equal([`${name} was taken as log.ts`]);
        }
      }
    });
  }

  it('with other words in it is left alone if it is imported, or one of several', async () => {
    const imported = await handIn({
      'log-tools.ts': 'x', 'replication.ts': 'import {first} from "./log-tools";',
    });
    expect([...imported.texts.keys()]).to.deep.equal(['log-tools.ts', 'replication.ts']);
    expect([imported.renamed, imported.unclear]).to.deep.equal([[], []]);
    const several = await handIn({'ada_log.ts': 'x', 'log_ben.ts': 'y', 'terms.ts': 't'});
    expect([...several.texts.keys()]).to.deep.equal(['ada_log.ts', 'log_ben.ts', 'terms.ts']);
    expect(several.unclear)
      .to.deep.equal(['there is no log.ts, but ada_log.ts and log_ben.ts: none was taken']);
  });

  it('may be that of a folder', async () => {
    for (const [tests, paxos] of [['Tests', 'Paxos'], ['tests (1)', 'paxos - Copy']]) {
      const taken = await handIn({
        'log.ts': 'a', [`${tests}/log.test.ts`]: 'b', [`${paxos}/Paxos.ts`]: 'c',
      }, 'kim.zip');
      expect(textsIn(taken))
        .to.deep.equal({'log.ts': 'a', 'paxos/paxos.ts': 'c', 'tests/log.test.ts': 'b'});
    }
  });

  it('is never followed where it is a link', async () => {
    const place = path.join(folder, 'kim');
    fs.mkdirSync(place);
    fs.writeFileSync(path.join(folder, 'secret.ts'), 'the solution');
    fs.writeFileSync(path.join(place, 'terms.ts'), 't');
    fs.linkSync(path.join(folder, 'secret.ts'), path.join(place, 'log.ts.txt'));
    if (process.platform !== 'win32') {
      fs.symlinkSync(path.join(folder, 'secret.ts'), path.join(place, 'Log.TS'));
    }
    expect([...(await take({name: 'kim', path: place})).texts.keys()]).to.deep.equal(['terms.ts']);
  });
});
