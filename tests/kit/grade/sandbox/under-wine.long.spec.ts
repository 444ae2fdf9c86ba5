/**
 * Under Wine the platform is Windows, and /proc describes Linux's processes by other numbers.
 *
 * A process on Linux that claims to be on Windows sees the same, so these tests need no Wine.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import {root} from '../../../../harness/host/register.js';

/** Runs a program that lives for a second, with a limit that any Node.js exceeds. */
const GRADER = `
  require('./harness/host/register.js');
  const fs = require('node:fs');
  Object.defineProperty(process, 'platform', {value: 'win32'});
  const procFiles = new Set();
  for (const name of ['readFileSync', 'readdirSync', 'statSync', 'writeFileSync']) {
    const original = fs[name];
    fs[name] = (file, ...rest) => {
      if (String(file).startsWith('/proc')) procFiles.add(file);
      return original(file, ...rest);
    };
  }
  const {CONFINEMENTS} = require('./harness/instructor/grader/sandbox/confinement');
  const {canSeeMemory} = require('./harness/instructor/grader/sandbox/memory-used');
  const {startProgram} = require('./harness/instructor/grader/sandbox/start-program');
  const {killTree} = require('./harness/system/kill-tree');
  require('./harness/instructor/grader/sandbox/one-core').stayOnOneCore(0);
  canSeeMemory();
  const start = () => startProgram(CONFINEMENTS[4], {
    executable: {outside: process.execPath}, arguments: ['-e', 'setTimeout(() => {}, 1000)'],
    limits: {memoryMb: 1},
  }, {user: 0, group: 0}, ['pipe', 'pipe', 'ignore']);
  killTree(start().child);
  const {child, tookTooMuch} = start();
  child.on('close', code => console.log(JSON.stringify({
    ending: {code, tookTooMuch: tookTooMuch()}, procFiles: [...procFiles],
  })));`;

describe('a grader on Windows that can see the /proc of Linux', () => {
  let seen: {readonly ending: unknown; readonly procFiles: readonly string[]};

  before(function grade() {
    if (process.platform !== 'linux') this.skip();
    const {status, stdout, stderr} =
      spawnSync(process.execPath, ['-e', GRADER], {encoding: 'utf8', cwd: root});
    expect(status, stderr).to.equal(0);
    seen = JSON.parse(stdout) as typeof seen;
  });

  it('kills no program for the memory that /proc shows under its number', () => {
    expect(seen.ending).to.deep.equal({code: 0, tookTooMuch: false});
  });

  it('reads and writes nothing in /proc to start, watch or kill a program', () => {
    expect(seen.procFiles).to.deep.equal([]);
  });
});
