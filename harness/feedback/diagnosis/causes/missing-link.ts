/**
 * Finds out why something never happened. An entry is sent, stored, committed and applied, and then
 * its client is answered. The first of these links that is missing is the one to look at.
 *
 * Paper: §5.3; §8 for the answer.
 * Promises: a link is named only if its server had the chance: the message arrived, or there was
 * time to send it. Servers that are down, cut off or played by the test are never the cause.
 * Read next: exchanges.ts; missing-answer.ts, for the last link.
 */
import {userOf} from '../../../world/lab-failure';
import type {Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import {traceCutAtMs} from '../../../world/trace';
import type {Step} from '../../../world/trace';
import {counted} from '../../../world/text-layout';
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import {onLink} from './exchanges';
import type {Message, Passage} from './exchanges';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';

/** A follower that lacks an entry, and what its leader has sent it since it has that entry. */
interface Gap {
  readonly leader: ServerView;
  readonly follower: ServerView;
  readonly index: number;
  readonly requests: readonly Passage[];
  /** The start of the trace, if that is cut and may lack some of these requests. */
  readonly knownFromMs: number | undefined;
}

/** One refusal is how a leader finds its follower's log. So many of one request are a loop. */
const SAME_REFUSALS_MOST = 3;
const RESULTS = 'replication.receiveAppendEntriesResults';
const SENDING = ['timing.entriesAppended', 'timing.resultsReceived', 'timing.leadershipBegan'];
const RESENDING = [userOf('timing', 'sendHeartbeat'), userOf('timing', 'rpcTimeoutMs')];

/** Undefined if nobody leads, or if every link holds. */
export function missingLink(cluster: FailedCluster): Origin | undefined {
  const {leader} = cluster;
  if (leader === undefined) return undefined;
  const followers = cluster.views.filter(({id, state}) => id !== leader.id &&
    leader.voters?.includes(id) !== false &&
    state.currentTerm <= leader.state.currentTerm && !cluster.exchanges.isBlocked(leader.id, id));
  return firstFound(followers, follower => notStored(leader, follower, cluster)) ??
    notCommitted(leader, followers, cluster) ??
    firstFound(followers, follower => notLearned(leader, follower, cluster)) ??
    firstFound(cluster.views, notApplied);
}

function notStored(
  leader: ServerView, follower: ServerView, cluster: FailedCluster,
): Origin | undefined {
  const index = sharedLength(leader, follower) + 1;
  if (index > leader.log.length) return undefined;
  const since = cluster.steps.findLast(step => storesEntry(step, leader.id, index));
  const isNew = ({message, sequence}: Passage): boolean => sequence > (since?.sequence ?? -1) &&
    'leaderId' in message && message.term === leader.state.currentTerm;
  const {exchanges: {sent, arrived}, nowMs, hasTimers, settings} = cluster;
  const resendMs = settings.rpcTimeoutMs + 2 * settings.heartbeatIntervalMs;
  const requests = onLink(sent, leader.id, follower.id).filter(isNew);
  const knownFromMs = since === undefined ? traceCutAtMs(cluster.steps) : undefined;
  const gap = {leader, follower, index, requests, knownFromMs};
  const refused = refusedAgain(gap, cluster);
  if (refused !== undefined) return refused;
  if (onLink(arrived, leader.id, follower.id).some(one => isNew(one) && fits(one.message, gap))) {
    const isSnapshot = index <= leader.state.lastIncludedIndex;
    return {
      text: `Entry ${index} was sent to ${follower.id} and arrived, but it was not stored.`,
      functions: [
        isSnapshot ? 'compaction.handleInstallSnapshot' : 'replication.handleAppendEntries',
      ],
    };
  }
  const lastTry = requests.findLast(({message}) => carries(message, index));
  const hadChance = !hasTimers ? lastTry === undefined && requests.length > 0
    : nowMs - (lastTry?.atMs ?? since?.atMs ?? 0) > resendMs;
  return hadChance ? notSent(gap, lastTry, hasTimers) : undefined;
}

function refusedAgain({leader, follower, index}: Gap, cluster: FailedCluster): Origin | undefined {
  const last = onLink(cluster.exchanges.arrived, follower.id, leader.id).slice(-SAME_REFUSALS_MOST)
    .map(({message}) => message.type === 'AppendEntriesResults' && !message.success &&
      message.term === leader.state.currentTerm ? message.prevLogIndex : undefined);
  const nextIndex = leader.state.nextIndex[follower.id] ?? 0;
  const isStuck = nextIndex > index && last.length === SAME_REFUSALS_MOST &&
    last.every(prevLogIndex => prevLogIndex === nextIndex - 1);
  return !isStuck ? undefined : {
    text: `${follower.id} lacks entry ${index}. It refuses again and again, and ` +
      `${leader.id} keeps its nextIndex at ${nextIndex}.`,
    functions: [RESULTS],
  };
}

function notSent(gap: Gap, lastTry: Passage | undefined, isTimed: boolean): Origin | undefined {
  const {leader, follower: {id}, index, requests, knownFromMs} = gap;
  const {nextIndex: {[id]: nextIndex = 0}, lastIncludedIndex} = leader.state;
  // The leader may still be on its way back through the follower's log.
  if (nextIndex > index && !isTimed) return undefined;
  const later = requests.filter(({sequence}) => sequence > (lastTry?.sequence ?? -1));
  const unsent = knownFromMs === undefined ? `was never sent to ${id}`
    : `has not been sent to ${id} since t=${knownFromMs}ms or earlier`;
  const what = lastTry === undefined ? `Entry ${index} ${unsent}`
    : `Entry ${index} was last sent to ${id} at t=${lastTry.atMs}ms, without success`;
  const text = `${what}. Its nextIndex is ${nextIndex}, and ${leader.id} has sent it ` +
    `${later.length === 0 ? 'nothing' : `${counted(later.length, 'request')} without the entry`}.`;
  const last = later.at(-1)?.message;
  if (last?.type === 'InstallSnapshot') {
    return {text, functions: ['compaction.receiveInstallSnapshotResults']};
  }
  const isStale = last?.type === 'AppendEntries' && last.entries.length > 0;
  if (isStale) return {text, functions: [RESULTS]};
  const making = nextIndex <= lastIncludedIndex ? 'compaction.installSnapshotFor'
    : 'replication.appendEntriesFor';
  if (!isTimed) return {text, functions: [making]};
  if (last === undefined) return {text, functions: SENDING};
  // The heartbeat timer had the last chance. It sends what all other functions have left out.
  const timing = [...RESENDING, ...SENDING];
  return {text, functions: nextIndex <= lastIncludedIndex ? [making, ...timing] : timing};
}

function notCommitted(
  leader: ServerView, followers: readonly ServerView[], cluster: FailedCluster,
): Origin | undefined {
  const {exchanges} = cluster;
  const {id, log, state: {commitIndex, currentTerm, matchIndex}} = leader;
  const index = log.findIndex(({term}, n) => n >= commitIndex && term === currentTerm) + 1;
  if (index === 0) return undefined;
  const what = `Entry ${index} is stored on a majority, but it was not committed`;
  const holders = Object.keys(matchIndex).filter(one => one !== id && matchIndex[one]! >= index);
  if (cluster.isMajorityWith(id, holders)) {
    return {text: `${what}, though the matchIndex of ${id} shows that ` +
      'majority.', functions: ['commit.advanceCommitIndex']};
  }
  const confirming = followers.filter(follower => onLink(exchanges.arrived, follower.id, id)
    .some(({message}) => message.type === 'AppendEntriesResults' && message.success &&
      message.term === currentTerm && message.matchIndex >= index));
  return !cluster.isMajorityWith(id, confirming.map(follower => follower.id)) ? undefined : {
    text: `${what}. The confirmations arrived, but the matchIndex of ${id} does not show them.`,
    functions: [RESULTS],
  };
}

function notLearned(
  leader: ServerView, follower: ServerView, {exchanges}: FailedCluster,
): Origin | undefined {
  const index = follower.state.commitIndex + 1;
  const last = onLink(exchanges.arrived, leader.id, follower.id).at(-1)?.message;
  if (last?.type !== 'AppendEntries' || last.term !== follower.state.currentTerm) return undefined;
  const confirmed = last.prevLogIndex + last.entries.length;
  const wasTold = Math.min(last.leaderCommit, confirmed) >= index &&
    confirmed <= sharedLength(leader, follower) && follower.state.leaderId === leader.id;
  return !wasTold ? undefined : {
    text: `Entry ${index} is committed and ${follower.id} was told so, but its commitIndex is ` +
      `still ${index - 1}.`,
    functions: ['commit.learnCommitIndex'],
  };
}

function notApplied({id, state: {commitIndex, lastApplied}}: ServerView): Origin | undefined {
  return lastApplied >= commitIndex ? undefined : {
    text: `${id} knows that entry ${lastApplied + 1} is committed, but it has not applied it.`,
    functions: ['commit.takeCommitted'],
  };
}

function sharedLength({log}: ServerView, other: ServerView): number {
  const differs = log.findIndex(({term}, n) => other.log[n]?.term !== term);
  return differs === -1 ? log.length : differs;
}

function storesEntry(step: Step, server: string, index: number): boolean {
  if (step.kind !== 'effect' || step.box !== server || step.effect.kind !== 'changed') return false;
  const {from} = fieldsOf(step.effect.log ?? '') ?? {};
  return typeof from === 'number' && from <= index;
}

function carries(message: Message, index: number): boolean {
  if (message.type === 'InstallSnapshot') return message.lastIncludedIndex >= index;
  return message.type === 'AppendEntries' && message.prevLogIndex < index &&
    index <= message.prevLogIndex + message.entries.length;
}

/** Whether a follower must take the entry from this message. */
function fits(message: Message, {follower, index}: Gap): boolean {
  return carries(message, index) && 'term' in message && message.term >= follower.state.currentTerm;
}
