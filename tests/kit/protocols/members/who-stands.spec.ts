/**
 * The reference's learner never stands, and its removed voter stands where it alone can win.
 *
 * The lab's tests also accept a learner that stands, so only this file keeps the reference strict.
 * Read next: ../../../../reference/members/configuration.ts.
 */
import {expect} from 'chai';
import type {MemberCluster} from '../../../../harness/protocols/members';
import {
  beginChange, beginWithS1, expectLeaderAmong, expectRemovalCommitted, makeChanges, MOMENT_MS,
  takeSnapshots, termOf,
} from '../../../13-members/b-expectations';
import {runActs} from './broken-runs';
import type {Acts, Mistake} from './broken-runs';

const ANYBODY_STANDS: Mistake = ['anybody-stands', 'configuration', 'wasVoter && ', ''];

const OVERLOOKS_THE_SNAPSHOT: Mistake = [
  'overlooks-the-snapshot', 'configuration', 'configurationAt(server, index - 1)',
  '(server.membersAt(index - 1) ?? server.firstConfiguration)',
];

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

/** Only the snapshot says that S4 was a voter. S2 and S3 need its vote, but have shorter logs. */
async function leaveAfterSnapshot(cluster: MemberCluster): Promise<void> {
  await beginWithS1(cluster);
  await makeChanges(cluster, 'S1', 'add S4', 'promote S4');
  await cluster.letLead('S4');
  await cluster.one('y = 1', {servers: 4});
  await takeSnapshots(cluster, 'S4');
  cluster.switchOff('S1');
  cluster.isolate('S4');
  await beginChange(cluster, 'S4', 'remove S4');
  await cluster.runFor(MOMENT_MS);
  cluster.crash('S4');
  await cluster.restart('S4');
  cluster.heal();

  await expectLeaderAmong(cluster, ['S4']);
  await expectRemovalCommitted(cluster, 'S4');
  cluster.expectRole('S4', 'follower');
}

describe('mayLead of the reference', () => {
  for (const [situation, acts] of Object.entries(LEARNER_ACTS)) {
    it(`keeps a learner from standing ${situation}`, async () => {
      const strict = await runActs(acts);
      const lenient = await runActs(acts, {mistake: ANYBODY_STANDS});

      expect(strict.outcome.verdict, strict.outcome.failure?.parts.claim).to.equal('passed');
      expect(lenient.outcome.failure?.parts.claim).to.match(/^S[34] has currentTerm 2/);
    });
  }

  it('lets a removed voter stand whose promotion is in its snapshot', async () => {
    const options = {servers: 4, isPlayed: false};
    const right = await runActs(leaveAfterSnapshot, options);
    const wrong = await runActs(leaveAfterSnapshot, {...options, mistake: OVERLOOKS_THE_SNAPSHOT});

    expect(right.outcome.verdict, right.outcome.failure?.parts.claim).to.equal('passed');
    expect(wrong.outcome.failure?.parts.claim).to.match(/^No election won by S4/);
  });
});
