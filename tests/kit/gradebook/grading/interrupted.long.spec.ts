/** The command itself, killed in the middle: it goes on, and comes to the same results. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {eventually} from '../../waiting';
import {shortGrading} from './short-grading';

const PROGRAM = path.join(root, 'harness/cli/flotilla.js');
const CLASS = ['ada', 'ben'];
const LOG = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');
const SHORT = {...process.env, ...shortGrading('append')};

describe('a run that is interrupted', function suite() {
  let folder = '';
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-interrupted-'));
    for (const name of CLASS) {
      fs.mkdirSync(path.join(folder, 'class', name), {recursive: true});
      fs.writeFileSync(path.join(folder, 'class', name, 'log.ts'), `${LOG}// ${name}\n`);
    }
  });
  afterEach(() => removeFolder(folder));

  const words = (out: string, jobs = 1): readonly string[] => [
    PROGRAM, 'grade', path.join(folder, 'class'), '--lab', '1', '--jobs', String(jobs), '--out',
    path.join(folder, out), '--plain',
  ];

  function whole(out: string): {readonly code: number | null; readonly said: string} {
    const {status, stdout} =
      spawnSync(process.execPath, words(out), {encoding: 'utf8', env: SHORT});
    return {code: status, said: stdout};
  }

  /** Sends the signal when ada is graded, and ben's code is held in its sandbox. */
  async function interrupted(signal: NodeJS.Signals, jobs: number): Promise<{
    readonly code: number | null; readonly said: string; readonly workers: readonly number[];
  }> {
    const held = path.join(folder, 'held');
    const run = spawn(process.execPath, words('out', jobs), {
      stdio: ['ignore', 'pipe', 'ignore'], env: {...SHORT, HELD_SUBMISSION: 'ben', HELD_FILE: held},
    });
    const closed = new Promise<number | null>(resolve => run.on('close', resolve));
    let said = '';
    run.stdout.setEncoding('utf8').on('data', (text: string) => { said += text; });
    await eventually('ada is graded, and ben is held', () => {
      expect(run.exitCode ?? run.signalCode, said).to.equal(null);
      return said.includes('1 of 2  ada') && fs.existsSync(held);
    });
    const workers = descendantsOf(run.pid ?? 0);
    run.kill(signal);
    const code = await closed;
    return {code, said, workers};
  }

  /** Every report, without what the wall clock says in it. */
  function reportsIn(out: string): Readonly<Record<string, unknown>> {
    const place = path.join(folder, out);
    const files = fs.readdirSync(place).filter(name => name.endsWith('.json')).sort();
    return Object.fromEntries(files.map(name => {
      const {times: _clock, ...grade} = JSON.parse(
        fs.readFileSync(path.join(place, name), 'utf8')) as Record<string, unknown>;
      return [name, grade];
    }));
  }

  async function expectGone(workers: readonly number[]): Promise<void> {
    expect(workers.length).to.be.greaterThan(1);
    await eventually('no worker is left', () => !workers.some(isAlive));
  }

  it('by kill -9 leaves no process, and comes to the same results when started again', async () => {
    const {workers} = await interrupted('SIGKILL', 2);
    await expectGone(workers);
    fs.appendFileSync(path.join(folder, 'out/journal.jsonl'), '{"kind":"grade","torn');
    expect(whole('out').code).to.equal(0);
    expect(whole('undisturbed').code).to.equal(0);
    expect(reportsIn('out')).to.deep.equal(reportsIn('undisturbed'));
    expect(Object.keys(reportsIn('out'))).to.have.length(CLASS.length);
  });

  it('by Ctrl-C stops cleanly and says how to go on', async () => {
    const {code, said, workers} = await interrupted('SIGINT', 1);
    expect(code).to.equal(130);
    expect(said).to.match(/^Stopped\. What is done \(1\) is kept in .*: the same command/m);
    await expectGone(workers);
    expect(fs.readdirSync(path.join(folder, 'out')).sort())
      .to.deep.equal(['.kit-files', 'hand-ins', 'journal.jsonl', 'report', 'verdicts']);
    expect(fs.readdirSync(path.join(folder, 'out/report'))).to.deep.equal(['index.html']);
  });
});

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

function descendantsOf(pid: number): readonly number[] {
  const pairs = spawnSync('ps', ['-e', '-o', 'pid=,ppid='], {encoding: 'utf8'}).stdout.trim()
    .split('\n').map(line => line.trim().split(/\s+/).map(Number));
  const children = pairs.filter(([, parent]) => parent === pid).map(([child]) => child ?? 0);
  return children.flatMap(child => [child, ...descendantsOf(child)]);
}
