/** Time in which the kit's processes stand still counts towards no limit, and hangs still end. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {GAP_MS_MAX, TICK_MS} from '../../../harness/host/limits/awake-clock';
import {root} from '../../../harness/host/register.js';
import {isHalted, processesBelow} from '../../../harness/system/processes/process-tree';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {program} from '../cli/run-flotilla';
import {skipBecause} from '../skip';
import {eventually} from '../waiting';

const FIXTURES = path.join(__dirname, 'fixtures');
/** One halt and one late tick stay below this limit together, however slow the machine is. */
const LIMIT_MS = 1_200;
const HALT_MS = 1_500;

const UNIT_TESTS = `
  const halt = () => process.kill(process.pid, 'SIGSTOP');
  describe('mine', function () {
    this.timeout(${LIMIT_MS});
    it('is halted while it computes', () => { halt(); });
    it('is halted while it waits', done => { setTimeout(done, ${LIMIT_MS + 1}); halt(); });
    it('never ends', done => {});
    it('computes for too long', () => {
      const before = process.cpuUsage();
      while (process.cpuUsage(before).user < ${LIMIT_MS + 100}_000);
    });
  });`;

const STRETCHING_TESTS = `
  describe('mine', function () {
    this.timeout(${LIMIT_MS});
    let pieceCount = 0;
    it('never ends, and blocks the thread', async function () {
      const {test} = this;
      for (; !test.timedOut; pieceCount++) {
        const before = process.cpuUsage();
        while (process.cpuUsage(before).user < ${GAP_MS_MAX + 50}_000);
        await new Promise(resolve => setImmediate(resolve));
      }
    });
    it('was stopped in time', () => require('node:assert').ok(pieceCount <= 2));
    it('stubs the clock', function (done) {
      performance.now = () => undefined;
      this.timeout(60_000);
      setTimeout(done, ${2 * TICK_MS});
    });
    after(() => { delete performance.now; });
  });`;

interface Watching {
  readonly everyMs: number;
  readonly look: (pid: number) => void;
  readonly env?: NodeJS.ProcessEnv;
}

/** Returns the output of Node.js. */
async function runWatched(words: readonly string[], watching: Watching): Promise<string> {
  const child = spawn(process.execPath, words, {
    cwd: root, env: {...process.env, ...watching.env}, stdio: ['ignore', 'pipe', 'ignore'],
  });
  let output = '';
  let isOver = false;
  child.stdout.setEncoding('utf8').on('data', (text: string) => { output += text; });
  child.on('close', () => { isOver = true; });
  await eventually('the process ends', () => {
    if (child.exitCode === null) watching.look(child.pid!);
    return isOver;
  }, {everyMs: watching.everyMs}).finally(() => child.kill('SIGKILL'));
  return output;
}

/** The program halts itself, and goes on once it has stood still for longer than its limits. */
function runHalting(words: readonly string[]): Promise<string> {
  const everyMs = 100;
  let haltedMs = 0;
  return runWatched(words, {everyMs, look: pid => {
    haltedMs = isHalted(pid) ? haltedMs + everyMs : 0;
    if (haltedMs <= HALT_MS) return;
    haltedMs = 0;
    process.kill(pid, 'SIGCONT');
  }});
}

function haltAllOnce(pid: number): void {
  const members = processesBelow(pid);
  for (const signal of ['SIGSTOP', 'SIGCONT']) {
    for (const member of members) {
      try {
        process.kill(member, signal);
      } catch {
        // It has just ended.
      }
    }
  }
}

describe('a halt of the kit\'s processes', () => {
  let folder: string;
  before(function () {
    folder = makeTemporaryFolder('flotilla-halts-');
    if (process.platform !== 'linux') skipBecause(this, 'only Linux shows which process is halted');
  });
  after(() => removeFolder(folder));

  it('uses up none of the grader\'s limits, which still end a hang', async () => {
    const output = await runHalting([path.join(FIXTURES, 'small-limits.js'), String(LIMIT_MS)]);
    expect(JSON.parse(output)).to.deep.include({
      afterHalt: [], later: ['build', 'answer', 'all answers'], stopped: 'took more than 1.2 s',
    });
  });

  it('fails no unit test, and one that hangs or computes for too long still fails', async () => {
    const file = path.join(folder, 'mine.test.js');
    fs.writeFileSync(file, UNIT_TESTS);
    const output = await runHalting([require.resolve('mocha/bin/mocha.js'), file, '-R', 'tap']);
    expect(output.match(/^(not )?ok .*/gm)).to.deep.equal([
      'ok 1 mine is halted while it computes', 'ok 2 mine is halted while it waits',
      'not ok 3 mine never ends', 'not ok 4 mine computes for too long',
    ]);
  });

  it('is not confused with a unit test that blocks the thread or stubs the clock', async () => {
    const file = path.join(folder, 'stretching.test.js');
    fs.writeFileSync(file, STRETCHING_TESTS);
    const output = await runHalting([require.resolve('mocha/bin/mocha.js'), file, '-R', 'tap']);
    expect(output.match(/^(not )?ok .*/gm)).to.deep.equal([
      'not ok 1 mine never ends, and blocks the thread', 'ok 2 mine was stopped in time',
      'ok 3 mine stubs the clock',
    ]);
  });

  it('changes no grade, even if it comes again and again and lasts for hours', async () => {
    fs.mkdirSync(path.join(folder, 'class/ada'), {recursive: true});
    fs.copyFileSync(path.join(root, 'reference/log.ts'), path.join(folder, 'class/ada/log.ts'));
    const policy = path.join(folder, 'policy.json');
    fs.writeFileSync(policy, '{"seeds": 1, "hiddenSeeds": {"count": 0, "secret": "for a halt"}}');
    const output = await runWatched([
      program, 'grade', path.join(folder, 'class'), '--lab', '1', '--policy', policy,
      '--out', path.join(folder, 'results'), '--jobs', '1',
    ], {
      everyMs: 200, look: haltAllOnce,
      env: {NODE_OPTIONS: `--require ${JSON.stringify(path.join(FIXTURES, 'sleeping.js'))}`},
    });
    // The other 2.4 points are for tests that she has not written.
    expect(output).to.match(/ada +5\.6 of 8 points/);
  });
});
