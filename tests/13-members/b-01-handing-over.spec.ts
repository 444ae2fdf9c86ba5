/**
 * A leader hands over to a voter of its choice.
 *
 * Source: Ongaro's dissertation, §3.10.
 */
import {scenario} from '../../harness/protocols/members';
import {lab, section} from '../../harness/scenario';
import {
  CATCHES_UP_FIRST, ENDS_WITH_LEADERSHIP, GIVES_UP, HAS_ITS_OWN_TIME, IGNORES_OLD_TIMEOUT_NOW,
  ONLY_THE_TARGET, ONLY_TO_VOTERS, PAUSES,
} from './b-because';
import {
  beginTransfer, beginWithS1, expectCommand, expectTakeover, expectTransferAnswer, handOver,
  loseHeld, MOMENT_MS, settle, termOf, TIMEOUT_NOW,
} from './b-expectations';

const upTo = 'transfer';

lab('13b', 'changes', () => {
  section('dissertation §3.10', 'handing over', () => {
    // With three servers, the old leader's vote would be enough.
    scenario('the target wins the next term, though four servers still hear the leader', {
      points: 0.3, name: 'transfer', servers: 5, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await handOver(cluster, 'S1', 'S4');
      await settle(cluster, 'S4');
    });

    scenario('a target that is behind gets the last entry first', {
      points: 0.4, name: 'transfer-behind', servers: 3, upTo, cases: 2,
    }, async ({cluster, seed}) => {
      const term = await beginWithS1(cluster);
      // In the first case, the entry that S3 lacks is committed. In the second, only S1 has it.
      cluster.hold(seed === 1 ? {type: 'AppendEntries', to: 'S3'} : {type: 'AppendEntries'});
      await cluster.submit('S1', 'y = 1');
      await cluster.runFor(MOMENT_MS);

      await beginTransfer(cluster, 'S1', 'S3');
      await cluster.runFor(2 * MOMENT_MS);
      cluster.expectTerm('S3', term, CATCHES_UP_FIRST);

      cluster.hold();
      await cluster.release();
      await expectTakeover(cluster, 'S3', term);
      await settle(cluster, 'S3');
    });

    scenario('a leader hands over neither to itself nor to a machine that does not vote', {
      points: 0.2, name: 'transfer-invalid', servers: 4, voters: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      for (const target of ['S1', 'S4']) {
        await expectTransferAnswer(cluster, {leader: 'S1', target}, 'invalid', ONLY_TO_VOTERS);
        await expectCommand(cluster, 'S1', 'yes', ONLY_TO_VOTERS);
      }
    });

    scenario('a leader refuses commands while it waits for a dead target, and then gives up', {
      points: 0.3, name: 'transfer-dead', servers: 3, upTo,
    }, async ({cluster}) => {
      const {electionTimeoutMs} = cluster.settings;
      const term = await beginWithS1(cluster);
      cluster.crash('S3');
      await settle(cluster, 'S1', ['S1', 'S2']);

      await beginTransfer(cluster, 'S1', 'S3');
      await expectCommand(cluster, 'S1', 'no', PAUSES);
      await cluster.runFor(0.8 * electionTimeoutMs);
      cluster.expectTerm('S2', term, ONLY_THE_TARGET);
      await expectCommand(cluster, 'S1', 'no', PAUSES);
      await cluster.runFor(0.4 * electionTimeoutMs);
      await expectCommand(cluster, 'S1', 'yes', GIVES_UP);

      await cluster.restart('S3');
      await cluster.runFor(2 * electionTimeoutMs);
      cluster.expectTerm('S1', term, GIVES_UP);
    });

    scenario('a transfer whose TimeoutNow is lost ends in time, and the next one works', {
      points: 0.2, name: 'transfer-lost', servers: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.hold(TIMEOUT_NOW);
      await beginTransfer(cluster, 'S1', 'S2');
      await cluster.runFor(2 * MOMENT_MS);
      await expectCommand(cluster, 'S1', 'no', PAUSES);

      await cluster.runFor(1.1 * cluster.settings.electionTimeoutMs);
      await expectCommand(cluster, 'S1', 'yes', GIVES_UP);

      loseHeld(cluster);
      await handOver(cluster, 'S1', 'S2');
    });

    scenario('a TimeoutNow of an earlier term starts no election', {
      points: 0.2, name: 'transfer-late', servers: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      cluster.hold(TIMEOUT_NOW);
      await beginTransfer(cluster, 'S1', 'S3');
      await cluster.runFor(2 * MOMENT_MS);
      cluster.hold();
      await cluster.letLead('S2');
      await settle(cluster, 'S2');
      const term = termOf(cluster, 'S2');

      await cluster.release();
      await cluster.runFor(MOMENT_MS);
      cluster.expectTerm('S3', term, IGNORES_OLD_TIMEOUT_NOW);
    });

    scenario('a server that gets its leadership back has no transfer left over', {
      points: 0.2, name: 'transfer-back', servers: 3, upTo,
    }, async ({cluster}) => {
      await beginWithS1(cluster);
      await handOver(cluster, 'S1', 'S2');
      await cluster.runFor(MOMENT_MS);
      await handOver(cluster, 'S2', 'S1');
      const term = termOf(cluster, 'S1');

      await expectCommand(cluster, 'S1', 'yes', ENDS_WITH_LEADERSHIP);
      await cluster.runFor(0.5 * cluster.settings.electionTimeoutMs);
      cluster.expectTerm('S1', term, ENDS_WITH_LEADERSHIP);

      cluster.crash('S2');
      await beginTransfer(cluster, 'S1', 'S2');
      await cluster.runFor(0.8 * cluster.settings.electionTimeoutMs);
      await expectCommand(cluster, 'S1', 'no', HAS_ITS_OWN_TIME);
    });
  });
});
