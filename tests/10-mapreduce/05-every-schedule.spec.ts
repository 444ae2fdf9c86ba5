/**
 * Every order in which messages can reach a coordinator and two workers, one of which may crash.
 *
 * Source: skeleton/mapreduce/coordinator.ts.
 */
import {scenario} from '../../harness/protocols/mapreduce';
import {lab, section} from '../../harness/scenario';

lab(10, 'mapreduce', () => {
  section('workers that fail', 'every schedule', () => {
    scenario('no order of messages makes a coordinator count a split twice', {
      points: 0.5, name: 'every-schedule', workers: 2, maps: 3, reduces: 2, isSearched: true,
      about: ['one-task-at-a-time', 'no-task-done-twice', 'time-to-answer'],
      mustReach: ['a finished job'],
    }, async ({everySchedule}) => {
      await everySchedule({states: 20_000});
    });
  });
});
