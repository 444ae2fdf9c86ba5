/**
 * Every order of messages while a shard moves from one group to another.
 *
 * Source: skeleton/shards/mover.ts.
 */
import {scenario} from '../../harness/protocols/shards';
import {lab, section} from '../../harness/scenario';

lab(11, 'shards', () => {
  section('movers', 'every schedule', () => {
    scenario('no order of messages loses or doubles what was acknowledged', {
      points: 0.5, name: 'every-schedule', shards: 'G1', movers: 2, clients: 2, isSearched: true,
      mustReach: ['a shard that has moved', 'a command that the new group does'],
      about: ['nobody-keeps-what-left'],
    }, async ({everySchedule}) => {
      await everySchedule({states: 20_000});
    });
  });
});
