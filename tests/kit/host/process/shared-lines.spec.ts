/** How many lines the process of the servers is sent: each costs more than all that is in it. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import type {ChildProcessByStdio} from 'node:child_process';
import path from 'node:path';
import type {Readable, Writable} from 'node:stream';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {root} from '../../../../harness/host/register.js';
import {StudentBoxes} from '../student-boxes';
import {StartedOnUse} from '../three-hosts';

const TICKING = `
  export function tick(context) {
    context.log('tick');
    setTimeout(() => tick(context), 2);
  }
`;
const TICKS = 120;
const GUEST = path.join(root, 'harness/host/process/process-guest.js');

describe('worlds that share a process', () => {
  let lines = 0;
  let child: ChildProcessByStdio<Writable, Readable, null> | undefined;
  const host = new StartedOnUse('process', () => new ProcessHost({elsewhere: {
    start: options => {
      child = spawn(process.execPath, [GUEST, ...options], {stdio: ['pipe', 'pipe', 'ignore']});
      const write = child.stdin.write.bind(child.stdin) as (line: string) => boolean;
      child.stdin.write = (line: string) => {
        lines++;
        return write(line);
      };
      return child;
    },
    pathOf: file => file,
    kill: () => { child?.kill('SIGKILL'); },
    tookTooMuch: () => false,
    ended: () => Promise.resolve(),
  }}));
  after(() => host.close());

  /** The test of each world takes up after another number of ticks. */
  const run = async (ticksAtATime: number): Promise<void> => {
    const boxes = new StudentBoxes({host, id: 'shared-lines', text: TICKING});
    await boxes.call('S1', 'tick');
    for (let ticks = 0; ticks < TICKS; ticks += ticksAtATime) await boxes.runFor(2 * ticksAtATime);
    expect(boxes.printedBy('S1')).to.have.length(TICKS + 1);
  };

  it('share each line, also when a test has something to do in between', async () => {
    await Promise.all([1, 2, 3, 4].map(run));

    // One for the boots and the calls, and one for each tick of all worlds.
    expect(lines).to.be.within(TICKS + 1, TICKS + 6);
  });
});
