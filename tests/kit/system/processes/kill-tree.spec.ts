/** Whoever ends a process ends what it has started, even at this very instant. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import fs from 'node:fs';
import {killTree} from '../../../../harness/system/processes/kill-tree';
import {childrenOf} from '../../../../harness/system/processes/process-tree';
import {eventually} from '../../waiting';

/** Waits for a line, and then starts another process. */
const OUTER = 'read -r line; sleep 1000 & wait';

function innerOf(pid: number): number {
  for (;;) {
    const [inner] = childrenOf(pid);
    if (inner !== undefined) return inner;
  }
}

const isRunning = (pid: number): boolean =>
  /^State:\s+[RSD]/m.test(fs.existsSync(`/proc/${pid}`)
    ? fs.readFileSync(`/proc/${pid}/status`, 'utf8') : '');

describe('a process that is ended', () => {
  before(function linux() {
    if (process.platform !== 'linux') this.skip();
  });

  it('leaves nothing, though it starts another one meanwhile', async () => {
    const outer = spawn('/bin/sh', ['-c', OUTER], {stdio: ['pipe', 'ignore', 'ignore']});
    let inner = 0;
    const meanwhile = Object.assign(Object.create(outer) as ChildProcess, {
      kill: (signal: NodeJS.Signals): boolean => {
        if (inner === 0) {
          outer.stdin.write('now\n');
          inner = innerOf(outer.pid!);
        }
        return outer.kill(signal);
      },
    });
    const ended = new Promise(resolve => { outer.once('exit', resolve); });
    killTree(meanwhile);
    await ended;
    expect(inner).to.be.above(0);
    await eventually('the inner process has ended', () => !isRunning(inner));
  });
});
