/** What the seeds of a scenario come to together: k of N, the faults a failure needs, the goals. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {expect} from 'chai';
import {HostDied} from '../../../harness/host/box';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import {seedsUpTo} from '../../../harness/scenario';
import type {ScenarioDefinition, Scene} from '../../../harness/scenario/definition';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import {resultFrom, resultOf} from '../../../harness/scenario/results';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {LabFailure} from '../../../harness/world/lab-failure';
import {hostFailure} from '../../../harness/world/world-failures';

const FAULTS = ['loss', 'delay', 'duplication'];

function withThreeSeeds(
  body: (scene: Scene) => void, mustReach: readonly string[],
): ScenarioDefinition {
  return {
    lab: 5, labName: 'election', section: '§5', group: 'kit', title: 'a title', name: 'a-name',
    points: 1, seeds: [1, 2, 3],
    options: {
      points: 1, servers: 3, faults: FAULTS, mustReach, conditions: {lossProbability: 0.1},
    },
    body: scene => Promise.resolve(body(scene)),
  };
}

describe('the seeds of a scenario', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const subject = findSubject('reference');

  function run(
    body: (scene: Scene) => void, mustReach: readonly string[] = [], seeds?: readonly number[],
  ): Promise<ScenarioResult> {
    return resultOf(withThreeSeeds(body, mustReach), {subject, host, seeds});
  }

  /** As a grade does: one seed ran, and nobody chose it. */
  async function afterFirst(body: (scene: Scene) => void): Promise<ScenarioResult> {
    const definition = withThreeSeeds(body, ['split vote']);
    const first = await runSeed(definition, {subject, host, seed: 1});
    return resultFrom(definition, [first], {subject, host});
  }

  /** Of 24 cases, those that ran, in order. */
  async function casesRun(seeds?: readonly number[]): Promise<readonly number[]> {
    const ran: number[] = [];
    const definition: ScenarioDefinition = {
      lab: 5, labName: 'election', section: '§5', group: 'kit', title: 'a title', name: 'a-name',
      points: 1, seeds: seedsUpTo(24), options: {points: 1, servers: 1, cases: 24},
      body: ({seed}) => Promise.resolve(void ran.push(seed)),
    };
    await resultOf(definition, {subject, host, seeds});
    return ran;
  }

  const fail = (): never => {
    throw new LabFailure({kind: 'safety', claim: 'Something is broken: it is.'});
  };

  it('pass only together, and the first that fails is shown', async () => {
    const result = await run(({seed}) => { if (seed === 2) fail(); });
    expect(result.verdict).to.equal('failed');
    expect([result.seedsRun, result.seedsPassed, result.shown.seed]).to.deep.equal([2, 1, 2]);
    expect(result.shown.failure?.conditions).to.equal('loss 10 %');
  });

  it('name a missed goal without its article, and without a time if none passed', async () => {
    const definition = {...withThreeSeeds(() => undefined, ['a winner']), seeds: [1]};
    const {shown} = await resultOf(definition, {subject, host});
    expect(shown.failure?.parts.claim).to.equal('No winner in any order of steps that was tried.');
  });

  it('name the faults without which the failing one passes', async () => {
    const result = await run(({allows}) => { if (allows('loss') && allows('delay')) fail(); });
    expect(result.shown.failure?.needs).to.deep.equal(['loss', 'delay']);
  });

  it('name them also if the end of one world ends those beside it', async () => {
    const ran = new Map<string, number>();
    const definition = withThreeSeeds(({allows}) => {
      const off = FAULTS.filter(fault => !allows(fault)).join();
      if (off === '') fail();
      ran.set(off, (ran.get(off) ?? 0) + 1);
      // The one without duplication takes all memory, again and again.
      if (off === 'duplication' || ran.get(off) === 1 && off !== FAULTS.join()) {
        throw hostFailure(new HostDied('it took more memory than it may', 'memory'));
      }
    }, []);
    const {shown} = await resultOf(definition, {subject, host, together: 3});
    expect(shown.failure?.needs).to.deep.equal(['loss', 'delay']);
    expect(Object.fromEntries(ran)).to.deep.equal(
      {'loss,delay,duplication': 1, loss: 2, delay: 2, duplication: 2});
  });

  it('name none where it fails without any fault', async () => {
    expect((await run(fail)).shown.failure?.needs).to.deep.equal([]);
  });

  it('are not run again without faults if the failing one ended in a loop', async () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-loop-'));
    const file = path.join(folder, 'election.ts');
    const text = fs.readFileSync(path.join(subject.folder, 'election.ts'), 'utf8');
    fs.writeFileSync(file, text.replace(
      /(function becomeCandidate.*{\n)/, '$1  for (;;) server.state.currentTerm += 0;\n'));
    const watched = new InProcessHost({watchdog: Watchdog.start()});
    let runs = 0;
    const {shown: {failure}} = await resultOf({
      ...withThreeSeeds(() => undefined, []),
      body: async ({cluster}) => {
        runs++;
        await cluster.startElection('S1');
      },
    }, {subject: {...subject, overlay: {'election.ts': file}}, host: watched});
    await watched.close();
    removeFolder(folder);
    expect(failure?.parts.claim).to.include('runs code that does not end (reference/election.ts:');
    expect(runs).to.equal(1);
  });

  it('are worth nothing if they never got where they must', async () => {
    const result = await run(() => undefined, ['split vote']);
    expect(result.verdict).to.equal('failed');
    expect(result.shown.failure?.parts.claim).to.match(/^No split vote in 3 random worlds/);
    const reached = await run(({reached: note}) => note('split vote'), ['split vote']);
    expect(reached.verdict).to.equal('passed');
  });

  it('need not get there when somebody chose the seeds', async () => {
    expect((await run(() => undefined, ['split vote'], [9])).verdict).to.equal('passed');
  });

  it('go on, where only some of them ran, until one gets there', async () => {
    const ran = await afterFirst(({seed, reached}) => { if (seed === 2) reached('split vote'); });
    expect([ran.verdict, ran.seedsRun, ran.seedsPassed]).to.deep.equal(['passed', 2, 2]);
    const never = await afterFirst(() => undefined);
    expect([never.verdict, never.seedsRun]).to.deep.equal(['failed', 3]);
    const failing = await afterFirst(({seed}) => { if (seed === 2) fail(); });
    expect(failing).to.include({verdict: 'failed', seedsRun: 2, seedsPassed: 1});
    expect(failing.shown.failure?.parts.claim).to.equal('Something is broken: it is.');
  });

  it('are run once each, where they are cases, and begin anew behind the last', async () => {
    expect(await casesRun()).to.deep.equal(seedsUpTo(24));
    expect(await casesRun([7])).to.deep.equal([7]);
    expect(await casesRun([25, 1, 48, 0])).to.deep.equal([1, 24]);
    expect(await casesRun(seedsUpTo(500))).to.deep.equal(seedsUpTo(24));
  });
});

describe('a list of seeds', () => {
  it('begins with those that are to come first, and has each once', () => {
    expect(seedsUpTo(4)).to.deep.equal([1, 2, 3, 4]);
    expect(seedsUpTo(5, {first: [4, 2]})).to.deep.equal([4, 2, 1, 3, 5]);
    expect(() => seedsUpTo(5, {first: [6]})).to.throw('the seeds end at 5');
  });
});
