/**
 * The stories of lab 13a that work with any number of voters. The hidden tests vary the clusters.
 *
 * Read next: a-01-quorum.spec.ts.
 */
import type {Because} from '../../harness/scenario';
import {readAt} from '../6-timing/reads';
import {
  HAS_LEADER, KEEPS_LEADING, STEPS_DOWN, TRIAL_SUCCEEDS, VOTERS_COMMIT,
} from './a-because';
import type {MemberScene} from './a-played-messages';
import {
  commit, expectLeadsFor, listVoters, timeouts, waitForLeader, waitForStepDown, withoutNewTerm,
} from './a-verbs';

/** As many voters crash as a quorum can spare, the leader among them. */
export async function goOnWithBareQuorum({cluster}: MemberScene, because: Because): Promise<void> {
  const first = await waitForLeader(cluster, because);
  await commit(cluster, first, VOTERS_COMMIT);
  await cluster.runFor(2 * cluster.settings.heartbeatIntervalMs);

  const quorumSize = Math.floor(listVoters(cluster).length / 2) + 1;
  const survivors = listVoters(cluster, first).slice(0, quorumSize);
  cluster.switchOff(...listVoters(cluster, ...survivors));
  const second = await waitForLeader(cluster, because, survivors);

  await commit(cluster, second, VOTERS_COMMIT);
  await readAt(cluster, second);
}

/** One follower loses its link to the leader. At first its log is still as good as any. */
export async function halfBreakSwitch({cluster}: MemberScene): Promise<void> {
  const leader = await waitForLeader(cluster, TRIAL_SUCCEEDS);
  const [follower = ''] = listVoters(cluster, leader);
  await cluster.one('before', {servers: listVoters(cluster).length});

  await withoutNewTerm(cluster, HAS_LEADER, async pass => {
    cluster.partition(listVoters(cluster, leader), listVoters(cluster, follower));
    await pass(timeouts(cluster, 6));
    await commit(cluster, leader, VOTERS_COMMIT);
    await pass(timeouts(cluster, 2));

    cluster.heal();
    await pass(timeouts(cluster, 2));
  });
  await cluster.one('after', {servers: listVoters(cluster).length});
}

/** The leader's heartbeats still arrive, but no answer gets back. */
export async function replaceDeafLeader({cluster}: MemberScene): Promise<void> {
  const deaf = await waitForLeader(cluster, TRIAL_SUCCEEDS);
  const followers = listVoters(cluster, deaf);
  await commit(cluster, deaf, VOTERS_COMMIT);
  await expectLeadsFor(cluster, deaf, {durationMs: timeouts(cluster, 2.3), because: KEEPS_LEADING});

  for (const follower of followers) cluster.cutOneWay(follower, deaf);
  await waitForStepDown(cluster, deaf, STEPS_DOWN);

  const next = await waitForLeader(cluster, TRIAL_SUCCEEDS, followers);
  await commit(cluster, next, VOTERS_COMMIT);
}
