/**
 * The mark that a process leaves: who still runs, who is gone, and who only has the same number.
 *
 * Read next: ../../../../harness/system/processes/process-mark.ts.
 */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {
  beganBySeconds, isRunning, markOfThisProcess,
} from '../../../../harness/system/processes/process-mark';

const LEAVES_MARK =
  'const {markOfThisProcess} = require("./harness/system/processes/process-mark.ts");' +
  'process.stdout.write(markOfThisProcess());';

describe('the mark of a process', () => {
  it('says that this process runs, with and without the time at which it began', () => {
    expect(isRunning(markOfThisProcess())).to.equal(true);
    expect(isRunning(`${markOfThisProcess()}\n`)).to.equal(true);
    for (const mark of [`${process.pid} ?`, `${process.pid}`]) {
      expect(isRunning(mark), mark).to.equal(true);
    }
  });

  it('says that a process is gone', () => {
    const {pid} = spawnSync(process.execPath, ['--version']);
    expect(isRunning(`${pid} 1`)).to.equal(false);
  });

  it('tells a process from an earlier one with the same number', () => {
    expect(isRunning(`${process.pid} 1`)).to.equal(false);
    const {stdout} = spawnSync(process.execPath, [
      '-r', path.join(root, 'harness/host/register.js'), '-e', LEAVES_MARK,
    ], {encoding: 'utf8', cwd: root});
    const [, told] = /^\d+ (\w+)$/.exec(stdout) ?? [];
    expect(told, stdout).to.be.a('string');
    expect(isRunning(`${process.pid} ${told}`)).to.equal(false);
  });

  it('says when a process began also by `ps`, which macOS has', function () {
    if (process.platform === 'win32') this.skip();
    // eslint-disable-next-line flotilla/no-race -- Two readings enclose the start, however slow.
    const nowSeconds = (): number => Date.now() / 1_000;
    const before = nowSeconds();
    const child = spawn('cat');
    const began = Number(beganBySeconds(child.pid!));
    child.kill();
    // `ps` rounds both the time of the boot and the time since.
    expect(began).to.be.within(before - 2, nowSeconds() + 2);
    const {pid} = spawnSync(process.execPath, ['--version']);
    expect(beganBySeconds(pid)).to.equal('?');
  });

  it('is nobody\'s if it names no process', () => {
    for (const text of ['', '\n', 'x 1', '0 ?', '-1 ?']) {
      expect(isRunning(text), JSON.stringify(text)).to.equal(false);
    }
  });
});
