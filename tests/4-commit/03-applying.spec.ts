/**
 * Stories of commands on their way to the state machines.
 *
 * Paper: §5.3; Figure 2, "Rules for Servers".
 */
import {AWKWARD_VALUES, lab, scenario, section} from '../../harness/scenario';
import {expectAtExtremes} from '../../harness/scenario/extremes';
import {runWithValues} from '../1-log/lost-key';
import {
  expectAllApplied, expectAppliedEntries, expectCommitted, expectLearned, expectNothingCommitted,
  whileLearning,
} from './expectations';
import {VERY_MANY_COMMITS} from './extremes';

const MAJORITY = {
  source: '§5.3',
  text: 'An entry of the leader’s own term is committed once it is on more than half of all ' +
    'servers, and not before.',
};

/** More entries than a server applies at once: the rest waits for its next input. */
const LONG = {log: Array.from({length: 1_001}, () => '1').join(' ')};

lab(4, 'commit', () => {
  section('§5.3', 'from the log to the state machine', () => {
    scenario('every server applies the commands of the leader, in order, once', {
      points: 0.2, servers: 3, name: 'apply',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      for (const command of ['x = 1', 'x = 2', 'x = 3']) await cluster.submit('S1', command);

      await cluster.replicateAndDeliver('S1');
      await cluster.replicateAndDeliver('S1');

      expectAllApplied(cluster, 'S1');
      cluster.expectCommands('S1', ['x = 1', 'x = 2', 'x = 3']);
    });

    scenario('null and other unusual values are commands like any other', {
      points: 0.08, servers: 3, name: 'null-command', cases: 2,
    }, async scene => {
      const values = scene.seed === 1 ? ['x = 1', null, 'x = 2'] : AWKWARD_VALUES;
      await runWithValues(scene, {values}, async ({cluster}, commands) => {
        await cluster.appoint('S1', {term: 1});
        for (const command of commands) await cluster.submit('S1', command);

        await cluster.replicateAndDeliver('S1');
        await cluster.replicateAndDeliver('S1');

        expectAllApplied(cluster, 'S1');
      });
    });

    scenario('followers learn of a commit from the next AppendEntries', {
      points: 0.2, servers: 3, name: 'next-message',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      await cluster.submit('S1', 'x = 1');

      await cluster.replicateAndDeliver('S1');
      expectCommitted(cluster, {S1: 1}, MAJORITY);
      for (const follower of cluster.others('S1')) {
        expectLearned(cluster, {[follower]: 0}, {
          source: 'Figure 2, "AppendEntries RPC"',
          text: 'When S1 sent the entry, it was not committed, and leaderCommit said so.',
        });
      }

      await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');
    });

    scenario('an old heartbeat changes nothing while many entries wait to be applied', {
      points: 0.1, servers: 3, name: 'much-to-apply', initial: {S1: LONG, S2: LONG, S3: LONG},
      about: ['never-goes-back'],
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 2});
      cluster.hold({to: 'S3'});
      await cluster.replicateAndDeliver('S1');
      await cluster.submit('S1', 'x = 1');
      await cluster.replicateAndDeliver('S1');
      await cluster.replicateAndDeliver('S1');

      await whileLearning(cluster, {id: 'S3', index: 1_002},
        () => cluster.release({}, 'newest first'));

      cluster.hold();
      await cluster.replicateAndDeliver('S1');
      await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');
    });

    scenario('tens of thousands of entries are committed at once', {
      points: 0.02, name: 'extremes',
    }, scene => expectAtExtremes(scene, VERY_MANY_COMMITS));

    scenario('in a cluster of one, the leader alone is a majority', {
      points: 0.2, servers: 1, name: 'alone',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      await cluster.submit('S1', 'x = 1');
      await cluster.submit('S1', 'x = 2');

      expectCommitted(cluster, {S1: 2}, MAJORITY);
      expectAllApplied(cluster, 'S1');
    });
  });

  section('§5.3', 'with fewer than all servers', () => {
    scenario('one server that is cut off does not delay the others', {
      points: 0.2, servers: 3, name: 'one-away',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      cluster.isolate('S3');
      for (const command of ['x = 1', 'x = 2', 'x = 3']) await cluster.submit('S1', command);
      await cluster.replicateAndDeliver('S1');
      expectCommitted(cluster, {S1: 3}, MAJORITY);

      cluster.heal();
      await cluster.replicateAndDeliver('S1');
      await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');
    });

    scenario('nothing is committed without a majority, and everything once it is back', {
      points: 0.2, servers: 5, name: 'no-majority',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      await cluster.deliver();
      cluster.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);

      for (let n = 1; n <= 20; n++) {
        await cluster.submit('S1', `x = ${n}`);
        await cluster.replicateAndDeliver('S1');
      }
      expectNothingCommitted(cluster, MAJORITY);

      cluster.heal('S3');
      await cluster.replicateAndDeliver('S1');
      expectCommitted(cluster, {S1: 20}, MAJORITY);
      cluster.heal();
      await cluster.replicateAndDeliver('S1');
      await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');
    });

    scenario('half of the servers are not a majority', {
      points: 0.2, servers: 4, name: 'half',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      await cluster.deliver();
      cluster.partition(['S1', 'S2'], ['S3', 'S4']);
      await cluster.submit('S1', 'x = 1');
      await cluster.replicateAndDeliver('S1');
      expectNothingCommitted(cluster, MAJORITY);

      cluster.partition(['S1', 'S2', 'S3']);
      await cluster.replicateAndDeliver('S1');
      expectCommitted(cluster, {S1: 1}, MAJORITY);
    });
  });

  section('§5.3', 'state machines that fail', () => {
    scenario('if a state machine throws, it gets the next entry, and no entry twice', {
      points: 0.2, servers: 3, name: 'throws',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      for (const server of ['S1', 'S2']) {
        await cluster.makeApplierThrow(server, 2);
        await cluster.makeApplierThrow(server, 3);
      }

      for (const command of ['x = 1', 'x = 1 / 0', 'x = 2', 'x = 3']) {
        await cluster.submit('S1', command);
        await cluster.replicateAndDeliver('S1');
      }
      await cluster.replicateAndDeliver('S1');

      expectAllApplied(cluster, 'S1');
    });

    scenario('a server that restarts applies everything again, from the first entry', {
      points: 0.2, servers: 3, name: 'restarts',
    }, async ({cluster}) => {
      await cluster.appoint('S1', {term: 1});
      await cluster.submit('S1', 'x = 1');
      await cluster.submit('S1', 'x = 2');
      await cluster.replicateAndDeliver('S1');
      await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');

      cluster.crash('S3');
      await cluster.restart('S3');
      expectAppliedEntries(cluster, 'S3', []);

      await cluster.replicateAndDeliver('S1');
      expectAllApplied(cluster, 'S1');
    });
  });
});
