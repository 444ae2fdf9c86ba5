/** .ci/full-size hides no failure, no skipped test and no file that hangs. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {skipBecause} from '../skip';

const SKIPPING = `
  const {skipBecause} = require(${JSON.stringify(path.join(root, 'tests/kit/skip'))});
  it('runs at full size', () => require('node:assert').equal(process.env.FULL_SIZE, '1'));
  it('a test', function () { skipBecause(this, 'needs zig'); });
  for (const [name, hook] of Object.entries({before, beforeEach})) {
    describe(name, () => {
      hook(function () { skipBecause(this, 'needs zig'); });
      it('one', () => {});
      it('two', () => {});
    });
  }`;

describe('.ci/full-size', () => {
  const folder = path.join(buildFolder, 'full-size script');
  before(function () {
    if (process.platform !== 'linux') skipBecause(this, 'needs Linux');
    fs.mkdirSync(folder, {recursive: true});
  });
  after(() => removeFolder(folder));

  function run(words: readonly string[], variables = {}): SpawnSyncReturns<string> {
    // With GO_LABS_BIN, the script installs no Go.
    const env = {...process.env, NO_SKIPS: '', GO_LABS_BIN: folder, ...variables};
    return spawnSync(path.join(root, '.ci/full-size'), words, {cwd: folder, env, encoding: 'utf8'});
  }

  function runSpec(text: string, variables = {}): SpawnSyncReturns<string> {
    fs.writeFileSync(path.join(folder, 'trial.spec.ts'), text);
    return run(['trial.spec.ts'], variables);
  }

  for (const [setting, exitCode] of [['', 0], ['1', 1]] as const) {
    it(`says why tests are skipped, and exits with ${exitCode} if NO_SKIPS=${setting}`, () => {
      const {status, stdout} = runSpec(SKIPPING, {NO_SKIPS: setting});
      expect(status, stdout).to.equal(exitCode);
      expect(stdout.match(/skipped: .* \(needs zig\)/g), stdout).to.have.lengthOf(5);
    });
  }

  it('shows the error of a file that fails', () => {
    const {status, stdout} = runSpec('it("fails", () => { throw new Error("no leader"); });');
    expect(status).to.equal(1);
    expect(stdout).to.match(/^FAIL .*trial\.spec\.ts/).and.include('no leader');
  });

  it('stops a file that hangs, and names it', () => {
    const {status, stdout} = runSpec('require("node:child_process").execSync("tail -f /dev/null");',
      {FILE_SECONDS: '1'});
    expect(status).to.equal(1);
    expect(stdout).to.match(/^FAIL .*trial\.spec\.ts.*did not end in 1 s/);
  });

  for (const words of [['3', '2'], ['1', '2', '3'], ['all'], ['missing.spec.ts']]) {
    it(`refuses "${words.join(' ')}" in one line`, () => {
      const {status, stderr} = run(words);
      expect(status).to.equal(2);
      expect(stderr).to.match(/^.+\n$/);
    });
  }
});
