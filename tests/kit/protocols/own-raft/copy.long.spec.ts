/** Students get the starters of lab 12, and no solution in any language. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {choose} from '../../../../harness/handout/choice';
import {copyFiles} from '../../../../harness/handout/copy-files';
import type {CopyFiles} from '../../../../harness/handout/copy-files';
import {leaksIn} from '../../../../harness/handout/leaks';
import {root} from '../../../../harness/host/register.js';
import {expectNoneToMatch} from '../../kit-paths';

const STARTERS = 'labs/12-own-raft/starters';
const SOURCES_BY_PLANTED_FILE = {
  [`${STARTERS}/python/raft.py`]: 'reference/own-raft/raft.py',
  [`${STARTERS}/go/raft.go`]: 'reference/own-raft/raft.go',
  [`${STARTERS}/java/Raft.java`]: 'reference/own-raft/Raft.java',
  'labs/12-own-raft/notes.txt': 'tests/kit/protocols/own-raft/fixtures/etcd/raft.go',
  'labs/12-own-raft/more.txt': 'tests/kit/protocols/own-raft/fixtures/libraft/raft.c',
};

describe('a copy with lab 12', () => {
  const choice = choose('12');
  let copy: CopyFiles;
  before(() => { copy = copyFiles(choice); });

  it('has no Python, Go or Java but the starters, and the builder for the Go labs', () => {
    expect([...copy.keys()]).to.include.members(
      ['go.mod', 'sim/lock.go'].map(file => `harness/extras/go-labs/go/${file}`));
    const others = [...copy.keys()].filter(file => !file.startsWith('harness/extras/go-labs/'));
    expect(others.filter(file => /\.(py|go|java)$/.test(file))).to.have.members([
      'go/flotilla.go', 'go/raft.go', 'python/flotilla.py', 'python/raft.py',
      'java/Flotilla.java', 'java/Raft.java',
    ].map(file => `${STARTERS}/${file}`));
  });

  it('has the real cluster, and none of the kit\'s Raft', () => {
    const files = [...copy.keys()];
    const ofCluster = ['map-servers/own-process.ts', 'check/cluster-check.ts'];
    expect(files).to.include.members(ofCluster.map(file => `harness/extras/real-cluster/${file}`));
    const ofRaft = /\/(raft\/given\/server|guests\/(server|model)|real-cluster\/server-process)/;
    expectNoneToMatch(files, ofRaft);
  });

  it('has no leak but the planted pieces of the solutions and of the adapters', () => {
    const planted = Object.entries(SOURCES_BY_PLANTED_FILE).map(([file, source]) =>
      [file, fs.readFileSync(path.join(root, source)).subarray(-1_500)] as const);
    const leaks = leaksIn(new Map([...copy, ...planted]), choice);
    expect(Object.fromEntries(leaks.map(({file, source}) => [file, source])))
      .to.deep.equal(SOURCES_BY_PLANTED_FILE);
  });
});
