/** A run over a class: workers that die, what is known already, stopping, locks, full disks. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import {linesThatStand, writeJournal} from '../../../../harness/gradebook/journal/compact';
import {gradeClass, Stopped} from '../../../../harness/gradebook/grading/grade-class';
import type {ClassOptions} from '../../../../harness/gradebook/grading/grade-class';
import {CannotWrite, journalFile, MERGED} from '../../../../harness/gradebook/journal/journal';
import {readLines} from '../../../../harness/gradebook/journal/journal-lines';
import {sandboxReport} from '../../../../harness/gradebook/grading/sandbox-tier';
import {WorkerPool} from '../../../../harness/gradebook/grading/worker-pool';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import type {Submission} from '../../../../harness/grade/intake/submission';
import type {Grade, SandboxReport} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {findLab} from '../../../../harness/scenario/labs';
import {FolderInUse} from '../../../../harness/system/folder-lock';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {eventually} from '../../waiting';

const WORKER = path.join(__dirname, 'fixtures/worker.js');

describe('a run over a class', function suite() {
  let folder = '';
  let sandbox: SandboxReport;
  before(async () => { sandbox = await sandboxReport({require: false, atMost: 4}); });
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-run-')); });
  afterEach(() => removeFolder(folder));

  function handIn(...names: readonly string[]): void {
    for (const name of names) {
      fs.mkdirSync(path.join(folder, 'class', name), {recursive: true});
      fs.writeFileSync(path.join(folder, 'class', name, 'log.ts'), 'four');
    }
  }

  interface Watched {
    readonly graded: string[];
    readonly known: string[];
  }

  /** @param listed what a roster says of everybody. */
  async function run(
    change: Partial<ClassOptions> = {}, listed: Partial<Submission> = {},
  ): Promise<ClassGrades & Watched> {
    const watched: Watched = {graded: [], known: []};
    const submissions = submissionsIn(path.join(folder, 'class'))
      .map(submission => ({...submission, ...listed}));
    const workers = {jobs: 1, workerFile: WORKER, ...change};
    const standing = await gradeClass(submissions, {
      labs: [findLab('1')], policy: DEFAULT_POLICY, outFolder: path.join(folder, 'out'),
      grader: {pool: new WorkerPool(workers), sandbox}, kitDigest: 'one kit',
      watcher: {
        onGraded: ({submission}) => watched.graded.push(submission),
        onKnown: name => watched.known.push(name),
      }, ...workers,
    });
    watched.graded.sort();
    return {...standing, ...watched};
  }

  const triesOf = (name: string): number =>
    fs.readFileSync(path.join(folder, 'class', name, 'tried'), 'utf8').split('\n').length - 1;
  const gradeOf = (standing: ClassGrades, name: string): Grade | undefined =>
    standing.grades.find(({submission}) => submission === name);
  const workFolders = (): readonly string[] => fs.readdirSync(os.tmpdir())
    .filter(name => name.startsWith(`flotilla-grade-${process.pid}-`));

  it('grades everybody once, whatever the number of jobs', async () => {
    handIn('kim', 'lee', 'max', 'noa', 'ona');
    const one = await run({jobs: 3});
    expect(one.graded).to.deep.equal(['kim', 'lee', 'max', 'noa', 'ona']);
    const other = await run({outFolder: path.join(folder, 'other')});
    expect(other.grades).to.deep.equal(one.grades);
    expect(one.graded.map(triesOf)).to.deep.equal([2, 2, 2, 2, 2]);
    expect(workFolders()).to.deep.equal([]);
  });

  it('tries again in a fresh worker when one dies, and then says so and gives no 0', async () => {
    handIn('ada', 'dies', 'dies-once', 'slips', 'zoe');
    const standing = await run({jobs: 3});
    expect(['ada', 'dies', 'dies-once', 'slips', 'zoe'].map(triesOf))
      .to.deep.equal([1, 2, 2, 2, 1]);
    for (const name of ['ada', 'dies-once', 'zoe']) {
      expect(gradeOf(standing, name)).to.deep.include({slips: [], points: 4});
    }
    expect(gradeOf(standing, 'dies')?.slips).to.deep.equal(
      ['not graded: the process that graded it ended (SIGKILL)']);
    expect(gradeOf(standing, 'slips')?.slips).to.deep.equal(['not graded: Error: a bug']);
    expect(gradeOf(standing, 'dies')).to.deep.include({labs: [], pointsMost: 8});
  });

  it('says so when a worker runs out of memory', async () => {
    handIn('heap');
    process.env['NODE_OPTIONS'] = '--max-old-space-size=64';
    const standing = await run();
    delete process.env['NODE_OPTIONS'];
    expect(gradeOf(standing, 'heap')?.slips[0]).to.match(/process that graded it ended .*heap/s);
    expect(gradeOf(standing, 'heap')?.slips[0], 'native frames').to.not.match(/v8::internal|: 0x/);
  });

  it('gives up on a worker that does not answer', async () => {
    handIn('slow');
    const standing = await run({patienceMs: 300});
    expect(gradeOf(standing, 'slow')?.slips[0]).to.match(/no grade within 0\.005 minutes/);
    expect(workFolders()).to.deep.equal([]);
  });

  it('grades nobody again who has not changed, but those it failed on', async () => {
    handIn('kim', 'lee', 'dies-once', 'slips');
    await run();
    fs.writeFileSync(path.join(folder, 'class/lee/log.ts'), 'seven77');
    const again = await run();
    expect(again.known.sort()).to.deep.equal(['dies-once', 'kim']);
    expect(again.graded).to.deep.equal(['lee', 'slips']);
    expect(gradeOf(again, 'lee')?.points).to.equal(7);
    const kinds: string[] = [];
    readLines(journalFile(path.join(folder, 'out')), ({kind}) => kinds.push(kind));
    expect(kinds.filter(kind => kind === 'found')).to.have.length(6);
  });

  it('grades again when told to, when the kit changed, and only whom it is told to', async () => {
    handIn('kim', 'lee');
    await run();
    expect((await run({force: true, only: new Set(['lee'])})).graded).to.deep.equal(['lee']);
    expect((await run({kitDigest: 'other kit'})).graded).to.deep.equal(['kim', 'lee']);
    expect((await run({kitDigest: 'other kit', labs: [findLab('2')]})).graded)
      .to.deep.equal(['kim', 'lee']);
    expect((await run({kitDigest: 'other kit', labs: [findLab('1')]})).graded).to.deep.equal([]);
  });

  it('keeps the labs that a roster excused from, until a roster says otherwise', async () => {
    handIn('kim');
    const labs = [findLab('1'), findLab('2')];
    const excusedBy = async (listed: Partial<Submission>): Promise<unknown> =>
      gradeOf(await run({labs}, listed), 'kim')?.excused;
    expect(await excusedBy({excused: [2]})).to.deep.equal([2]);
    expect(await excusedBy({})).to.deep.equal([2]);
    expect(await excusedBy({excused: []})).to.equal(undefined);
    expect(await excusedBy({})).to.equal(undefined);
  });

  it('goes on from what a merge left in its folder', async () => {
    handIn('kim');
    await run();
    const outFolder = path.join(folder, 'merged');
    const {runs, handIns} = merge([path.join(folder, 'out')]);
    fs.mkdirSync(outFolder);
    writeJournal(path.join(outFolder, MERGED), linesThatStand(runs, handIns));
    const kim = gradeOf(await run({outFolder, labs: [findLab('2')]}), 'kim');
    expect(kim?.labs.map(({lab, points}) => [lab, points])).to.deep.equal([[1, 4], [2, 4]]);
  });

  it('stops when told, leaves nothing, and goes on to the same end', async () => {
    handIn('kim', 'lee', 'max', 'slow');
    const stopper = new AbortController();
    const running = run({signal: stopper.signal}).catch((error: Error) => error);
    await eventually('slow is tried', () => fs.existsSync(path.join(folder, 'class/slow/tried')));
    stopper.abort();
    expect(await running).to.be.instanceOf(Stopped);
    expect(workFolders()).to.deep.equal([]);
    await eventually('no worker is left', () => spawnSync('pgrep', ['-f', WORKER]).status === 1);
    fs.renameSync(path.join(folder, 'class/slow'), path.join(folder, 'class/sol'));
    const whole = await run();
    expect(whole.known.sort()).to.deep.equal(['kim', 'lee', 'max']);
    const undisturbed = await run({outFolder: path.join(folder, 'other')});
    expect(whole.grades).to.deep.equal(undisturbed.grades);
  });

  it('has its folder for itself, until it is gone', async () => {
    handIn('slow');
    const stopper = new AbortController();
    const first = run({signal: stopper.signal}).catch((error: Error) => error);
    await eventually('it has the lock', () => fs.existsSync(path.join(folder, 'out/lock')));
    expect(await run().catch((error: Error) => error)).to.be.instanceOf(FolderInUse);
    stopper.abort();
    await first;
    handIn('kim');
    removeFolder(path.join(folder, 'class/slow'));
    // Of a process that is gone.
    fs.writeFileSync(path.join(folder, 'out/lock'), '999999999 7\n');
    expect((await run()).graded).to.deep.equal(['kim']);
    expect(fs.existsSync(path.join(folder, 'out/lock'))).to.equal(false);
  });

  it('ends when there is no room to work in, and keeps what it has', async () => {
    handIn('kim', 'zz-full-disk');
    const outcome = await run().catch((error: Error) => error);
    expect(outcome).to.be.instanceOf(CannotWrite);
    expect((outcome as Error).message).to.match(/cannot unpack submissions: ENOSPC/);
    removeFolder(path.join(folder, 'class/zz-full-disk'));
    expect((await run()).known).to.deep.equal(['kim']);
  });

  it('ends on a lasting shortage of processes, and keeps what it has', async () => {
    handIn('kim', 'zz-no-processes');
    expect(await run().catch(String)).to.match(/cannot start a process or thread \(EAGAIN\)/);
    removeFolder(path.join(folder, 'class/zz-no-processes'));
    expect((await run()).known).to.deep.equal(['kim']);
  });

  it('of a shard grades its share, in a journal of its own', async () => {
    handIn('kim', 'lee', 'max', 'noa', 'ona');
    const shards = [1, 2].map(index => ({index, count: 2}));
    const parts = await Promise.all(shards.map(shard => run({shard})));
    expect(parts.flatMap(({graded}) => graded).sort())
      .to.deep.equal(['kim', 'lee', 'max', 'noa', 'ona']);
    expect(parts.map(({absent}) => absent)).to.deep.equal([[], []]);
    expect(fs.readdirSync(path.join(folder, 'out')).sort())
      .to.deep.equal(['journal-1-of-2.jsonl', 'journal-2-of-2.jsonl']);
  });
});
