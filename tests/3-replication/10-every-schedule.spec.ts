/**
 * Every order in which messages can arrive, also twice or never, from the shortest story on.
 *
 * Paper: §5.3; Figure 3.
 */
import {lab, scenario, section} from '../../harness/scenario';

lab(3, 'replication', () => {
  section('Figure 3', 'every schedule', () => {
    scenario('the logs stay correct in every order of messages', {
      name: 'every-log', points: 2.5, servers: 3,
      initial: {S1: {log: '1 1 2'}, S2: {log: '1 1 1'}, S3: {log: '1'}},
      mustReach: ['leader whose log all others have'],
    }, async ({cluster, everySchedule}) => {
      await everySchedule({elections: 1, commands: 1, crashes: 0, states: 300});

      await cluster.appoint('S1', {term: 3});
      await cluster.submit('S1', 'x = 1');
      for (let round = 0; round < 2; round++) await cluster.replicateAndDeliver('S1');
      cluster.expectSameLogs('S1', ['S2', 'S3']);
    });
  });
});
