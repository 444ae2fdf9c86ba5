/**
 * Every order in which messages can arrive, also twice or never, from the shortest story on.
 *
 * Paper: Figure 3.
 */
import {lab, scenario, section} from '../../harness/scenario';

lab(5, 'election', () => {
  section('Figure 3', 'every schedule', () => {
    scenario('no order of messages elects two leaders in one term', {
      name: 'every-election', points: 3.5, servers: 4, mustReach: ['leader of a later term'],
    }, async ({cluster, everySchedule}) => {
      await everySchedule({elections: 2, commands: 0, crashes: 0, states: 160});
      await cluster.elect('S1');
    });

    scenario('no order of messages makes a leader lose what was committed', {
      name: 'every-leader', points: 2, servers: 3, mustReach: ['committed entry'],
      initial: {S1: {log: '2'}, S2: {log: '1 1'}, S3: {log: '1 1'}},
    }, async ({cluster, everySchedule}) => {
      await everySchedule({elections: 1, commands: 1, crashes: 0, states: 100});
      // Only its log is good enough for everybody.
      await cluster.elect('S1');
    });
  });
});
