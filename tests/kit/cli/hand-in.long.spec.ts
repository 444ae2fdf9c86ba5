/**
 * `flotilla hand-in` never writes over a student's work, and records what it has run.
 *
 * Read next: ../gradebook/commands/course/first-term.long.spec.ts, which grades its zip.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {ProgressStore} from '../../../harness/runner/progress-store';
import {findSubject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {copyOf, edit, flotilla} from './run-flotilla';

describe('flotilla hand-in', () => {
  it('refuses in one line to write over a file that is no zip', () => {
    const skeleton = copyOf('skeleton');
    const file = path.join(skeleton.path, 'log.ts');
    const {code, err} = flotilla(['hand-in', '--out', file]);
    skeleton.clean();
    expect([code, err]).to.deep.equal(
      [2, `flotilla: --out takes a name with .zip, not "${file}"\n`]);
  });

  it('also prints the checksum that git will give to files with Windows line ends', () => {
    const skeleton = copyOf('skeleton');
    const listChecksums = (lineEnd: string): readonly string[] => {
      fs.writeFileSync(path.join(skeleton.path, 'helpers.ts'), `export const FIRST = 1;${lineEnd}`);
      const {out} = flotilla(['hand-in', '1', '--subject', skeleton.path, '--out', skeleton.path]);
      return out.match(/\b[0-9a-f]{12}\b/g) ?? [];
    };
    const ofUnix = listChecksums('\n');
    const ofWindows = listChecksums('\r\n');
    skeleton.clean();
    expect(ofUnix).to.have.length(1);
    expect(ofWindows.slice(1)).to.deep.equal(ofUnix);
    expect(ofWindows[0]).not.to.equal(ofUnix[0]);
  });

  it('removes the copy that a stopped run has left, and keeps that of a running one', () => {
    const endedPid = spawnSync(process.execPath, ['--version']).pid;
    const copies = [endedPid, process.pid]
      .map(pid => fs.mkdtempSync(path.join(buildFolder, `hand-in-${pid}-`)));
    const skeleton = copyOf('skeleton');
    const {code, err} = flotilla(['hand-in', '1', '--out', skeleton.path]);
    const remaining = copies.filter(copy => fs.existsSync(copy));
    for (const copy of remaining) fs.rmdirSync(copy);
    skeleton.clean();
    expect(code, err).to.equal(0);
    expect(remaining).to.deep.equal([copies[1]]);
  });
});

describe('the progress after hand-in', () => {
  let mine: ReturnType<typeof copyOf>;
  const run = (...words: readonly string[]): string =>
    flotilla([...words, '--subject', mine.path, '--plain']).out;
  const openStore = (): ProgressStore => new ProgressStore(findSubject(mine.path)).load();

  beforeEach(() => {
    mine = copyOf('skeleton');
    const solved = ['log', 'network', 'framing', 'terms', 'replication', 'tests/log.test'];
    for (const name of solved.map(stem => `${stem}.ts`)) {
      fs.copyFileSync(path.join(root, 'reference', name), path.join(mine.path, name));
    }
  });
  afterEach(() => {
    removeFolder(openStore().folder);
    mine.clean();
  });

  it('has finished labs as done, with their direct tests, and leads on', () => {
    run('hand-in', '3', '4', '--out', mine.path);
    expect(run('status')).to.match(/done +Lab 3 . replication +15 of 15 points.*Next: Lab 4/s);
    expect([...openStore().records.keys()].map(({id}) => id)).to.deep.equal(['3']);
  });

  it('leads past a first step that has only direct tests', () => {
    const unwritten = 'replication.ts';
    fs.copyFileSync(path.join(root, 'skeleton', unwritten), path.join(mine.path, unwritten));
    run('hand-in', '3', '4', '--out', mine.path);
    expect(run('status')).to.match(/Next: Lab 3 . replication, step 3/);
    expect([...openStore().records.keys()].map(({id}) => id)).to.deep.equal(['3']);
  });

  it('has no record of a lab that is not begun', () => {
    fs.cpSync(path.join(root, 'skeleton'), mine.path, {recursive: true});
    run('hand-in', '--out', mine.path);
    expect([...openStore().records.keys()].map(({id}) => id)).to.deep.equal([]);
  });

  it('leads to a step that fails', () => {
    edit(mine.path, 'terms.ts', 'state.votedFor = null;', '');
    run('hand-in', '3', '--out', mine.path);
    expect(run('status')).to.match(/Next: Lab 3 . replication, step 2.*explains what fails/s);
  });

  it('keeps a type error in a student\'s own tests', () => {
    fs.appendFileSync(path.join(mine.path, 'tests/log.test.ts'), 'export const one: 1 = 2;');
    run('test', 'log', '--step', '2');
    run('hand-in', '1', '--out', mine.path);
    expect(run('status')).to.match(/8 of 8 points.*Fix the type errors/s);
  });
});
