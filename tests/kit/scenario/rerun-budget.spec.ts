/**
 * A report stops repeating runs when it has used up its events.
 *
 * Read next: harness/scenario/rerun-budget.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {FirstRandomFailure} from '../../../harness/runner/first-random-failure';
import {PLAIN} from '../../../harness/report/look';
import {isRandom} from '../../../harness/scenario/definition';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {RerunBudget} from '../../../harness/scenario/rerun-budget';
import {resultOf} from '../../../harness/scenario/results';
import {runSeed} from '../../../harness/scenario/run';
import {allMutants, layOver} from '../mutants/lay-over';

describe('the budget of a report', () => {
  it('pays for its shares, and limits them', () => {
    const whole = new RerunBudget(1_000);
    const [small, large] = [whole.share(300), whole.share(5_000)];
    small.charge(400);
    expect([small.allows(), large.allows(500), large.allows(600)])
      .to.deep.equal([false, true, false]);
  });

  it('is charged for each run, and allows no short run once it is spent', async () => {
    const host = new InProcessHost();
    const subject = layOver(allMutants().find(({id}) => id === 'R16-half-is-a-majority')!);
    const budget = new RerunBudget(10);
    const random = new FirstRandomFailure({subject, host, budget});
    for (const definition of registry.scenariosOf(findLab('commit')).filter(isRandom)) {
      const result = await resultOf(definition, {subject, host, explain: false});
      if (result.verdict !== 'failed') continue;
      random.note(definition, result);
      expect(budget.allows()).to.equal(true);
      await runSeed(definition, {subject, host, budget, seed: result.shown.seed});
      break;
    }
    expect(budget.allows()).to.equal(false);
    expect(await random.inShort(PLAIN)).to.equal(undefined);
    await host.close();
  });
});
