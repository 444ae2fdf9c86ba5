/** A run may go on otherwise from behind any step: the same until then, and other chances after. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {findSubject} from '../../../harness/scenario/subject';
import {Chance} from '../../../harness/world/chance';

describe('a run that goes on otherwise', () => {
  const host = new InProcessHost();
  const subject = findSubject('reference');
  after(() => host.close());

  async function stepsOf(turn?: {steps: number; seed: number}): Promise<readonly string[]> {
    const definition = registry.find(findLab('6'), 'random-three');
    const {outcome, trace} = await runSeed(definition, {
      subject, host, seed: 3, wholeTrace: true,
      prepare: world => turn && world.whenThereAre(turn.steps, () => world.drawAnew(turn.seed)),
    });
    expect(outcome.verdict).to.equal('passed');
    return trace.steps.map(step => JSON.stringify(step));
  }

  it('is the same up to a step, and the same again for the same seed', async () => {
    const whole = await stepsOf();
    for (const steps of [1, Math.floor(whole.length / 2)]) {
      const one = await stepsOf({steps, seed: 1});
      const again = await stepsOf({steps, seed: 1});
      const other = await stepsOf({steps, seed: 2});
      expect(one.slice(0, steps)).to.deep.equal(whole.slice(0, steps));
      expect(one).to.not.deep.equal(whole);
      expect(again).to.deep.equal(one);
      expect(other).to.not.deep.equal(one);
    }
  });

  it('can give a test\'s own stream the draws of another seed', () => {
    const chance = new Chance(1, 'test');
    chance.drawAnew(2);
    expect(chance.fraction()).to.equal(new Chance(2, 'test').fraction());
  });

  it('is the same to its end if it is over before', async () => {
    const whole = await stepsOf();
    expect(await stepsOf({steps: whole.length + 1, seed: 1})).to.deep.equal(whole);
  });
});
