/** Ending a process that was started also ends everything that it has started. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {IN_GROUP, endGroup} from '../../../../harness/system/processes/process-group';
import {isRunning} from '../../../../harness/system/processes/process-mark';
import {eventually} from '../../waiting';

/** Starts a process that never ends, and prints its number. */
const OUTER = `
  const {pid} = require('node:child_process')
    .spawn(process.execPath, ['-e', 'for (;;);'], {stdio: 'ignore'});
  process.stdout.write(String(pid));
  setInterval(() => undefined, 1_000);`;

describe('a group of processes', () => {
  it('ends as a whole, though one of them never listens', async () => {
    const outer = spawn(process.execPath, ['-e', OUTER], {
      ...IN_GROUP, stdio: ['ignore', 'pipe', 'ignore'],
    });
    const [inner] = await once(outer.stdout.setEncoding('utf8'), 'data') as [string];
    expect(isRunning(inner)).to.equal(true);
    const ended = once(outer, 'exit');
    endGroup(outer);
    await ended;
    await eventually('the inner process has ended', () => !isRunning(inner));
  });
});
