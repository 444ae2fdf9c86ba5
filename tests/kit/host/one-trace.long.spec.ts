/** The same seed gives the same trace, byte for byte, on every host. Read next: chaos.ts. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Host} from '../../../harness/host/box';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import type {Subject} from '../../../harness/scenario/subject';
import {IS_FULL_SIZE, bySize, casesToTest} from '../full-size';
import {logChaos, networkChaos} from '../guests/scripted-chaos';
import {referenceBut} from './broken-subject';
import {chaosOf, roundOfElections, roundOfFaults, roundUnderOneLeader} from './chaos';
import {Hosts, digestOf} from './three-hosts';

const SEEDS = bySize({usual: [1, 2], full: [1, 2, 3]});
/** Slow worlds run with these seeds. */
const FEW_SEEDS = bySize({usual: [1], full: [1, 2]});
const reference = findSubject('reference');

/** The reference, whose servers fidget whenever they hear of a term. */
function restless(): Subject {
  const text = fs.readFileSync(path.join(reference.folder, 'terms.ts'), 'utf8');
  return referenceBut('restless', {
    'restless.ts': fs.readFileSync(path.join(__dirname, 'fixtures/restless.ts'), 'utf8'),
    'terms.ts': text
      .replace(/^import /m, "import {fidget} from '#solution/restless';\nimport ")
      .replace(/(function observeTerm.*\n)/, '$1  fidget(server);\n'),
  });
}

describe('one seed', () => {
  const hosts = new Hosts();
  after(() => hosts.close());

  async function run(definition: ScenarioDefinition, subject: Subject, seed: number, host: Host) {
    return runSeed(definition, {subject, host, seed, wholeTrace: true});
  }

  /** Runs on all hosts at once, and returns a digest of each run. */
  async function digests(
    definition: ScenarioDefinition, subject: Subject, seeds = SEEDS,
  ): Promise<string[][]> {
    return Promise.all(seeds.map(async seed => {
      const runs = hosts.all
        .flatMap(([, host]) => IS_FULL_SIZE || host === hosts.process ? [host, host] : [host])
        .map(host => run(definition, subject, seed, host));
      return (await Promise.all(runs)).map(({trace, outcome}) => {
        expect(outcome.failure?.parts.claim).to.equal(undefined);
        return digestOf(trace);
      });
    }));
  }

  function expectOneEach(found: readonly (readonly string[])[]): void {
    for (const ofSeed of found) expect(new Set(ofSeed)).to.have.lengthOf(1);
    expect(new Set(found.flat()), 'seeds').to.have.lengthOf(found.length);
  }

  const chaosIn = (lab: number): ScenarioDefinition =>
    chaosOf(lab, lab < 5 ? roundUnderOneLeader : roundOfElections);

  for (const lab of casesToTest({usual: [4], full: [3, 4, 5]})) {
    it(`gives one trace, whatever goes wrong: lab ${lab}`, async () => {
      expectOneEach(await digests(chaosIn(lab), reference));
    });
  }

  for (const lab of casesToTest({usual: [5], full: [3, 4, 5]})) {
    it(`gives one trace with timers, chance, promises and prints: lab ${lab}`, async () => {
      expectOneEach(await digests(chaosIn(lab), restless(), FEW_SEEDS));
    });
  }

  it('gives one trace with clocks that drift and disks of the student\'s own', async () => {
    expectOneEach(await digests(chaosOf(6, roundOfFaults), reference, FEW_SEEDS));
    expectOneEach(await digests(
      chaosOf(7, roundOfFaults, {snapshotEvery: 5}), reference, FEW_SEEDS));
  });

  it('gives one trace with clients', async () => {
    expectOneEach(await digests(
      chaosOf(7, roundOfFaults, {clients: 2, snapshotBytes: 2_000}), reference, FEW_SEEDS));
  });

  it('gives one trace with a log in a box', async () => {
    expectOneEach(await digests(logChaos, reference));
  });

  it('gives one trace with a network in a box', async () => {
    expectOneEach(await digests(networkChaos, reference));
  });

  it('is enough to see that something did go wrong', async () => {
    const {trace, outcome} = await run(chaosIn(5), reference, 1, hosts.inProcess);
    const kinds = new Set(trace.steps.map(step => step.kind === 'fate' ? step.fate : step.kind));

    expect(outcome.failure?.parts).to.equal(undefined);
    expect([...kinds]).to.include.members([
      'lost', 'duplicated', 'held back', 'cut off', 'receiver is down', 'crash',
    ]);
  });
});
