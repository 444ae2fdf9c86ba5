/**
 * A correct Timing may ask for votes again, and give up that election, in the same callback.
 *
 * Read next: ../../../../harness/guests/members/member.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {allFreedoms, layOver} from '../../freedoms/lay-over';

describe('a candidate of lab 13 whose election timer runs out', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  it('does not ask for votes once it is a follower again', async () => {
    const subject = layOver(allFreedoms().find(({id}) => id === 'asks-again-then-stands')!);
    const definition: ScenarioDefinition = {
      ...registry.find(findLab('members'), 'transfer'),
      body: async ({cluster}) => {
        cluster.isolate('S1');
        await cluster.startElection('S1');
        cluster.pause('S1');
        await cluster.runFor(3 * cluster.settings.electionTimeoutMs);
        await cluster.resume('S1');
        cluster.expectRole('S1', 'follower');
      },
    };

    const {outcome} = await runSeed(definition, {subject, host, seed: 1});
    expect(outcome.verdict, outcome.failure?.parts.claim).to.equal('passed');
  });
});
