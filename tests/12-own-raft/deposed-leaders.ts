/**
 * Stories in which S1 loses office: it must wait before it stands, and its old votes are worthless.
 *
 * Paper: §5.1, §5.2.
 * Read next: a-02-stories.spec.ts.
 */
import {TIMEOUT_TOLERANCE} from '../../harness/protocols/own-raft/term-rules';
import {LabFailure} from '../../harness/scenario';
import {give} from './story-verbs';
import type {Scene} from './story-verbs';

/** A heartbeat timer that is still set rings within so many intervals. */
const WATCHED_HEARTBEATS = 2;

/**
 * S4 and S5 answer for an election that S1 has won without them, when another server leads.
 *
 * They refuse in the odd cases, and grant in the even ones. S1 is a candidate again in the first
 * two cases, and a follower in the others.
 */
export async function answersAfterVictory({cluster, director, seed}: Scene): Promise<void> {
  const [isRefused, standsAgain] = [seed % 2 === 1, seed <= 2];
  const lateVoters = ['S4', 'S5'];
  director.takeOver();
  await director.stand('S1', ['S2', 'S3']);
  const requests = lateVoters.flatMap(voter => director.heldMail('S1', voter));
  director.lose('S1', lateVoters);
  if (!isRefused) await director.deliverThese(requests);
  const votes = lateVoters.flatMap(voter => director.heldMail(voter, 'S1'));
  for (const voter of lateVoters) director.lose(voter);
  await director.exchange('S1', ['S2', 'S3']);
  director.needs(cluster.leads('S1'), 'make S1 the leader');

  await director.elect('S2', ['S3', 'S4']);
  await director.replicate('S2', ['S1', 'S3']);
  if (standsAgain) {
    await director.stand('S1', ['S2', 'S3']);
    director.lose('S1');
    await director.elect('S3', lateVoters);
  } else {
    await director.heartbeat('S2', lateVoters);
  }
  const isOneTerm = lateVoters.every(voter => cluster.termOf(voter) === cluster.termOf('S1'));
  director.needs(isOneTerm, 'bring S1, S4 and S5 into one term');

  await director.deliverThese(isRefused ? requests : votes);
  if (isRefused) for (const voter of lateVoters) await director.deliver(voter, 'S1');
}

/** S3 has stood for a later term, and so refuses the first heartbeat of S1. */
export async function deposedByAnswer(scene: Scene): Promise<void> {
  const {cluster, director} = scene;
  const reign = await winAndLoseTouch(scene);
  director.lose('S3');
  // The first heartbeat may be the only one that fits into a short election timeout.
  await director.exchange('S1', ['S3'], {until: () => !cluster.leads('S1')});
  await director.heartbeat('S1', ['S3']);
  await director.settle(['S1']);
  await expectElectionTimer(scene, reign, 'an answer of S3');
}

/** S3 lacks a command of S1. So its request deposes S1, and gets no vote that resets a timer. */
export async function deposedByCandidate(scene: Scene): Promise<void> {
  const reign = await winAndLoseTouch(scene);
  await give(scene, 'S1', ['not on S3']);
  scene.director.lose('S1');
  await scene.director.deliver('S3', 'S1');
  await expectElectionTimer(scene, reign, 'a vote request of S3');
}

/** Both times are on the clock of S1. */
interface Reign {
  readonly stoodAtMs: number;
  /** S1 got its last input as a leader at this time. */
  endedAtMs: number;
}

/** S1 wins by the vote of S2, and S3 stands for a later term. The mail of both stays held. */
async function winAndLoseTouch({cluster, director, world}: Scene): Promise<Reign> {
  director.takeOver();
  await director.stand('S1', ['S2']);
  const reign = {stoodAtMs: world.clockOf('S1'), endedAtMs: 0};
  world.observe({
    input: server => {
      if (server === 'S1' && cluster.leads('S1')) reign.endedAtMs = world.clockOf('S1');
    },
  });
  await director.deliver('S1', 'S3');
  director.lose('S3');
  await director.exchange('S1', ['S2'], {until: () => cluster.leads('S1')});
  director.needs(cluster.leads('S1'), 'make S1 the leader');
  await director.stand('S3', ['S2']);
  director.needs(cluster.termOf('S3') > cluster.termOf('S1'), 'bring S3 into a later term');
  return reign;
}

