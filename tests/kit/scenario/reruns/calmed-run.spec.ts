/** What is left of a failing random world fails for the same reason, and a token brings it back. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {calmedRunOf} from '../../../../harness/scenario/reruns/short-run';
import {
  Sparing, kindsOff, readSpared, writeSpared,
} from '../../../../harness/scenario/reruns/sparing';
import {readToken, writeToken} from '../../../../harness/scenario/token';
import {whatBroke} from '../../../../harness/scenario/reruns/what-broke';
import {allMutants, layOver} from '../../mutants/lay-over';

describe('a random world of lab 7 that fails', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('fails with most of it taken out, and again by its token', async () => {
    const subject = layOver(allMutants().find(({id}) => id === 'b-S1-log-stays')!);
    const definition = registry.find(findLab('7'), 'random-snapshots-three');
    const run = {subject, host, seed: 1};
    const {outcome} = await runSeed(definition, run);

    const calmed = (await calmedRunOf(definition, outcome, run))!;

    expect(whatBroke(calmed.outcome)).to.equal(whatBroke(outcome));
    expect(calmed.outcome.events).to.be.below(outcome.events / 2);
    const {parts, token} = calmed.outcome.failure!;
    const steps = stepsThatMatter({trace: calmed.trace, parts}, 14);
    expect(steps.map(({brief}) => brief).join()).to.include('rewrites its disk');

    const spared = readSpared(readToken(token)!.spared!)!;
    const again = await runSeed(definition, {
      ...run, off: kindsOff(definition, spared), sparing: new Sparing(spared),
    });
    const {virtualMs, events, failure} = again.outcome;
    expect([virtualMs, events]).to.deep.equal([calmed.outcome.virtualMs, calmed.outcome.events]);
    expect(failure!.parts.claim).to.equal(parts.claim);
  });
});

describe('the token of what is left of a run', () => {
  const spared = {
    kinds: [0, 3, 10], acts: {upTo: 160, kept: [3, 37]}, faults: {upTo: 0, kept: []},
  };

  it('says what it spares', () => {
    const token = {lab: 6, name: 'random-three', seed: 7, off: [], version: '0.1.0'};
    const text = writeToken({...token, spared: writeSpared(spared)});
    expect(text).to.equal('6-random-three-s7-short1-03a_4g.3.11_0-v0.1.0');
    expect(readToken(text)).to.deep.equal({...token, spared: '03a_4g.3.11_0'});
    expect(readSpared('03a_4g.3.11_0')).to.deep.equal(spared);
  });

  it('is refused if it is cut off', () => {
    for (const code of ['03a', '03a_4g', '03a_4g_0_0', '_.._0']) {
      expect(readSpared(code), code).to.equal(undefined);
    }
  });
});
