/**
 * Under Wine the platform is Windows, and /proc describes Linux's processes by other numbers.
 *
 * A process on Linux that claims to be on Windows sees the same, so these tests need no Wine.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';

/** Claims to be on the platform in its argument, and records each use of what only Linux has. */
const PRETEND = `
  require('./harness/host/register.js');
  const fs = require('node:fs');
  Object.defineProperty(process, 'platform', {value: process.argv[1]});
  if (process.platform === 'win32') delete process.getuid;
  const linuxUses = new Set();
  for (const library of [fs, require('node:child_process')]) {
    for (const name of Object.keys(library).filter(key => key.endsWith('Sync') && library[key])) {
      library[name] = new Proxy(library[name], {apply(original, self, words) {
        if (/^[/](proc|sys|run)\\b|(flock|taskset)$/.test(words[0])) linuxUses.add(words[0]);
        return original(...words);
      }});
    }
  }`;

const SET_UP = `${PRETEND}
  require('./harness/grade/sandbox/cgroup-limits').readCgroupLimits();
  const {findSandbox} = require('./harness/grade/sandbox/sandbox');
  findSandbox({slot: 150, atMost: 4}).then(async sandbox => {
    require('./harness/system/folder-lock').lockFolder(sandbox.placeFolder)();
    await sandbox.close();
    console.log(JSON.stringify([...linuxUses]));
  });`;

/** Runs a program that lives for a second, with a limit that any Node.js exceeds. */
const GRADER = `${PRETEND}
  const {CONFINEMENTS} = require('./harness/grade/sandbox/confinement');
  const {canSeeMemory} = require('./harness/grade/sandbox/memory-used');
  const {startProgram} = require('./harness/grade/sandbox/start-program');
  const {killTree} = require('./harness/system/processes/kill-tree');
  require('./harness/grade/sandbox/one-core').stayOnOneCore(0);
  canSeeMemory();
  const start = () => startProgram(CONFINEMENTS[4], {
    executable: {outside: process.execPath}, arguments: ['-e', 'setTimeout(() => {}, 1000)'],
    limits: {memoryMb: 1},
  }, {user: 0, group: 0}, ['pipe', 'pipe', 'ignore']);
  killTree(start().child);
  const {child, tookTooMuch} = start();
  child.on('close', code => console.log(JSON.stringify({
    ending: {code, tookTooMuch: tookTooMuch()}, procFiles: [...linuxUses],
  })));`;

function runAs(platform: string, code: string): unknown {
  // Each platform marks its processes differently, so this grader must not see others' places.
  const folder = makeTemporaryFolder('flotilla-platform-');
  fs.chmodSync(folder, 0o755);
  const {status, stdout, stderr} = spawnSync(process.execPath, ['-e', code, platform], {
    encoding: 'utf8', cwd: root, env: {...process.env, TMPDIR: folder},
  });
  removeFolder(folder);
  expect(status, stderr).to.equal(0);
  return JSON.parse(stdout);
}

describe('a grader on Windows that can see the /proc of Linux', () => {
  let seen: {readonly ending: unknown; readonly procFiles: readonly string[]};

  before(function grade() {
    if (process.platform !== 'linux') this.skip();
    seen = runAs('win32', GRADER) as typeof seen;
  });

  it('kills no program for the memory that /proc shows under its number', () => {
    expect(seen.ending).to.deep.equal({code: 0, tookTooMuch: false});
  });

  it('reads and writes nothing in /proc to start, watch or kill a program', () => {
    expect(seen.procFiles).to.deep.equal([]);
  });
});

describe('a grader outside Linux', () => {
  for (const platform of ['win32', 'darwin']) {
    it(`uses nothing of Linux for its limits, sandbox and locks on ${platform}`, function () {
      if (process.platform !== 'linux') this.skip();
      expect(runAs(platform, SET_UP)).to.deep.equal([]);
    });
  }
});