async function expectElectionTimer(scene: Scene, reign: Reign, cause: string): Promise<void> {
  if (!scene.director.needs(!scene.cluster.leads('S1'), `depose S1 by ${cause}`)) return;
  await expectWaitFirst(scene, reign, cause);
  await expectTimeoutLater(scene, cause);
}

/**
 * Figure 2 does not say that stepping down resets the election timer, and many correct servers let
 * it run on while they lead. So S1 is watched only while the timeout of its own election lasts.
 */
async function expectWaitFirst(
  {cluster, director, world}: Scene, {stoodAtMs, endedAtMs}: Reign, cause: string,
): Promise<void> {
  const {heartbeatIntervalMs, electionTimeoutMs} = cluster.timing;
  const timeoutEndMs = stoodAtMs + TIMEOUT_TOLERANCE * electionTimeoutMs;
  const watchEndMs = Math.min(timeoutEndMs, endedAtMs + WATCHED_HEARTBEATS * heartbeatIntervalMs);
  const hasStood = (): boolean => cluster.termOf('S1') > cluster.termOf('S3');
  const leftMs = Math.floor(watchEndMs - world.clockOf('S1'));
  if (leftMs > 0 && !hasStood()) await director.runClocks(['S1'], leftMs, hasStood);
  // A server that asks before it stands needs an answer.
  if (!hasStood()) await director.exchange('S1', ['S2'], {until: hasStood});
  if (!hasStood() || world.clockOf('S1') > timeoutEndMs) {
    const hasWatchedEnough = watchEndMs - endedAtMs >= heartbeatIntervalMs;
    director.needs(hasWatchedEnough, 'depose S1 soon after its election');
    return;
  }
  const afterMs = Math.round(world.clockOf('S1') - endedAtMs);
  throw new LabFailure({
    kind: 'contract', rule: 'former-leader-waits',
    claim: `S1 stood for election ${afterMs}ms after ${cause} made it step down — a former ` +
      `leader waits for an election timeout, here at least ${electionTimeoutMs}ms.`,
    facts: [
      {who: 'S1', what: `owed a heartbeat every ${heartbeatIntervalMs}ms while it led`},
      {who: 'S1', what: `entered term ${cluster.termOf('S1')}`, atMs: cluster.nowMs},
    ],
    why: {
      source: '§5.2, §5.6',
      text: 'Another server is winning an election, or has just won it. A former leader that ' +
        'stands at once deposes that server too, and the cluster stops again.',
    },
    hint: 'Is the heartbeat timer of S1 still set when it becomes a follower? Wherever a later ' +
      'term makes a leader step down, does your code replace that timer with an election timer?',
  });
}

/** Any message counts, because a server may ask before it stands. */
async function expectTimeoutLater({cluster, director}: Scene, cause: string): Promise<void> {
  const term = cluster.termOf('S1');
  const waitMs = 2 * cluster.timing.electionTimeoutMaxMs;
  const hasTimedOut = (): boolean =>
    cluster.termOf('S1') > term || director.heldMail('S1', 'S2').length > 0;
  director.lose('S1');
  await director.runClocks(['S1'], waitMs, hasTimedOut);
  if (hasTimedOut()) return;
  throw new LabFailure({
    kind: 'contract', rule: 'former-leader-times-out',
    claim: `S1 heard no leader for ${waitMs}ms after ${cause} made it step down, and did not ` +
      'stand for election — a former leader times out like any follower.',
    facts: cluster.whatAllDid(),
    why: {
      source: '§5.2; Figure 2, "Followers"',
      text: 'The former leader may be the only server whose log can win the next election.',
    },
    hint: 'Does a leader start its election timer when it steps down?',
  });
}
