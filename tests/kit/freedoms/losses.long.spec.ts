/** `npm run mutants -- --freedoms` names the member of a group that loses points. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {lossesOf} from '../../../harness/tools/freedoms';
import type {Freedom} from './freedom';
import {allFreedoms, layOver} from './lay-over';

const THROWS: Freedom = {
  id: 'throws', change: 'the network cannot draw a delay',
  edits: {'network.ts': [['this.drawFrom(this.delay);', 'JSON.parse(\'no delay\');']]},
};

describe('a group of freedoms that loses points', () => {
  const host = new InProcessHost();
  after(() => host.close());

  it('is tried member by member, and only the wrong one is named', async () => {
    const group = [allFreedoms().find(({id}) => id === 'spaces-in-frames')!, THROWS];
    const losses =
      await lossesOf(findLab('network'), [group], {folder: {layOver}, host, seedsMost: 1});
    expect(losses.map(({members}) => members)).to.deep.equal([[THROWS]]);
    expect(losses[0]?.claims.join()).to.include('SyntaxError');
  });
});
