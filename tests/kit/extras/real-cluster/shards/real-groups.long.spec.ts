/** Groups of real servers, whose shards move while clients use them and servers are killed -9. */
import {expect} from 'chai';
import {contradictionIn} from '../../../../../harness/extras/real-cluster/check/contradiction';
import {Moves} from '../../../../../harness/extras/real-cluster/shards/check/moves';
import {ShardsLoad} from '../../../../../harness/extras/real-cluster/shards/check/shards-load';
import {copyOf, edit} from '../../../cli/run-flotilla';
import {bySize, casesToTest} from '../../../full-size';
import {FEW_SERVERS} from '../cluster-sizes';
import {RealGroups} from './real-groups';

const SEED = 11;
const MOVES = 20;
const OPERATIONS_A_MOVE = bySize({usual: 100, full: 500});
/** Each of these hurts another one: the group that hands on, or the one that takes over. */
const MOVES_WITH_A_KILL: ReadonlySet<number> = new Set([3, 7, 11, 15, 19]);
/** Movers that crash after so many questions, and leave the rest to the next one. */
const CRASHES: ReadonlyMap<number, number> = new Map([[2, 4], [6, 5], [10, 6], [14, 3]]);
const SHARDS_IN_USE = [2, 5, 9];

/** What is wrong with the history of clients, while shards move; undefined if nothing is. */
async function wrongAcrossMoves(
  {cluster, options: {subject}}: RealGroups, moveCount: number,
): Promise<string | undefined> {
  const load = new ShardsLoad({cluster, subject, shards: SHARDS_IN_USE, seed: SEED});
  try {
    const moves = new Moves({cluster, load, shards: SHARDS_IN_USE, seed: SEED});
    return await wrongIn(load, moves, moveCount);
  } finally {
    load.abandon();
  }
}

async function wrongIn(
  load: ShardsLoad, moves: Moves, moveCount: number,
): Promise<string | undefined> {
  await load.begin();
  for (let move = 1; move <= moveCount; move++) {
    load.round = Math.floor(move / 2);
    await load.moreAnswers(OPERATIONS_A_MOVE * move - load.answers.count);
    const crashAfter = CRASHES.get(move);
    await moves.move({
      hasKill: MOVES_WITH_A_KILL.has(move), ...crashAfter === undefined ? {} : {crashAfter},
    });
    const verdict = load.answers.judge();
    if (verdict.verdict !== 'violation') continue;
    const {claim, lines} = contradictionIn(verdict, {
      answers: load.answers, happenings: moves.happenings, lookAt: () => '',
    });
    return [claim, ...lines].join('\n');
  }
  await load.end();
  const texts = await load.readAll();
  const verdict = load.answers.judge();
  expect([...load.answers.undecided], 'keys that cannot be judged').to.deep.equal([]);
  expect(load.answers.count).to.be.at.least(OPERATIONS_A_MOVE * moveCount);
  return verdict.verdict === 'ok' && texts.length === 0 ? undefined
    : [verdict.verdict, ...texts].join('\n');
}

describe('groups of real servers', () => {
  let real: RealGroups;

  afterEach(() => real.remove());

  it('lose nothing and do nothing twice, while shards move and servers die', async () => {
    real = await RealGroups.make({holdUnsynced: true});
    await real.start();
    // Three moves have a mover that crashes, and a kill.
    expect(await wrongAcrossMoves(real, bySize({usual: 3, full: MOVES}))).to.equal(undefined);
  });

  const mistakes = [
    ['answers of clients', 'one.data', '(one.data && {...one.data, sessions: {}})'],
    ['keys and values', 'one.data', '(one.data && {...one.data, values: {}})'],
  ] as const;
  for (const [what, kept, left] of casesToTest({usual: mistakes.slice(1), full: mistakes})) {
    it(`are found out if freeze leaves ${what} behind`, async () => {
      const mine = copyOf('reference');
      try {
        edit(mine.path, 'shards/shard-server.ts', `number === one.number ? ${kept} : null`,
          `number === one.number ? ${left} : null`);
        real = await RealGroups.make({subject: mine.path, servers: FEW_SERVERS});
        await real.start();
        expect(await wrongAcrossMoves(real, MOVES)).to.be.a('string');
      } finally {
        mine.clean();
      }
    });
  }
});
