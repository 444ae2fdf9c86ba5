/** Mistakes in shards/placement.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(11, 'shards/placement.ts', {
  'A-by-turns': {
    mistake: 'gives out all shards anew, by turns',
    harms: 'nothing',
    edits: [['  for (;;) {', '  return before.map((_, shard) => [...groups].sort()[shard % ' +
                             'groups.length]!);\n  for (;;) {']],
    caughtBy: ['placed-2'],
    says: /which moves \d of 6 shards — \d would do/,
    golden: true,
  },
  'A-in-the-order-given': {
    mistake: 'takes the first of several groups, in the order in which they are named',
    harms: 'progress',
    edits: [[' || (a < b ? -1 : 1)', '']],
    caughtBy: ['placed-8'],
    says: /if they are listed in a different order — the result must not depend on that order\./,
  },
  'A-only-homeless': {
    mistake: 'moves only the shards of groups that have left',
    harms: 'nothing',
    edits: [['if (homeless === -1 && shardsOf(most) - shardsOf(least) <= 1)', 'if (homeless === ' +
                                                                              '-1)']],
    caughtBy: ['placed-1'],
    says: /the counts may differ by at most one\./,
  },
  'A-forgets-the-homeless': {
    mistake: 'leaves shards with groups that are gone',
    harms: 'progress',
    edits: [['groups.includes(group) ? group : null', 'group']],
    caughtBy: ['placed-2'],
    says: /each of the 6 shards must go to one of the groups/,
  },
});
