/**
 * A transfer holds up only what would make the log longer.
 *
 * Read next: ../../../../harness/guests/members/earlier-labs.ts.
 */
import {expect} from 'chai';
import type {World} from '../../../../harness/world/world';
import {runActs} from './broken-runs';

describe('the service of a leader that hands over', () => {
  it('gets every request, answers a read, and refuses a write without naming itself', async () => {
    const answers: unknown[] = [];
    const {outcome} = await runActs(async cluster => {
      const world = Reflect.get(cluster, 'world') as World;
      await cluster.letLead('S1');
      await cluster.runFor(100);
      cluster.crash('S3');
      await cluster.submit('S1', null);
      await cluster.askToTransfer('S1', 'S3');
      const asked = [{op: 'set', key: 'x', value: '1'}, {op: 'get', key: 'x'}].map(operation =>
        world.call('S1', 'request', {operation}));
      await cluster.runFor(100);
      answers.push(...asked.map(({value = 'null'}): unknown => JSON.parse(value)));
    }, {service: 'kv'});

    expect(outcome.verdict, outcome.failure?.parts.claim).to.equal('passed');
    expect(answers).to.deep.equal([{ok: false, leaderHint: null}, {ok: true, outcome: null}]);
  });
});
