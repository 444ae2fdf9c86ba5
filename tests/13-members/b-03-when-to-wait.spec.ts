/**
 * A change waits for a learner, for the change before it, and for a commit in the leader's term.
 *
 * Two stories have `waitsForHarm`. They let a forbidden change through, and show what it destroys.
 * Source: Ongaro's dissertation, §4.1 and §4.2.1; his correction on the raft-dev list, July 2015.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {timeouts, waitFor} from './a-verbs';
import {
  LEARNER_CATCHES_UP, ONE_AT_A_TIME, OWN_COMMIT_FIRST, REPLICATES_TO_MEMBERS,
} from './b-because';
import {
  ask, beginChange, beginWithS1, expectAnswer, expectRefusal, loseHeld, makeChanges, MOMENT_MS,
  settle,
} from './b-expectations';

const upTo = 'changes';

lab('13b', 'changes', () => {
  section('dissertation §4.1', 'when to wait', () => {
    scenario('a learner is promoted only when it has every committed entry', {
      points: 0.3, name: 'learner-behind', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4');
      cluster.isolate('S4');
      await settle(cluster, 'S1', ['S1', 'S2', 'S3']);
      await expectRefusal(cluster, 'promote S4', 'behind', LEARNER_CATCHES_UP);

      cluster.heal();
      await settle(cluster, 'S1');
      await makeChanges(cluster, 'S1', 'promote S4');
    });

    scenario('a change does not wait for commands that are on their way', {
      points: 0.2, name: 'change-under-load', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      for (const change of ['add S4', 'promote S4', 'remove S2'] as const) {
        cluster.hold({type: 'AppendEntries'});
        await cluster.submit('S1', 'y = 1');
        await beginChange(cluster, 'S1', change);
        cluster.hold();
        await cluster.release();
        await settle(cluster, 'S1');
      }
    });

    scenario('a change does not wait for a command that followed the change before it', {
      points: 0.05, name: 'command-between', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      const wait = {withinMs: timeouts(cluster, 1), because: REPLICATES_TO_MEMBERS};
      await beginWithS1(cluster);
      await beginChange(cluster, 'S1', 'add S4');
      const {index} = cluster.configurationOf('S1');
      await waitFor(cluster, () => cluster.view('S2').log.length >= index,
        {...wait, what: `copy of index ${index} on S2`});

      cluster.hold({type: 'AppendEntries'});
      await cluster.submit('S1', 'y = 1');
      await waitFor(cluster, () => cluster.view('S1').state.commitIndex >= index,
        {...wait, what: `commit of index ${index}`});

      await beginChange(cluster, 'S1', 'remove S4');
    });

    // Without S4 and S5, the two servers S1 and S2 are a quorum. So are S3, S4 and S5, of all five.
    scenario('a second change waits for the first, or two quorums share no server', {
      points: 0.5, name: 'two-changes', servers: 5, upTo, waitsForHarm: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
      await beginChange(cluster, 'S1', 'remove S4');
      const answer = await ask(cluster, 'S1', 'remove S5');
      await cluster.runFor(2 * MOMENT_MS);

      await cluster.letLead('S5');
      expectAnswer(cluster, {leader: 'S1', asked: 'remove S5', answer}, 'busy', ONE_AT_A_TIME);
      cluster.heal();
      await cluster.one('y = 1', {servers: 5});
    });

    /*
     * S1 to S4 vote. Each leader makes one change, and neither hears of the other's:
     *   S1 promotes S5   voters S1 S2 S3 S4 S5   quorum S1 S4 S5
     *   S2 removes S1    voters    S2 S3 S4      quorum S2 S3
     */
    scenario('the bug of 2015: a new leader’s change waits, or a committed entry is lost', {
      points: 0.5, name: 'bug-of-2015', servers: 5, voters: 4, upTo, waitsForHarm: true,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S5');
      cluster.partition(['S1', 'S5'], ['S2', 'S3', 'S4']);
      await beginChange(cluster, 'S1', 'promote S5');

      cluster.hold({type: 'AppendEntries', to: 'S4'});
      await cluster.letLead('S2');
      await cluster.submit('S2', 'y = 1');
      const answer = await ask(cluster, 'S2', 'remove S1');
      await cluster.runFor(2 * MOMENT_MS);

      cluster.crash('S1');
      cluster.partition(['S1', 'S4', 'S5'], ['S2', 'S3']);
      loseHeld(cluster);
      await cluster.restart('S1');
      await cluster.letLead('S1');
      expectAnswer(cluster, {leader: 'S2', asked: 'remove S1', answer}, 'busy', OWN_COMMIT_FIRST);
      cluster.heal();
      await cluster.one('y = 2', {servers: 5});
    });

    scenario('every kind of change waits for both commits, and no longer', {
      points: 0.25, name: 'busy', servers: 6, voters: 3, upTo,
    }, async ({cluster}) => {
      const changes = ['remove S3', 'promote S4', 'remove S4', 'add S6'] as const;
      await beginWithS1(cluster);
      await makeChanges(cluster, 'S1', 'add S4', 'add S5');
      cluster.hold({type: 'AppendEntriesResults', from: 'S1'});
      cluster.switchOff('S3');
      await cluster.letLead('S2');
      await cluster.runFor(MOMENT_MS);
      for (const change of changes) await expectRefusal(cluster, change, 'busy', OWN_COMMIT_FIRST);

      cluster.hold();
      await cluster.release();
      await settle(cluster, 'S2', cluster.others('S3', 'S6'));
      await beginChange(cluster, 'S2', 'promote S5');
      for (const change of changes) await expectRefusal(cluster, change, 'busy', ONE_AT_A_TIME);

      await settle(cluster, 'S2', cluster.others('S3', 'S6'));
      await makeChanges(cluster, 'S2', 'promote S4');
    });
  });
});
