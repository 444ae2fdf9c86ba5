/**
 * The Go labs' scenarios of part 3A: leaders come, stay, and are replaced.
 *
 * Paper: §5.2; the Go labs' 3A.
 * Promises: lab 12 runs these too, so they need no message and no log.
 */
import {section, sharedScenarios} from '../../harness/scenario';
import {STAYS} from './because';
import {forbidElections} from './candidacies';
import {electionPause, shortPause} from './pauses';

export const goLabs3A = sharedScenarios(scenario => {
  section('Go labs', '3A', () => {
    scenario('InitialElection: a leader is elected, and stays leader', {
      points: 0.4, servers: 3, name: 'initial-election',
    }, async ({cluster}) => {
      await cluster.checkOneLeader();
      await cluster.runFor(50);
      cluster.checkTerm();
      forbidElections(cluster, STAYS);

      await electionPause(cluster);
      await electionPause(cluster);

      cluster.checkTerm();
      await cluster.checkOneLeader();
    });

    scenario('ReElection: a leader is replaced, and there is none without a majority', {
      points: 0.3, servers: 3, name: 're-election',
    }, async ({cluster}) => {
      const first = await cluster.checkOneLeader();
      cluster.isolate(first);
      await cluster.checkOneLeader();
      cluster.heal();
      await shortPause(cluster);
      const second = await cluster.checkOneLeader();

      const [companion, third] = cluster.others(second);
      cluster.partition([third!]);
      await electionPause(cluster);
      await electionPause(cluster);
      cluster.checkNoLeader();

      cluster.partition([companion!, third!]);
      await cluster.checkOneLeader();
      cluster.heal();
      await shortPause(cluster);
      await cluster.checkOneLeader();
    });

    scenario('ManyElections: any four of seven servers elect a leader', {
      points: 0.3, servers: 7, name: 'many-elections',
    }, async ({cluster, chance}) => {
      await cluster.checkOneLeader();
      for (let round = 1; round < 10; round++) {
        const away = [1, 2, 3].map(() => chance.pick(cluster.servers));
        cluster.isolate(...new Set(away));
        await shortPause(cluster);
        await cluster.checkOneLeader();
        cluster.heal();
      }
      await shortPause(cluster);
      await cluster.checkOneLeader();
    });
  });
});
