/** Right servers pass lab 12: ours in four languages, etcd's library, and that of labs 3 to 7b. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {TARGETS} from '../../../12-own-raft/target-table';
import {bySize, oneOfEachKind} from '../../full-size';
import {layOver} from '../../mutants/lay-over';
import {WrappedRun, correctServers, harmfulMutants} from '../../mutants/wrapped/wrapped-run';
import {
  SOLUTIONS, STARTERS, allScenarios, claimsOf, needJdk, needs, resultsOn, scenariosNamed,
} from './programs';

const DEBIAN_GO = '/usr/share/gocode';
const SEEDS = bySize({usual: [11], full: [11, 222, 3_333]});

/** Takes a scenario of each section, and the one that tries a language's encoding of strings. */
function sampledScenarios(): readonly ScenarioDefinition[] {
  return oneOfEachKind(allScenarios(), ({name, section}) => name === 'any-string' ? name : section);
}

describe('lab 12', () => {
  const host = new InProcessHost();
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-own-raft-'));
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  /** Returns the command that runs the build. */
  function buildGo(name: string, main: string, variables: NodeJS.ProcessEnv = {}): string {
    const cwd = path.join(folder, name);
    fs.mkdirSync(cwd);
    for (const file of [main, path.join(STARTERS, 'go/flotilla.go')]) {
      fs.copyFileSync(file, path.join(cwd, path.basename(file)));
    }
    const env = {...process.env, GO111MODULE: 'off', ...variables};
    execFileSync('go', ['build', '-o', 'raft.exe', '.'], {cwd, env});
    return `"${path.join(cwd, 'raft.exe')}"`;
  }

  it('prints the true figures of the reference beside its targets', async () => {
    for (const {name, reference} of TARGETS) {
      const {shown} = await resultOf(scenariosNamed(`target-${name}`)[0]!,
        {subject: findSubject('reference'), host});
      expect(shown.remark, name).to.include(`yours ${reference}, the reference ${reference},`);
    }
  });

  it('has solutions that stand on the starters\' own files', () => {
    const givenFiles = ['python/flotilla.py', 'go/flotilla.go', 'go/go.mod', 'java/Flotilla.java'];
    for (const file of givenFiles) {
      expect(fs.readFileSync(path.join(SOLUTIONS, path.basename(file)), 'utf8'), file)
        .to.equal(fs.readFileSync(path.join(STARTERS, file), 'utf8'));
    }
  });

  it('gives the solution in Python full points, and its starter none', async function () {
    needs(this, 'python3', '--version');
    expect(claimsOf(await resultsOn('python3 raft.py', sampledScenarios()))).to.deep.equal([]);
    const starter = `python3 "${path.join(STARTERS, 'python/raft.py')}"`;
    const results = await resultsOn(starter, sampledScenarios());
    expect([...new Set(results.map(({verdict}) => verdict))]).to.deep.equal(['not written']);
  });

  it('gives the solution in Go full points, and has a starter that builds', async function () {
    needs(this, 'go', 'version');
    const solution = buildGo('solution', path.join(SOLUTIONS, 'raft.go'));
    expect(claimsOf(await resultsOn(solution, sampledScenarios()))).to.deep.equal([]);
    const starter = buildGo('starter', path.join(STARTERS, 'go/raft.go'));
    const [result] = await resultsOn(starter, scenariosNamed('calm'));
    expect(result!.shown.notWritten).to.include({functionName: 'NewRaft', file: 'raft.go'});
  });

  it('gives the solution in Java full points', async function () {
    needJdk(this);
    expect(claimsOf(await resultsOn('Raft.java', sampledScenarios()))).to.deep.equal([]);
  });

  it('gives etcd full points, also with PreVote', async function () {
    needs(this, 'go', 'version');
    if (!fs.existsSync(path.join(DEBIAN_GO, 'src/go.etcd.io/etcd/raft'))) {
      this.test!.title += ' (there is no golang-etcd-server-dev here)';
      this.skip();
    }
    const adapter = path.join(__dirname, 'fixtures/etcd/raft.go');
    const etcd = buildGo('etcd', adapter, {GOPATH: DEBIAN_GO});
    const scenarios = bySize({
      usual: scenariosNamed('calm', 'forgotten-vote', 'snapshot-late'),
      full: allScenarios(),
    });
    for (const command of [etcd, `${etcd} prevote`]) {
      expect(claimsOf(await resultsOn(command, scenarios)), command).to.deep.equal([]);
    }
  });

  it('passes a wrapped alternative of lab 6', async () => {
    const {subject} = correctServers().find(({id}) => id === 'pipeline')!;
    const run = new WrappedRun(host, bySize({usual: sampledScenarios(), full: undefined}));
    expect(await run.firstFailure(subject, {hasEmptyEntry: true})).to.equal(undefined);
  });

  for (const [id, scenario] of [
    ['R9-counts-old-terms', 'figure-8'], ['looks-at-the-last-term', 'figure-8'],
    ['a-E3-vote-not-saved', 'forgotten-vote'], ['a-sends-first', 'forgotten-vote'],
    ['counts-old-votes', 'late-vote'], ['b-S10-drops-what-follows', 'snapshot-late'],
    ['asks-for-every-election', 'timeouts'], ['candidate-stays', 'loser-follows'],
    ['a-vote-before-its-term', 'half-a-term'], ['a-puts-entries-by-index', 'overwritten-tail'],
  ] as const) {
    it(`catches ${id} from outside in the story ${scenario}, on other seeds`, async () => {
      const subject = layOver(harmfulMutants().find(mutant => mutant.id === id)!);
      const story = scenariosNamed(scenario)[0]!;
      for (const seed of SEEDS) {
        // The body gets its cases as before, and servers draw other timeouts.
        const reseeded = {
          ...story, seeds: story.seeds.map(number => seed + number),
          body: (scene => story.body({...scene, seed: scene.seed - seed})) as typeof story.body,
        };
        const found = await new WrappedRun(host, [reseeded]).firstFailure(subject);
        expect(found, `seed ${seed}`).to.include({isFromInside: false});
      }
    });
  }
});
