/** Work that a course's scenario does not await fails that scenario, and no other. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {inTurn} from '../../../../harness/scenario/errors/unawaited-work';
import {FAILED, FAILING, fail, failInOneMinute} from '../fixtures/left-work';
import type {Work} from '../fixtures/left-work';

type Body = ScenarioDefinition['body'];

function define(body: Body, more: Partial<ScenarioDefinition> = {}): ScenarioDefinition {
  return {
    lab: 5, labName: 'election', section: '§5', group: 'ours', title: 'ours', points: 1,
    name: 'course-ours', courseFile: '5-election/ours.spec.ts', seeds: [1],
    options: {points: 1, servers: 3}, body, ...more,
  };
}

function leave(work: Work): Body {
  return scene => {
    void work(scene);
    return Promise.resolve();
  };
}

describe('work that a course\'s scenario does not await', () => {
  const subject = findSubject('reference');
  let host: InProcessHost;
  before(() => { host = new InProcessHost(); });
  after(() => host.close());

  async function run(definition: ScenarioDefinition, seed = 1) {
    return (await runSeed(definition, {subject, host, seed})).outcome.failure?.parts;
  }

  for (const [when, work] of Object.entries(FAILING)) {
    it(`fails the test if it asserts ${when}`, async () => {
      expect(await run(define(leave(work)))).to.include({kind: 'contract', claim: FAILED});
    });
  }

  it('gives a verb\'s own failure', async () => {
    const awaited = await run(define(async ({cluster}) => void await cluster.checkOneLeader()));
    const left = await run(define(leave(({cluster}) => cluster.checkOneLeader())));
    expect(left!.claim).to.equal(awaited!.claim);
  });

  it('takes any other error for one of the test', async () => {
    const parts = await run(define(leave(() => Promise.reject(new TypeError('a slip')))));
    expect(parts!.kind).to.equal('kit');
    expect(parts!.testError!.problem).to.equal('a slip');
  });

  it('does not name the file of a hidden test', async () => {
    const parts = await run(define(leave(FAILING['at once']!), {isHidden: true}));
    expect(parts!.claim).to.equal(FAILED);
    expect(JSON.stringify(parts)).to.not.include('left-work');
  });

  it('passes if the test handles the rejection later, or leaves a long timer', async () => {
    expect(await run(define(async ({cluster}) => {
      failInOneMinute();
      const rejected = Promise.reject(new Error('expected'));
      await cluster.elect('S1');
      await rejected.catch(() => undefined);
    }))).to.equal(undefined);
  });

  const failsSeedTwo = define(async ({cluster, seed}) => {
    if (seed === 2) void Promise.resolve().then(fail);
    await cluster.elect('S1');
  }, {seeds: [1, 2, 3]});

  it('is charged to its own seed if several are asked for at once', async () => {
    const all = await Promise.all([1, 2, 3].map(seed => inTurn(() => run(failsSeedTwo, seed))));
    expect(all.map(parts => parts?.claim)).to.deep.equal([undefined, FAILED, undefined]);
    const {shown} = await resultOf(failsSeedTwo, {subject, host, together: 3});
    expect(shown).to.include({verdict: 'failed', seed: 2});
  });
});
