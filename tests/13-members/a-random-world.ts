/**
 * Random worlds with fixed voters: links that break in any pattern, and all of lab 6's faults.
 *
 * Promises: progress is demanded only while a quorum of the voters reach each other both ways.
 * Read next: a-04-broken-networks.spec.ts.
 */
import type {MemberCluster} from '../../harness/protocols/members';
import type {ServerId} from '../../harness/raft/messages';
import type {Scene, ScenarioOptions} from '../../harness/scenario';
import {FAULTS, cruelPhase, drift} from '../6-timing/random-world';
import {readAt} from '../6-timing/reads';
import {STAYS_AVAILABLE, UNDISTURBED} from './a-because';
import {commit, expectLeadsFor, listVoters, timeouts, waitFor} from './a-verbs';

type RandomScene = Scene & {readonly cluster: MemberCluster};

/** A leader that stays this many timeouts has a quorum, and has outlasted everybody's trial. */
const LASTING_TIMEOUTS = 3;
const RECOVERY_TIMEOUTS_MAX = 30;

export const CRUEL = {
  conditions: chance => ({
    lossProbability: chance.fraction() * 0.15, duplicationProbability: chance.fraction() * 0.15,
    reorderingProbability: chance.fraction() * 0.2,
    delayMsMin: 0, delayMsMax: chance.between(1, 40), heldMsMin: 10, heldMsMax: 1_200,
  }),
  faults: ['loss', 'duplication', 'reordering', 'delay', 'drift', ...FAULTS],
} satisfies Partial<ScenarioOptions>;

/** In each round a new quorum keeps its links. Every other link may break in either direction. */
export async function breakLinks(
  scene: RandomScene, {rounds}: {readonly rounds: number},
): Promise<void> {
  const {cluster, chance} = scene;
  let leader = await waitForLastingLeader(cluster);
  for (let round = 0; round < rounds; round++) {
    const quorum = drawQuorum(scene, chance.happens(0.6) ? [leader] : []);
    cluster.heal();
    for (const from of listVoters(cluster)) {
      for (const to of listVoters(cluster, from)) {
        const isKept = quorum.includes(from) && quorum.includes(to);
        if (!isKept && chance.happens(0.5)) cluster.cutOneWay(from, to);
      }
    }

    if (quorum.includes(leader)) {
      const durationMs = timeouts(cluster, LASTING_TIMEOUTS);
      await expectLeadsFor(cluster, leader, {durationMs, because: UNDISTURBED});
      scene.reached('leader kept');
      continue;
    }
    const before = leader;
    leader = await waitForLastingLeader(cluster);
    if (leader !== before) scene.reached('leader replaced');
    await commit(cluster, leader, STAYS_AVAILABLE);
    await readAt(cluster, leader);
  }
}

/** After the faults one quorum is left in peace, and then all voters. */
export async function surviveFaults(
  scene: RandomScene, {rounds}: {readonly rounds: number},
): Promise<void> {
  const {cluster, world} = scene;
  drift(scene);
  await cruelPhase(scene, {rounds});

  for (const server of cluster.servers) world.crashAfter(server, () => false);
  cluster.calm();
  await cluster.restart(...cluster.servers.filter(server => !cluster.view(server).isUp));
  await cluster.resume(...cluster.servers.filter(server => world.isPaused(server)));
  const quorum = drawQuorum(scene, []);
  cluster.partition(quorum);
  await cluster.one('a quorum agrees', {servers: quorum.length});

  cluster.heal();
  await cluster.one('all voters agree', {servers: listVoters(cluster).length});
}

function drawQuorum(
  {cluster, chance}: RandomScene, without: readonly ServerId[],
): readonly ServerId[] {
  const size = Math.floor(listVoters(cluster).length / 2) + 1;
  return chance.shuffle(listVoters(cluster, ...without)).slice(0, size);
}

async function waitForLastingLeader(cluster: MemberCluster): Promise<ServerId> {
  let latest = {leader: cluster.leader(), term: -1, sinceMs: cluster.nowMs};
  const hasLasted = (): boolean => {
    const leader = cluster.leader();
    const term = leader === null ? -1 : cluster.view(leader).state.currentTerm;
    if (term !== latest.term) latest = {leader, term, sinceMs: cluster.nowMs};
    return leader !== null && cluster.nowMs - latest.sinceMs >= timeouts(cluster, LASTING_TIMEOUTS);
  };
  await waitFor(cluster, hasLasted, {
    what: `leader that lasts for ${LASTING_TIMEOUTS} election timeouts`,
    withinMs: timeouts(cluster, RECOVERY_TIMEOUTS_MAX), because: STAYS_AVAILABLE,
  });
  return latest.leader!;
}
