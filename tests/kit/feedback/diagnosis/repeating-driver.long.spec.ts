/** A driver that repeats all its messages after every sync fails as cheaply as any other. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import type {SeedRun} from '../../../../harness/scenario/run';
import {layOver} from '../../freedoms/lay-over';
import type {Edit} from '../../mutants/edited-text';

/** The test makes about a thousand calls. Two million notes of them would be 100 MB. */
const NOTES_LENGTH_MAX = 2_000_000;
const KEEPS_HELD: Edit = ['    this.held = [];\n', ''];

async function runRepeating(test: string, edit: Edit): Promise<SeedRun> {
  const id = `repeats what it has held in ${test}`;
  const subject = layOver({id, change: id, edits: {'driver.ts': [edit, KEEPS_HELD]}});
  const host = new InProcessHost();
  const run = await runSeed(registry.find(findLab('7'), test), {subject, host, seed: 1});
  await host.close();
  return run;
}

describe('a driver that never empties its list of held messages', () => {
  it('breaks its rule, without a note of every repetition, if it awaits no sync', async () => {
    const {outcome: {failure}} = await runRepeating('slow-disk', [
      'await this.step(input);\n      await this.sync();',
      'await this.step(input);\n      void this.sync();',
    ]);

    const lengths = failure!.trace.steps.map(step =>
      (step.kind === 'effect' && step.effect.kind === 'result' ? step.effect.value.length : 0));
    expect(failure!.parts.rule).to.equal('driver-sends-in-order');
    expect(Math.max(...lengths)).to.be.within(NOTES_LENGTH_MAX / 10, NOTES_LENGTH_MAX);
  });

  it('is not blamed for its records, if it repeats its messages before each append', async () => {
    const {outcome: {failure}} = await runRepeating('long-queue', [
      '    const {disk} = this.parts;\n',
      `    const {disk} = this.parts;
    if (this.mustSync) for (const effect of this.held) this.letOut(effect);
`,
    ]);

    expect(failure!.parts.rule).to.equal('driver-sends-in-order');
  });
});
