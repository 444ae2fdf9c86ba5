/** What a program prints is read up to its end, and no longer. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {capture} from '../../../../harness/grade/sandbox/captured';
import {HANGS_AFTER_MS} from '../../waiting';

describe('a program that ends', () => {
  before(function posix() {
    if (process.platform === 'win32') this.skip();
  });

  it('is done, though one that it has left could still print', async () => {
    const child = spawn('/bin/sh', ['-c', 'sleep 3600 & echo $!'], {
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    const limits = {deadlineMs: HANGS_AFTER_MS, characters: 100};
    const {output, code} = await capture(child, '', limits);
    // Throws if it has ended, and then nothing was shown here.
    process.kill(Number(output), 'SIGKILL');
    expect(code).to.equal(0);
  });
});
