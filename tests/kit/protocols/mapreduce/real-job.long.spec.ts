/**
 * `flotilla mapreduce` runs the files of lab 10 in processes, which may be killed.
 */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {JobRun} from '../../../../harness/extras/real-cluster/mapreduce/job-run';
import {piecesOf} from '../../../../harness/extras/real-cluster/mapreduce/text-pieces';
import {RealBox} from '../../../../harness/extras/real-cluster/real-box';
import {OneProcess} from '../../cli/one-process';
import {copyOf, edit, flotilla, program} from '../../cli/run-flotilla';
import {eventually} from '../../waiting';

describe('a real job', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-job-'));
  const text = path.join(folder, 'text.txt');
  const other = path.join(folder, 'other.txt');
  fs.writeFileSync(text, 'the whale and the sea\n'.repeat(400));
  fs.writeFileSync(other, 'a ship on the sea\n');
  let one: OneProcess;
  before(() => { one = new OneProcess(); });
  after(() => one.close());
  afterEach(() => sinon.restore());
  after(() => fs.rmSync(folder, {recursive: true}));

  it('has the same result when its worker is killed, and does its tasks again', async () => {
    const told: string[] = [];
    const killed: number[] = [];
    const run = new JobRun({
      // Nobody else could end the job meanwhile.
      job: 'words', workers: 1, subject: 'reference', reduces: 2, pieces: piecesOf(text, 20),
      tell: line => {
        told.push(line);
        const [, pid] = /^W\d is process (\d+)$/.exec(line) ?? [];
        if (pid === undefined || killed.length > 0) return;
        killed.push(Number(pid));
        setImmediate(() => process.kill(Number(pid), 'SIGKILL'));
      },
    });
    expect(await run.run()).to.deep.equal(['and 400', 'sea 400', 'the 800', 'whale 400']);
    expect(told.join('\n'))
      .to.match(/^(W\d) was killed \(SIGKILL\), and starts again\n\1 is process \d+$/m);
  });

  it('waits for processes that take long to start, and blames nobody', async () => {
    const [slow, gate] = [path.join(folder, 'slow.js'), path.join(folder, 'gate')];
    fs.writeFileSync(slow, `while (!require('node:fs').existsSync(${JSON.stringify(gate)})) ` +
      'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);');
    const clock = useFakeIntervals();
    const run = new JobRun({
      job: 'words', workers: 2, subject: 'reference', reduces: 1, pieces: piecesOf(other, 100),
      tell: () => undefined,
    });
    process.env['NODE_OPTIONS'] = `--require=${slow}`;
    const result = run.run();
    // The processes have their environment once they are there.
    await eventually('both workers are there', () => run.progress.pids.length >= 2);
    delete process.env['NODE_OPTIONS'];
    clock.tick(17_000);
    fs.writeFileSync(gate, '');
    expect(await result).to.deep.equal(['a 1', 'on 1', 'sea 1', 'ship 1', 'the 1']);
  });

  it('says that the coordinator gives no task, once all workers have started', async () => {
    const mine = copyOf('reference');
    edit(mine.path, 'mapreduce/coordinator.ts', '  for (const worker of Object.keys(workers)) {',
      '  if (waiting.length > 0) return;\n  for (const worker of Object.keys(workers)) {');
    const clock = useFakeIntervals();
    const run = new JobRun({
      job: 'words', workers: 2, subject: mine.path, reduces: 1, pieces: piecesOf(text, 20),
      tell: () => setImmediate(() => clock.tick(15_000)),
    });
    const endOfBox = sinon.spy(RealBox.prototype, 'end');
    const error: unknown = await run.run().catch((thrown: unknown) => thrown);
    mine.clean();
    expect(endOfBox.called, 'the coordinator\'s timer is stopped').to.equal(true);
    expect(String(error)).to.match(/^JobFailed: no worker has a task, and the job is not finished/);
  });

  it('says that a task is given again and again, though it is done', () => {
    const mine = copyOf('reference');
    edit(mine.path, 'mapreduce/coordinator.ts', 'if (results.includes(null)) return;',
      'if (results.some(one => !one?.length)) {\n' +
      '    if (!results.includes(null)) memory.waiting = upTo(memory.reduces);\n    return;\n  }');
    edit(mine.path, 'mapreduce/coordinator.ts', '[number] !== null;', '[number]?.length! > 0;');
    // One word leaves one of the two reduce tasks without a result.
    const word = path.join(folder, 'word.txt');
    fs.writeFileSync(word, 'whale\n');
    const {code, err} = flotilla(['mapreduce', '--subject', mine.path, '--workers', '2', word]);
    mine.clean();
    expect(err).to.match(/^flotilla: W\d is given reduce \d again and again: the coordinator has/m);
    expect(code).to.equal(1);
  });

  it('does what a person types: a worker is killed, or pauses', async () => {
    const told: string[] = [];
    const answers: string[] = [];
    const started: string[] = [];
    // The other worker takes over the paused one's task after this timeout.
    const mine = copyOf('reference');
    edit(mine.path, 'mapreduce/coordinator.ts', 'TIMEOUT_MS = 10_000', 'TIMEOUT_MS = 1_000');
    const run: JobRun = new JobRun({
      job: 'words', workers: 2, subject: mine.path, reduces: 2, pieces: piecesOf(text, 20),
      tell: line => {
        told.push(line);
        const [, worker] = /^(W\d) is process/.exec(line) ?? [];
        if (worker === undefined || started.includes(worker)) return;
        started.push(worker);
        // Else the first one may do everything before the second one has started.
        if (started.length === 1) answers.push(run.carryOut(`pause ${worker}`));
        else answers.push(run.carryOut(`kill ${worker.toLowerCase()}`), run.carryOut('kill W3'));
      },
    });
    expect(await run.run()).to.deep.equal(['and 400', 'sea 400', 'the 800', 'whale 400']);
    mine.clean();
    const [first = '', second = ''] = started;
    expect(answers).to.deep.equal([
      `${first} pauses for 15 s`, 'done', 'type kill W1 or pause W1, with the name of a worker',
    ]);
    expect(told).to.include(`${second} was killed (SIGKILL), and starts again`);
  });

  it('prints its result, or writes it into a file', () => {
    const words = ['mapreduce', '--workers', '2', '--job', 'index', text, other];
    const {code, out, err} = flotilla(words);
    expect(code, err).to.equal(0);
    expect(out.split('\n').slice(0, 4)).to.deep.equal([
      `a ${other}`, `and ${text}`, `on ${other}`, `sea ${text}, ${other}`,
    ]);
    const file = path.join(folder, 'result');
    expect(flotilla([...words, '--out', file]).out).to.equal('');
    expect(fs.readFileSync(file, 'utf8')).to.equal(out);
  });

  it('says what is not written yet, and exits with 1', () => {
    const {code, err} = flotilla(['mapreduce', '--subject', 'skeleton', text]);
    expect(code).to.equal(1);
    expect(err).to.match(/^flotilla: skeleton\/mapreduce\/\S+: startJob\(\) is not written yet\n$/);
  });

  it('begins nothing if a file or an option is wrong: one line, and exit 2', async () => {
    for (const [words, says] of [
      [[path.join(folder, 'none')], /^flotilla: there is no file /],
      [[text, folder], / is a folder: name the files in it/],
      [['--workers', '0', text], /--workers takes a whole number from 1 to 64/],
      [['--job', 'x', text], /--job takes words or index/],
      [['--out', text, text], / is one of the files to read$/m],
      [['--out', folder, text], / is a folder: name a file$/m],
    ] as const) {
      const {code, err} = await one.flotilla(['mapreduce', ...words]);
      expect(err).to.match(says).and.to.match(/^[^\n]+\n$/);
      expect(code).to.equal(2);
    }
  });

  it('ends all its processes at a Ctrl-C', async () => {
    const mine = copyOf('reference');
    edit(mine.path, 'mapreduce/coordinator.ts', '  const lost = workers[worker];',
      '  const lost = workers[worker];\n  console.log(\'has started\');\n  if (nothing) return;');
    edit(mine.path, 'mapreduce/coordinator.ts', 'export const TASK_TIMEOUT_MS',
      'const nothing = true as boolean;\nexport const TASK_TIMEOUT_MS');
    const words = ['mapreduce', '--subject', mine.path, '--workers', '2', text];
    const child = spawn(process.execPath, [program, ...words], {
      detached: true, stdio: ['ignore', 'ignore', 'pipe'],
    });
    const ended = new Promise(resolve => { child.once('exit', resolve); });
    await new Promise<void>(resolve => {
      child.stderr.on('data', data => { if (String(data).includes('has started')) resolve(); });
    });
    process.kill(child.pid!, 'SIGINT');
    expect(await ended).to.equal(130);
    await eventually('all processes have ended', () => !isThere(-child.pid!));
    mine.clean();
  });
});

/** A job counts its idle seconds with an interval. Its boxes and processes keep real time. */
function useFakeIntervals(): sinon.SinonFakeTimers {
  return sinon.useFakeTimers({toFake: ['setInterval', 'clearInterval']});
}

/** A process, or any of a group. */
function isThere(id: number): boolean {
  try {
    process.kill(id, 0);
    return true;
  } catch {
    return false;
  }
}
