/**
 * The reference's learner never stands for election.
 *
 * The lab's tests also accept a learner that stands, so only this file keeps the reference strict.
 * Read next: ../../../../reference/members/configuration.ts.
 */
import {expect} from 'chai';
import type {MemberCluster} from '../../../../harness/protocols/members';
import {
  beginChange, beginWithS1, expectRemovalCommitted, makeChanges, MOMENT_MS, takeSnapshots, termOf,
} from '../../../13-members/b-expectations';
import {runActs} from './broken-runs';
import type {Acts, Mistake} from './broken-runs';

const ANYBODY_STANDS: Mistake = ['anybody-stands', 'configuration', 'wasVoter && ', ''];

async function expectNoStanding(cluster: MemberCluster, server: string): Promise<void> {
  const term = termOf(cluster, server);
  await cluster.startElection(server);
  cluster.expectTerm(server, term);
}

const LEARNER_ACTS: Readonly<Record<string, Acts>> = {
  'after the leader has left': async cluster => {
    await beginWithS1(cluster);
    await makeChanges(cluster, 'S1', 'add S4');
    await beginChange(cluster, 'S1', 'remove S1');
    await expectRemovalCommitted(cluster, 'S1');
    await expectNoStanding(cluster, 'S4');
  },
  'after a restart has made it forget what is committed': async cluster => {
    await beginWithS1(cluster);
    await makeChanges(cluster, 'S1', 'add S4');
    cluster.isolate('S4');
    cluster.crash('S4');
    await cluster.restart('S4');
    await expectNoStanding(cluster, 'S4');
  },
  'although it was a voter before its snapshot': async cluster => {
    await beginWithS1(cluster);
    await makeChanges(cluster, 'S1', 'remove S3', 'add S3');
    await takeSnapshots(cluster, 'S3');
    await beginChange(cluster, 'S1', 'add S4');
    await cluster.runFor(MOMENT_MS);
    cluster.isolate('S3');
    cluster.crash('S3');
    await cluster.restart('S3');
    await expectNoStanding(cluster, 'S3');
  },
};

describe('mayLead of the reference', () => {
  for (const [situation, acts] of Object.entries(LEARNER_ACTS)) {
    it(`keeps a learner from standing ${situation}`, async () => {
      const strict = await runActs(acts);
      const lenient = await runActs(acts, {mistake: ANYBODY_STANDS});

      expect(strict.outcome.verdict, strict.outcome.failure?.parts.claim).to.equal('passed');
      expect(lenient.outcome.failure?.parts.claim).to.match(/^S[34] has currentTerm 2/);
    });
  }
});
