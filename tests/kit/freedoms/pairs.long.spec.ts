/** Two freedoms that are each allowed are also tried together, unless a page rules that out. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {allFreedoms, groupsOf, groupsWithAllPairs, isFor, layOver} from './lay-over';

describe('pairs of freedoms', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const lab = findLab('timing');
  const allowed = allFreedoms().filter(one => one.forbiddenBy === undefined && isFor(lab, one));

  it('meet in some group if they fit into one server', () => {
    const groups = groupsWithAllPairs(allowed);
    const apart = allowed.flatMap((one, n) => allowed.slice(n + 1).map(other => [one, other]))
      .filter(pair => !groups.some(group => pair.every(one => group.includes(one))));
    expect(apart.filter(pair => groupsOf(pair).length === 1)).to.deep.equal([]);
  });

  it('lose points where the page says that one excludes the other', async () => {
    const pair = ['ignores-earlier-terms', 'deaf-beside-a-leader']
      .map(id => allowed.find(one => one.id === id)!);
    expect(groupsOf(pair)).to.have.length(2);

    const subject = layOver(...pair);
    const {verdict} = await resultOf(registry.find(lab, 'returns'), {subject, host});
    expect(verdict).to.equal('failed');
  });
});
