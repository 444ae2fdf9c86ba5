/**
 * Every order in which messages can arrive, also twice or never, from the shortest story on.
 *
 * Paper: §5.4.2; Figure 3.
 */
import {lab, scenario, section} from '../../harness/scenario';
import {expectAllApplied} from './expectations';

lab(4, 'commit', () => {
  section('Figure 3', 'every schedule', () => {
    scenario('no order of messages commits an entry that can still be lost', {
      name: 'every-commit', points: 2, servers: 3,
      initial: {S1: {log: '1'}, S3: {log: '1'}}, mustReach: ['committed entry'],
    }, async ({cluster, everySchedule}) => {
      await everySchedule({elections: 1, commands: 2, crashes: 0, states: 300});

      await cluster.appoint('S1', {term: 3});
      await cluster.submit('S1', 'x = 1');
      for (let round = 0; round < 2; round++) await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');
    });
  });
});
