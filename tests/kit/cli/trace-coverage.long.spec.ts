/** A student uses --trace and a debugger between two runs. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {flotilla} from './run-flotilla';

describe('--trace', () => {
  it('writes the whole trace of every claim', () => {
    const {out} = flotilla(['test', 'commit', '--trace', '--grep', '§5.4.2']);
    const written = fs.readdirSync(path.join(root, 'traces')).filter(file => file.startsWith('4-'));
    expect(out).to.match(/0 failed/);
    expect(written.filter(file => file.endsWith('.txt')).length).to.be.greaterThan(5);
    expect(written.filter(file => file.endsWith('.html')).length).to.be.greaterThan(5);
  });
});

describe('a breakpoint in skeleton/', () => {
  it('is hit under the debugger, in the .ts file', () => {
    const {stdout} = spawnSync(process.execPath, [
      '-r', path.join(root, 'harness/host/register.js'), path.join(__dirname, 'break-in.ts'),
    ], {encoding: 'utf8', cwd: root});
    expect(stdout).to.match(/^paused [1-9]\d* times in advanceCommitIndex/);
  });
});
