/**
 * Designs that the paper and the handouts allow lose no points.
 *
 * `npm run mutants -- --freedoms` prints a table, and also runs what a rule forbids.
 * Read next: permissions.spec.ts; ../alternatives, whole files that are written differently.
 */
import {expect} from 'chai';
import {isFor, lossesOf} from '../../../harness/tools/freedoms';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/watchdog';
import {allLabs} from '../../../harness/scenario/labs';
import {allFreedoms, groupsOf, layOver} from './lay-over';

/** A group has many freedoms, and each seed tries all of them. */
const SEEDS_MOST = 1;

describe('freedoms', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  after(() => host.close());
  const fair = allFreedoms().filter(({forbiddenBy}) => forbiddenBy === undefined);

  for (const lab of allLabs()) {
    const groups = groupsOf(fair.filter(freedom => isFor(lab, freedom)));
    if (groups.length === 0) continue;
    it(`have full points in lab ${lab.number}`, async () => {
      const losses = await lossesOf(lab, groups, {folder: {layOver}, host, seedsMost: SEEDS_MOST});
      const lines = losses.map(({members, claims}) =>
        [members.map(({id}) => id).join(' with '), ...claims].join('\n  '));
      expect(lines, `${lines.join('\n')}\n`).to.deep.equal([]);
    });
  }
});
