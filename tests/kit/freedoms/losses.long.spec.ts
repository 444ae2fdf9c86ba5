/** `npm run mutants -- --freedoms` names the member of a group that loses points. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {findLosses} from '../../../harness/tools/freedoms';
import type {Freedom} from './freedom';
import {allFreedoms} from './lay-over';

const THROWS: Freedom = {
  id: 'throws', change: 'the network cannot draw a delay',
  edits: {'network.ts': [['this.drawFrom(this.delay);', 'JSON.parse(\'no delay\');']]},
};

describe('a group of freedoms that loses points', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('is bisected, and only the wrong member is named', async () => {
    const others = allFreedoms().filter(({id}) => ['spaces-in-frames', 'draws-more'].includes(id));
    const scenario = registry.find(findLab('network'), 'in-order');

    const losses = await findLosses([...others, THROWS], [scenario], host);

    expect(losses.map(({members}) => members)).to.deep.equal([[THROWS]]);
    expect(losses[0]?.claim).to.match(/^in-order, seed 1: .*SyntaxError/);
  });
});
