/**
 * Commands by the hundred, how long they may take, and requests that are slow on their way.
 *
 * Paper: §5.3.
 * Read next: 05-cost.spec.ts.
 */
import type {TimedCluster} from '../../harness/protocols/raft/cluster/timed-cluster';
import type {RaftMessage, ServerId} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {Because, Scene} from '../../harness/scenario';
import {patternOf} from '../../harness/world/broken-rule';

/** Submits so many commands to a leader, all at this instant, and returns the index of the last. */
export async function submitBurst(
  cluster: TimedCluster, leader: ServerId, count: number,
): Promise<number> {
  let last = 0;
  for (let n = 0; n < count; n++) last = (await cluster.submit(leader, `burst ${n}`)).index;
  return last;
}

/** From now on, requests that carry entries are held back; heartbeats pass. */
export function holdEntries(scene: Scene): void {
  holdRequests(scene, 'with');
}

/** From now on, heartbeats are held back; requests that carry entries pass. */
export function holdHeartbeats(scene: Scene): void {
  holdRequests(scene, 'without');
}

function holdRequests({world}: Scene, entries: 'with' | 'without'): void {
  world.act(`hold AppendEntries ${entries} entries`, {kind: 'hold', type: 'AppendEntries'});
  world.mail.hold(held => {
    const message = JSON.parse(held.message) as Partial<RaftMessage> | null;
    return message?.type === 'AppendEntries' &&
      (message.entries?.length !== 0) === (entries === 'with');
  });
}

interface Duration {
  readonly tookMs: number;
  readonly mostMs: number;
  /** '200 commands, one after the other' */
  readonly what: string;
  readonly why: Because;
  /** Where to look: 'timing.entriesAppended'. */
  readonly functions: readonly string[];
}

/** @throws LabFailure 'contract' if something took longer than it may. */
export function expectQuick(
  cluster: TimedCluster, leader: ServerId, {tookMs, mostMs, what, why, functions}: Duration,
): void {
  if (tookMs <= mostMs) return;
  throw new LabFailure({
    kind: 'contract', rule: 'quick-commands', form: patternOf(what),
    claim: `${leader} took ${tookMs}ms for ${what} — in this network it may take at most ` +
      `${Math.floor(mostMs)}ms.`,
    facts: cluster.whatAllDid(), why, functions,
  });
}

interface Application {
  readonly index: number;
  readonly withinMs: number;
  readonly why?: Because;
  readonly hint?: string;
  /** Where to look: 'timing.entriesAppended'. */
  readonly functions?: readonly string[];
}

/** Waits until a server has applied an index; for no longer than `withinMs`. */
export async function untilApplied(
  cluster: TimedCluster, server: ServerId, {index, withinMs, ...more}: Application,
): Promise<void> {
  await cluster.runUntil(() => cluster.view(server).state.lastApplied >= index, {
    withinMs, what: `entry at index ${index} applied by ${server}`,
    explain: () => ({functions: SENDING, ...more}),
  });
}

const SENDING = ['timing.entriesAppended', 'timing.resultsReceived', 'timing.leadershipBegan'];
