/** A driver that repeats all its messages after every sync fails as cheaply as any other. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {layOver} from '../freedoms/lay-over';

/** The test makes about a thousand calls. Two million notes of them would be 100 MB. */
const NOTES_LENGTH_MAX = 2_000_000;

describe('a driver that awaits no sync, and never empties its list of held messages', () => {
  it('breaks its rule, without a note of every repetition', async () => {
    const id = 'repeats what it has held';
    const subject = layOver({id, change: id, edits: {'driver.ts': [
      ['await this.step(input);\n      await this.sync();', 'await this.step(input);\n' +
        '      void this.sync();'],
      ['    this.held = [];\n', ''],
    ]}});
    const host = new InProcessHost();
    const definition = registry.find(findLab('7'), 'slow-disk');
    const {outcome: {failure}} = await runSeed(definition, {subject, host, seed: 1});
    await host.close();

    const lengths = failure!.trace.steps.map(step =>
      (step.kind === 'effect' && step.effect.kind === 'result' ? step.effect.value.length : 0));
    expect(failure!.parts.rule).to.equal('driver-sends-in-order');
    expect(Math.max(...lengths)).to.be.within(NOTES_LENGTH_MAX / 10, NOTES_LENGTH_MAX);
  });
});
