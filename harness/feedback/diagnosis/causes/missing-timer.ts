/**
 * Finds a server that had to act by itself, and had no timer running for that.
 *
 * Paper: §5.2.
 * Read next: turns.ts.
 */
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import {userOf} from '../../../world/lab-failure';
import type {CodeName, Origin} from '../../../world/lab-failure';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {findLostAlarm, reported} from './turns';
import type {Turn} from './turns';

/** The tests allow a leader this many heartbeat intervals between two requests. */
const INTERVALS_MAX = 1.5;
const BEGAN = 'timing.leadershipBegan';
const RESET = 'timing.electionTimerReset';

export function missingTimer(cluster: FailedCluster): Origin | undefined {
  if (!cluster.hasTimers) return undefined;
  const silent = firstFound(cluster.views, view => noHeartbeatTimer(view, cluster));
  if (silent !== undefined || cluster.leader !== undefined) return silent;
  return firstFound(cluster.views, view => noElectionTimer(view, cluster));
}

function noHeartbeatTimer({id}: ServerView, cluster: FailedCluster): Origin | undefined {
  if (cluster.size === 1) return undefined;
  const limitMs = INTERVALS_MAX * cluster.settings.heartbeatIntervalMs;
  let alarmAtMs = -Infinity;
  let role: unknown;
  for (const turn of cluster.currentLife(id)) {
    const wasLeader = role === 'leader';
    role = reported(turn, 'fields')['role'] ?? role;
    const arm = turn.effects.findLast(effect => effect.kind === 'arm');
    if (arm !== undefined || turn.input.kind === 'timer') alarmAtMs = arm?.atMs ?? Infinity;
    const silenceMs = Math.min(alarmAtMs - turn.input.nowMs, cluster.nowMs - turn.atMs);
    if (role !== 'leader' || silenceMs <= limitMs) continue;
    const [event, ...functions] = wasLeader ? leaderEvent(turn) : ['became leader', BEGAN] as const;
    return {
      text: `${id} ${event} at t=${turn.atMs}ms. After that, it had no timer set to fire in time ` +
        'for the next heartbeat.',
      hint: 'Does a timer fire once per server.settings.heartbeatIntervalMs, for as long as the ' +
        'server leads, in every term that it leads?',
      functions, steps: [turn.sequence],
    };
  }
  return undefined;
}

type Event = readonly [words: string, ...handlers: CodeName[]];

function leaderEvent({input}: Turn): Event {
  const beating = userOf('timing', 'sendHeartbeat');
  if (input.kind === 'timer') return ['handled a timeout', BEGAN, beating];
  return ['handled an input', 'timing.resultsReceived', 'timing.entriesAppended', RESET];
}

function noElectionTimer({id}: ServerView, cluster: FailedCluster): Origin | undefined {
  const life = cluster.currentLife(id);
  const turn = findLostAlarm(life);
  if (turn === undefined) return undefined;
  const roles = life.slice(0, life.indexOf(turn)).map(past => reported(past, 'fields')['role']);
  const [event, ...functions] = followerEvent(turn, roles.findLast(role => role !== undefined));
  return {
    text: `${id} has had no timer running since t=${turn.atMs}ms, when ${event}.`,
    hint: 'Does every server that does not lead have an election timer running? Does that timer ' +
      'call server.startElection()?',
    functions, steps: [turn.sequence],
  };
}

function followerEvent(turn: Turn, roleBefore: unknown): Event {
  if (turn.input.kind === 'boot') return ['it started', 'timing.start', RESET];
  if (roleBefore === 'leader') return ['it stepped down', 'timing.leadershipEnded', RESET];
  if (turn.input.kind !== 'timer') return ['it got a message', RESET];
  if ('currentTerm' in reported(turn, 'fields')) {
    return ['it stood for election', RESET, 'election.becomeCandidate'];
  }
  return ['its last one fired and started no election', userOf('timing', 'startElection'), RESET];
}
