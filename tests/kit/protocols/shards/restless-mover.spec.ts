/** A mover that reads the register without end is not left running through a long outage. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {layOver} from '../../freedoms/lay-over';

describe('a mover that never writes the next configuration', () => {
  for (const name of ['mover-outage', 'long-frozen']) {
    it(`fails ${name} before the outage begins`, async () => {
      const subject = layOver({id: 'only-reads', change: 'a mover only reads', edits: {
        'shards/mover.ts': [['await configurations.write({current, next: wanted}, version);', '']],
      }});
      const host = new InProcessHost();

      const {outcome} = await runSeed(registry.find(findLab('11'), name), {subject, host, seed: 1});

      await host.close();
      expect(outcome.failure?.parts.rule).to.equal('gets-there-in-time');
      expect(outcome.events).to.be.below(20_000);
    });
  }
});
