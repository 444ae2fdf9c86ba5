/** The roster that an example writes for a folder of clones. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {withRoster} from '../../../../harness/instructor/people/lists/roster';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const SCRIPT = path.join(root, 'docs/examples/clones-roster.sh');

describe('a roster of clones', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-clones-')); });
  afterEach(() => removeFolder(folder));

  function commit(file: string, at: string, name = 'raft-ada'): void {
    const clone = path.join(folder, name);
    fs.mkdirSync(path.join(clone, 'skeleton', path.dirname(file)), {recursive: true});
    fs.writeFileSync(path.join(clone, 'skeleton', file), at);
    const env = {
      ...process.env, GIT_AUTHOR_DATE: at, GIT_COMMITTER_DATE: at, GIT_CONFIG_GLOBAL: '/dev/null',
    };
    const who = ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.org'];
    for (const words of [['init', '-q'], ['add', '.'], [...who, 'commit', '-q', '-m', file]]) {
      execFileSync('git', words, {cwd: clone, env});
    }
  }

  it('says when each lab was handed in, by its own files', function clones() {
    if (process.platform === 'win32') this.skip();
    commit('log.ts', '2026-11-03T21:04:00+01:00');
    commit('election.ts', '2026-12-03T21:04:00+01:00');
    commit('own-raft/raft.py', '2026-12-20T21:04:00+01:00');
    const roster = path.join(folder, 'roster.csv');
    fs.writeFileSync(roster, execFileSync(SCRIPT, [folder]));
    const {submissions: [ada]} = withRoster([{name: 'raft-ada', path: '/x/raft-ada'}], roster);
    expect(ada?.submittedAtByLab).to.deep.equal({
      1: '2026-11-03T21:04:00+01:00', 5: '2026-12-03T21:04:00+01:00',
      12: '2026-12-20T21:04:00+01:00',
    });
  });

  it('is whole in spite of an empty repository, odd names and capital letters', function odd() {
    if (process.platform === 'win32') this.skip();
    fs.mkdirSync(path.join(folder, 'raft-absent'));
    execFileSync('git', ['init', '-q'], {cwd: path.join(folder, 'raft-absent')});
    commit('Log.ts', '2026-11-03T21:04:00+01:00', 'raft "ben", 2');
    const roster = path.join(folder, 'roster.csv');
    fs.writeFileSync(roster, execFileSync(SCRIPT, [folder], {stdio: ['ignore', 'pipe', 'ignore']}));
    const {submissions: [ben]} = withRoster([{name: 'raft "ben", 2', path: '/x/ben'}], roster);
    expect(ben?.submittedAtByLab).to.deep.equal({1: '2026-11-03T21:04:00+01:00'});
  });
});
