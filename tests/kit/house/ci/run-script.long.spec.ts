/** .ci/run leaves no work out, and hides no failure. Stubs replace git, npm and the installers. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {skipBecause} from '../../skip';
import {listPiece} from './pieces';

const VERSIONS = 'run versions -- --quick';
const STUBS = {
  'programs': '',
  'recent-go': '',
  'git': 'mkdir "$4"; cd "$4"; cp -R "$3/.ci" .; mkdir docs harness labs reference skeleton tests',
  // The real kit cuts the pieces.
  'node': 'if [ "$3" = -p ]; then cd "$KIT" && exec "$REAL_NODE" "$@"; fi',
  'npm': `
    if [ "$1" = ci ]; then exit; fi
    echo "$*" >> "$CALLS"
    if [ "$2" = test:all ]; then mkdir -p build; echo measured >> build/spec-costs.json; fi
    echo "$CLOSING_LINE"
    exit $CODE`,
};

describe('.ci/run', () => {
  let folder: string;
  before(function () {
    if (process.platform !== 'linux') skipBecause(this, 'needs Linux');
  });
  beforeEach(() => {
    folder = makeTemporaryFolder('flotilla-ci run-');
    fs.mkdirSync(path.join(folder, '.ci'));
    fs.copyFileSync(path.join(root, '.ci/run'), path.join(folder, '.ci/run'));
    for (const [name, text] of Object.entries(STUBS)) {
      fs.writeFileSync(path.join(folder, '.ci', name), `#!/bin/sh\n${text}\n`, {mode: 0o755});
    }
  });
  afterEach(() => removeFolder(folder));

  function run(words: readonly string[], variables = {}): SpawnSyncReturns<string> {
    const env = {
      PATH: [path.join(folder, '.ci'), process.env['PATH']].join(path.delimiter),
      KIT: root, REAL_NODE: process.execPath, CALLS: path.join(folder, 'calls'),
      CLOSING_LINE: '2 passed, 0 failed, 1 skipped', CODE: '0', ...variables,
    };
    return spawnSync(path.join(folder, '.ci/run'), words, {env, encoding: 'utf8'});
  }

  function readLines(file: string): readonly string[] {
    return fs.readFileSync(path.join(folder, file), 'utf8').trim().split('\n');
  }

  it('runs everything, and sums it up', () => {
    const {status, stdout, stderr} = run([]);
    expect([status, stderr]).to.deep.equal([0, '']);
    expect(readLines('calls')).to.have.members(['test', 'run test:all -- --rest', VERSIONS]);
    expect(stdout).to.match(/\n6 passed, 0 failed, 3 skipped\n$/);
  });

  it('runs everything once in pieces, and keeps the costs of all', () => {
    for (const piece of ['1', '2']) {
      const {status, stdout, stderr} = run([piece, '2']);
      expect([status, stderr]).to.deep.equal([0, '']);
      expect(stdout).to.match(/\n\n\d passed, 0 failed, \d skipped\n$/);
    }
    const work = readLines('calls')
      .flatMap(call => call.split('test:all -- ')[1]?.split(' ') ?? [call]);
    const files = listPiece(1, 1).filter(word => word.endsWith('.ts'));
    expect(work).to.have.members(['test', VERSIONS, ...files]);
    expect(readLines('build/spec-costs.json')).to.deep.equal(['measured', 'measured']);
  });

  const faults = {
    'a test fails': {CLOSING_LINE: '2 passed, 1 failed'},
    'a command prints no count': {CLOSING_LINE: 'Killed'},
    'a command fails without a failed test': {CODE: '1'},
    'NO_SKIPS=1 meets a skipped version': {NO_SKIPS: '1'},
  };
  for (const [fault, variables] of Object.entries(faults)) {
    it(`fails if ${fault}`, () => {
      const {status, stdout} = run([], variables);
      expect(status).to.equal(1);
      expect(stdout).to.match(/passed, [13] failed.*\n$/);
    });
  }

  it('fails if the pieces cannot be cut', () => {
    expect(run(['1', '2'], {REAL_NODE: 'false'}).status).to.equal(1);
  });

  for (const words of ['1', '3 2', '0 2', '1 2 3', 'all', '1 100', ' ']) {
    it(`refuses "${words}" in one line`, () => {
      const {status, stderr} = run(words.split(' '));
      expect(status).to.equal(2);
      expect(stderr).to.match(/^usage: .+\n$/);
    });
  }
});
