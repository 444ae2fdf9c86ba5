/** The meter of CPU time misses no child process, and gives no figure where it cannot count. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import {CpuMeter} from '../../../../harness/tools/spec-runner/cpu-meter';
import {skipBecause} from '../../skip';
import {eventually} from '../../waiting';

describe('the meter of CPU time', () => {
  it('counts a process that nobody waits for', async function () {
    const canCount = spawnSync('perf', ['stat', '-e', 'task-clock', 'true']).status === 0;
    if (!canCount) skipBecause(this, 'needs perf');
    const script = 'read start; ("$0" -e "while (process.cpuUsage().user < 3e5);" &); read end';
    const shell = spawn('sh', ['-c', script, process.execPath]);
    const meter = new CpuMeter(shell.pid);
    try {
      await meter.ready;
      shell.stdin.write('\n');
      let seconds = 0;
      await eventually('the orphan\'s work is counted', () => {
        seconds += meter.takeSeconds()!;
        return seconds > 0.2;
      });
      expect(meter.takeSeconds()).to.equal(0);
    } finally {
      meter.stop();
      shell.stdin.end();
    }
  });

  for (const [fault, program] of [['is missing', 'no-such-perf'], ['fails', 'false']]) {
    it(`has no figure if perf ${fault}`, async () => {
      const meter = new CpuMeter(process.pid, program);
      await meter.ready;
      expect(meter.takeSeconds()).to.equal(undefined);
      meter.stop();
    });
  }
});
