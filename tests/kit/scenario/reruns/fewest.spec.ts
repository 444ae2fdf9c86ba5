/** What is left of a list is enough, and nothing in it is there without need. */
import {expect} from 'chai';
import {fewest} from '../../../../harness/scenario/reruns/fewest';

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];

describe('fewest', () => {
  it('finds the members that are needed, in their order', async () => {
    for (const needed of ['c', 'az', 'mno', 'bdfhjl', '']) {
      const {found, asked} = await tried(some => [...needed].every(one => some.includes(one)));
      expect(found.join('')).to.equal(needed);
      expect(asked, needed).to.be.below(120);
    }
  });

  it('takes out two that are there only for each other', async () => {
    const {found} = await tried(some =>
      some.includes('k') && some.includes('c') === some.includes('x'));
    expect(found.join('')).to.equal('k');
  });

  it('asks no more often than it may, and keeps what is enough', async () => {
    const {found, asked} = await tried(some => some.includes('q'), 3);
    expect(asked).to.equal(3);
    expect(found).to.include('q');
  });
});

async function tried(
  isEnough: (some: readonly string[]) => boolean, runsMost = 500,
): Promise<{found: readonly string[]; asked: number}> {
  let asked = 0;
  const found = await fewest(LETTERS, some => {
    asked++;
    return Promise.resolve(isEnough(some) ? some : undefined);
  }, runsMost);
  return {found, asked};
}
