/**
 * Calls that a person types in `flotilla play shards`, and that cannot happen.
 *
 * Read next: ../../../../harness/guests/shards/typed-calls.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';

const GET = 'C1: perform {"operation":{"op":"get","key":"x"},"shard":0}';

describe('a call that cannot happen in lab 11', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const [lines, why, name = 'every-schedule'] of [
    ['C1: ask {"group":"G9"}', 'there is no group G9 here'],
    ['C1: ask', 'it names no group'],
    ['M1: ask {"group":"G1"}', 'M1 does not know ask'],
    ['M1: swap {"groups":["G1","R"]}', 'there is no group R here'],
    ['M1: changeTo {"number":2}', 'a configuration has a number, and a group for each shard'],
    [GET.replace('0', '4'), 'there is no shard 4 here'],
    [GET.replace('get', 'set'), 'there is no such operation'],
    [`${GET}\n${GET}`, 'C1 has an operation under way'],
    [GET, 'C1 does not know perform', 'next'],
  ] as const) {
    it(`is skipped, because ${why}`, async () => {
      const {outcome, trace} = await runSeed({
        ...registry.find(findLab('shards'), name),
        body: scene => scene.story(`${lines}\n100 ms pass`),
      }, {subject: findSubject('reference'), host, seed: 1, wholeTrace: true});
      expect(outcome.failure?.parts.claim).to.equal(undefined);
      const acts = trace.steps.flatMap(step => step.kind === 'act' ? [step.text] : []);
      expect(acts.join('\n')).to.include(`skipped, because ${why}: `);
    });
  }
});
