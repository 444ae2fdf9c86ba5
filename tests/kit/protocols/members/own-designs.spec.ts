/** Lab 13 accepts what the earlier labs accept. */
import {expect} from 'chai';
import {electS1, runActs} from './broken-runs';
import type {Mistake} from './broken-runs';

const COMMITS_BY_ITSELF: Mistake = [
  'commits-by-itself', '../replication', '    state.nextIndex[from] = Math.max(nextIndex,',
  `    require('#solution/commit').advanceCommitIndex(server);
    state.nextIndex[from] = Math.max(nextIndex,`,
];

/** A re-export compiles to such a getter, which nobody can replace. */
const RE_EXPORTS: Mistake = [
  're-exports', '../commit', 'export function advanceCommitIndex(',
  `Object.defineProperty(exports, 'advanceCommitIndex', {enumerable: true, get: () => ofLab4});
  function ofLab4(`,
];

const REUSES_LAB_4: Mistake = [
  'reuses-lab-4', 'quorum', '  const {state, self, others} = server;',
  `  const {state, self, others, configuration: {voters: servers}} = server;
  if (servers.includes(self)) {
    return require('#solution/commit').advanceCommitIndex({state, self, servers});
  }`,
];

const COMMITTERS = [
  ['lab 3 calls the advanceCommitIndex of lab 4 itself', COMMITS_BY_ITSELF],
  ['commit.ts takes advanceCommitIndex from another file', RE_EXPORTS],
  ['quorum.ts gives the voters to the advanceCommitIndex of lab 4', REUSES_LAB_4],
] as const;

const ASYNC_START: Mistake =
  ['async-began', 'check-quorum', 'leadershipBegan()', 'async leadershipBegan()'];

describe('lab 13 on other correct designs', () => {
  for (const [design, mistake] of COMMITTERS) {
    it(`counts only voters if ${design}`, async () => {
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
      }, {mistake});

      expect(outcome.failure?.parts.claim).to.equal(undefined);
    });
  }

  it('lets the new voters confirm a read that arrived before a change', async () => {
    let answer: string | undefined;
    const {outcome} = await runActs(async cluster => {
      await electS1(cluster);
      cluster.partition(['S1', 'S2']);
      const read = cluster.beginRead('S1');
      await cluster.askToChange('S1', 'remove', 'S4');
      await cluster.runFor(200);
      answer = read.value;
    }, {voters: 4});

    expect(outcome.failure?.parts.claim).to.equal(undefined);
    expect(answer).to.include('lastApplied');
  });

  it('lets leadershipBegan be async, as lab 6 does for a loop that waits', async () => {
    const {outcome} = await runActs(electS1, {mistake: ASYNC_START});

    expect(outcome.failure?.parts.claim).to.equal(undefined);
  });
});
