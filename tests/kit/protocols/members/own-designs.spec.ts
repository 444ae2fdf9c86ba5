/** Lab 13 accepts what the earlier labs accept. */
import {expect} from 'chai';
import {electS1, runActs} from './broken-runs';
import type {Mistake} from './broken-runs';

const COMMITS_BY_ITSELF: Mistake = [
  'commits-by-itself', '../replication', '    state.nextIndex[from] = Math.max(nextIndex,',
  `    require('#solution/commit').advanceCommitIndex(server);
    state.nextIndex[from] = Math.max(nextIndex,`,
];

const ASYNC_START: Mistake =
  ['async-began', 'check-quorum', 'leadershipBegan()', 'async leadershipBegan()'];

describe('lab 13 on other correct designs', () => {
  it('counts only voters if lab 3 calls the advanceCommitIndex of lab 4 itself', async () => {
    const {outcome} = await runActs(async cluster => {
      await electS1(cluster);
      for (const learner of ['S4', 'S5']) {
        await cluster.askToChange('S1', 'add', learner);
        await cluster.runFor(400);
      }
      cluster.partition(['S1', 'S4', 'S5']);
      const {index} = await cluster.submit('S1', 'y');
      await cluster.runFor(100);
      cluster.expectCommitIndex('S1', index - 1);
    }, {mistake: COMMITS_BY_ITSELF});

    expect(outcome.failure?.parts.claim).to.equal(undefined);
  });

  it('lets leadershipBegan be async, as lab 6 does for a loop that waits', async () => {
    const {outcome} = await runActs(electS1, {mistake: ASYNC_START});

    expect(outcome.failure?.parts.claim).to.equal(undefined);
  });
});
