/** A machine that has no processes left is told apart from a submission that fails. */
import {expect} from 'chai';
import {execFile} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {promisify} from 'node:util';
import {root} from '../../../../harness/host/register.js';
import {skipBecause} from '../../skip';
import {HANGS_AFTER_MS} from '../../waiting';
import {ShutIn} from './shut-in';

const CAUSE = /cannot start a process or thread .*pids\.max/;

/** Returns undefined if this user may not make one. */
function makeCgroup(): string | undefined {
  const top = fs.existsSync('/sys/fs/cgroup/pids') ? '/sys/fs/cgroup/pids' : '/sys/fs/cgroup';
  try {
    return fs.mkdtempSync(path.join(top, 'flotilla-'));
  } catch {
    return undefined;
  }
}

describe('a sandbox under a limit of processes', () => {
  let cgroup: string | undefined;
  let outcomes: Record<string, string>;

  before(async function () {
    await (await ShutIn.start(this)).close();
    cgroup = makeCgroup();
    const canLimit = cgroup !== undefined && fs.existsSync(path.join(cgroup, 'pids.max'));
    if (!canLimit) skipBecause(this, 'needs root');
    const {stdout} = await promisify(execFile)(process.execPath, [
      '-r', path.join(root, 'harness/host/register.js'),
      path.join(__dirname, 'short-grader.ts'), cgroup!,
    ], {timeout: HANGS_AFTER_MS});
    outcomes = JSON.parse(stdout) as Record<string, string>;
  });
  after(() => {
    if (cgroup !== undefined) fs.rmdirSync(cgroup);
  });

  it('names the limit if no process starts', () => {
    expect(outcomes['noProcess']).to.match(CAUSE);
  });

  it('names the limit if Node.js gets only some of its threads', () => {
    expect(outcomes['fewThreads']).to.match(CAUSE);
  });

  it('does not fall back to a weaker tier', () => {
    expect(outcomes['probe']).to.match(CAUSE);
  });

  it('does not blame the machine for a fork bomb that reaches its own limit', () => {
    expect(outcomes['forkBomb']).to.equal('exit 0');
  });
});
