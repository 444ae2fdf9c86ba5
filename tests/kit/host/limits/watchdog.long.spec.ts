/** The watchdog is the last resort: it stops work that cannot be counted, and nothing else. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import type {Guard} from '../../../../harness/host/limits/watchdog';
import {HANGS_AFTER_MS} from '../../waiting';
import {StudentBoxes} from '../student-boxes';

const STARTS = `
  require('./harness/host/register.js');
  const {Watchdog} = require('./harness/host/limits/watchdog.ts');
  process.stdout.write(Watchdog.start() === undefined ? 'no watchdog' : 'a watchdog');
`;

/** With NODE_DEBUG, Node.js prints in the thread before it runs the watchdog's code. */
const OUTLIVES_A_PRINT = `
  require('./harness/host/register.js');
  const watchdog = require('./harness/host/limits/watchdog.ts').Watchdog.start();
  watchdog.waitForThread();
  setImmediate(() => setImmediate(() => undefined));
`;

const LONG_ANSWER_BYTES = 8_000_000;
const WRITES_AT_ONCE = `
  require('./harness/host/register.js');
  require('./harness/host/limits/watchdog.ts').Watchdog.start();
  require('node:fs').writeSync(1, Buffer.alloc(${LONG_ANSWER_BYTES}));
`;

/** What a process of its own says when it starts a watchdog. */
function startWith(...options: readonly string[]): string {
  const {stdout} = spawnSync(process.execPath, [...options, '-e', STARTS], {
    cwd: root, encoding: 'utf8',
  });
  return stdout;
}

const PROGRAM = `export function greet() { return 'hello'; }
export function backtrack(context, isLongWork) {
  if (isLongWork) context.beginLongWork();
  else context.progress();
  return /^(a+)+$/.test('a'.repeat(60) + 'b');
}`;

/** Times an input only once it has reported progress, so a low limit can stop no other work. */
function fromProgressOn(watchdog: Watchdog): Guard {
  let isTimed = false;
  return {
    enter: () => { isTimed = false; },
    progress: patience => {
      isTimed = true;
      watchdog.enter();
      watchdog.progress(patience);
    },
    leave: () => (isTimed ? watchdog.leave() : undefined),
  };
}

describe('the watchdog', () => {
  it('is off while a debugger is attached, and lets the process end', () => {
    expect(startWith('--inspect=0')).to.equal('no watchdog');
    expect(startWith()).to.equal('a watchdog');
  });

  it('lets the process end although its thread has printed', () => {
    const {status} = spawnSync(process.execPath, ['-e', OUTLIVES_A_PRINT], {
      cwd: root, env: {...process.env, NODE_DEBUG: 'worker'}, timeout: HANGS_AFTER_MS,
    });

    expect(status).to.equal(0);
  });

  it('leaves stdout blocking, so that a guest waits for a busy grader and does not spin', () => {
    const {stdout} = spawnSync(process.execPath, ['-e', WRITES_AT_ONCE], {
      cwd: root, maxBuffer: Infinity,
    });

    expect(stdout.length).to.equal(LONG_ANSWER_BYTES);
  });

  const LIMITS = [['a step', false, 0.1], ['long work', true, 0.4]] as const;
  for (const [what, isLongWork, seconds] of LIMITS) {
    it(`says that ${what} took too long, names its line, and ends no later input`, async () => {
      const watchdog = Watchdog.start(100)!;
      const host = new InProcessHost({watchdog: fromProgressOn(watchdog)});
      const boxes = () => new StudentBoxes({host, id: 'watchdog-backtracking', text: PROGRAM});

      const failure = await boxes().call('S1', 'backtrack', isLongWork).catch(String);
      const greeting = await boxes().call('S1', 'greet');

      await Promise.all([host.close(), watchdog.stop()]);
      expect(failure).to.include(
        `S1 took too long (skeleton/student.ts:5): over ${seconds} s of CPU time for one step`);
      expect(failure).not.to.include('does not end');
      expect(greeting).to.equal('hello');
    });
  }
});
