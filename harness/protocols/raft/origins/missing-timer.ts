/**
 * Finds a server or a client that had to act by itself, and had no timer running for that. It also
 * finds election timers that all have the same length.
 *
 * Paper: §5.2; §8 for the client.
 * Promises: it reads only the alarm, which is the earliest deadline of all timers. Code that polls
 * its clock always has one, and is never reported.
 * Read next: index.ts.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import {kvMessage} from './kv-answers';
import {CLIENT_TIMEOUT} from './missing-answer';
import type {StuckCluster} from './missing-link';
import {turnsOf} from './turns';
import type {Turn} from './turns';

type Cluster = Omit<StuckCluster, 'exchanges'>;

const OF_SILENT_LEADERS: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['heartbeats-in-time', 'leader-is-never-silent', 'leader-stays']);
/** The tests allow a leader this many heartbeat intervals between two requests. */
const INTERVALS_MAX = 1.5;
const BEGAN = 'timing.leadershipBegan';
const RESET = 'timing.electionTimerReset';

interface TimedTurn extends Turn {
  /** The time from the input to the alarm after it. Undefined if the trace has lost the alarm. */
  readonly dueInMs: number | undefined;
  readonly wasLeader: boolean;
  readonly isLeader: boolean;
}

export function missingTimer(parts: FailureParts, cluster: Cluster): Origin | undefined {
  const {rule, kind, form = '', instance} = parts;
  const {views, steps} = cluster;
  const first = (find: (server: string) => Origin | undefined): Origin | undefined =>
    views.map(({id}) => find(id)).find(origin => origin !== undefined);
  const hasty = first(id => electionAtStart(id, steps));
  if (hasty !== undefined) return hasty;
  if (OF_SILENT_LEADERS.has(rule)) return first(id => noHeartbeatTimer(id, cluster));
  if (rule === 'client-asks-again' || rule === 'client-gets-an-answer') {
    return noRequestTimer(instance ?? lastCalledBox(steps), steps);
  }
  if (kind !== 'progress' && !form.startsWith('has not stood')) return undefined;
  const leader = views.find(({state}) => state.role === 'leader');
  if (leader !== undefined) return noHeartbeatTimer(leader.id, cluster);
  return first(id => noElectionTimer(id, steps)) ?? sameTimeouts(cluster);
}

export function lastCalledBox(steps: readonly Step[]): string {
  const call = steps.findLast(step => step.kind === 'input' && step.input.kind === 'call');
  return call?.kind === 'input' ? call.box : '';
}

function electionAtStart(server: string, steps: readonly Step[]): Origin | undefined {
  const boot = turnsOf(steps).find(({box, input, effects}) =>
    box === server && input.kind === 'boot' &&
    effects.some(one => one.kind === 'send' && fieldsOf(one.message)?.['type'] === 'RequestVote'));
  return boot && {
    text: `${server} stood for election at t=${boot.atMs}ms, the moment it started.`,
    hint: 'Does start only set the election timer? Does setTimeout get a function that calls ' +
      'server.startElection() later, and not the result of that call?',
    functions: ['timing.start', RESET], steps: boot.sequences.slice(0, 1),
  };
}

function noHeartbeatTimer(
  server: string, {steps, size, nowMs, heartbeatIntervalMs}: Cluster,
): Origin | undefined {
  const limitMs = INTERVALS_MAX * heartbeatIntervalMs;
  const turn = turnsOfLife(server, steps).find(({isLeader, dueInMs = 0, atMs}) =>
    isLeader && dueInMs > limitMs && nowMs - atMs > limitMs);
  if (turn === undefined || size === 1) return undefined;
  const timer = turn.dueInMs === Infinity ? 'it had no timer running'
    : `its next timer was due only ${Math.round(turn.dueInMs ?? 0)}ms later`;
  const shown = turn.sequences.slice(0, 1);
  if (!turn.wasLeader) {
    const hasLed = turnsOfLife(server, steps).some(one => one.isLeader && one.atMs < turn.atMs);
    return {
      text: `${server} became leader at t=${turn.atMs}ms, but after that ${timer}.`,
      hint: 'Does leadershipBegan start a timer, such as setInterval(), with ' +
        'server.settings.heartbeatIntervalMs as its delay?' + (hasLed ? ` ${server} has led ` +
        'before. Does the old handle keep your code from starting a new timer?' : ''),
      functions: [BEGAN], steps: shown,
    };
  }
  const isOfTimer = turn.input.kind === 'timer';
  return {
    text: `Leader ${server} handled ${inputWords(turn)} at t=${turn.atMs}ms, and after that ` +
      `${timer}.`,
    hint: isOfTimer
      ? 'Does the heartbeat timer ring once per server.settings.heartbeatIntervalMs? A timer ' +
        'that does not repeat must set the next one on every path.'
      : 'Which of your functions stops the heartbeat timer of a leader? Does it start a new one?',
    functions: isOfTimer ? [BEGAN, 'timing.@sendHeartbeat']
      : ['timing.resultsReceived', 'timing.entriesAppended', RESET],
    steps: shown,
  };
}

function noElectionTimer(server: string, steps: readonly Step[]): Origin | undefined {
  const turn = sinceWithoutTimer(turnsOfLife(server, steps).map(one =>
    one.isLeader ? {...one, dueInMs: undefined} : one));
  if (turn === undefined) return undefined;
  const {input, atMs, wasLeader} = turn;
  const since = (event: string): string =>
    `${server} has had no timer running since t=${atMs}ms, when ${event}.`;
  if (input.kind === 'boot') {
    return {
      text: since('it started'), functions: ['timing.start', RESET],
      hint: 'Does start set the election timer, just as a reset does? Does a reset stop the old ' +
        'timer before it sets the new one?',
    };
  }
  if (wasLeader) {
    return {
      text: since('it stepped down'), functions: ['timing.leadershipEnded', RESET],
      hint: 'A leader has no election timer running. Does leadershipEnded start one?',
    };
  }
  return input.kind === 'timer' && !changesTerm(turn) ? {
    text: since('its last one rang and started no election'),
    hint: 'Does the election timer call server.startElection() when it runs out, on a follower ' +
      'as well as on a candidate?',
    functions: ['timing.@startElection', RESET],
  } : {
    text: since(`it ${input.kind === 'timer' ? 'stood for election' : `got ${inputWords(turn)}`}`),
    hint: 'Does electionTimerReset set a new timer each time, on a follower as well as on a ' +
      'candidate?',
    functions: [RESET, ...input.kind === 'timer' ? ['election.becomeCandidate'] : []],
  };
}

/** Servers that stand together and wait equally long split the vote for ever. */
function sameTimeouts({views, steps}: Cluster): Origin | undefined {
  const timesByServer = views.map(({id}) => turnsOfLife(id, steps)
    .filter(turn => turn.input.kind === 'timer' && changesTerm(turn)).map(({atMs}) => atMs));
  const [first = 0, second = 0, last] = timesByServer[0]?.slice(-3) ?? [];
  const isRegular = last !== undefined && last - second === second - first;
  const isTogether = timesByServer.every(times => times.at(-1) === last && times.at(-2) === second);
  return !isRegular || !isTogether || views.length === 1 ? undefined : {
    text: `All servers stand for election at the same moment, exactly every ${last - second}ms. ` +
      'So each votes for itself.',
    hint: 'Does each reset draw a new timeout with Math.random(), from T to 2T? Does setTimeout ' +
      'get that number?',
    functions: ['timing.@electionTimeoutMs', RESET],
  };
}

function changesTerm({effects}: Turn): boolean {
  return effects.some(one =>
    one.kind === 'changed' && fieldsOf(one.fields)?.['currentTerm'] !== undefined);
}

/** A timer that receive has stopped is left to missing-answer.ts. */
function noRequestTimer(client: string, steps: readonly Step[]): Origin | undefined {
  const turns = turnsOfLife(client, steps);
  const called = turns.findLastIndex(({input}) => input.kind === 'call');
  const ofOperation = turns.slice(Math.max(0, called));
  const turn = sinceWithoutTimer(ofOperation);
  const isOver = ofOperation.some(({effects}) => effects.some(({kind}) => kind === 'result'));
  if (turn === undefined || isOver || turn.input.kind === 'receive') return undefined;
  const hasAsked = turn.effects.some(one =>
    one.kind === 'send' && kvMessage(one.message)?.type === 'KvRequest');
  if (hasAsked) {
    return {
      text: `${client} sent a request at t=${turn.atMs}ms, and has had no timer running since.`,
      hint: 'Does every side.send() set a timer for side.requestTimeoutMs, also for a retry?',
      functions: ['kv-client.@send', CLIENT_TIMEOUT],
    };
  }
  return turn.input.kind !== 'timer' ? undefined : {
    text: `A timer of ${client} rang at t=${turn.atMs}ms. It sent no request then, and has had ` +
      'no timer running since.',
    hint: 'Does the client send its request again when the timeout or a pause is over?',
    functions: [CLIENT_TIMEOUT, 'kv-client.receive'],
  };
}

/** The first of the last turns after which no timer was running. */
function sinceWithoutTimer(turns: readonly TimedTurn[]): TimedTurn | undefined {
  return turns[turns.findLastIndex(({dueInMs}) => dueInMs !== Infinity) + 1];
}

/** The turns of a box since its last start. */
function turnsOfLife(box: string, steps: readonly Step[]): readonly TimedTurn[] {
  let timed: TimedTurn[] = [];
  let alarmAtMs: number | undefined;
  let isLeader = false;
  for (const turn of turnsOf(steps).filter(one => one.box === box)) {
    if (turn.input.kind === 'boot') [timed, alarmAtMs, isLeader] = [[], Infinity, false];
    // An alarm rings once. The box sets it again if another timer is running.
    if (turn.input.kind === 'timer') alarmAtMs = Infinity;
    const wasLeader = isLeader;
    for (const effect of turn.effects) {
      if (effect.kind === 'arm') alarmAtMs = effect.atMs ?? Infinity;
      const role = effect.kind === 'changed' ? fieldsOf(effect.fields)?.['role'] : undefined;
      if (role !== undefined) isLeader = role === 'leader';
    }
    const dueInMs = alarmAtMs === undefined ? undefined : alarmAtMs - turn.input.nowMs;
    timed.push({...turn, dueInMs, wasLeader, isLeader});
  }
  return timed;
}

function inputWords({input}: Turn): string {
  if (input.kind === 'receive') return `a message from ${input.from}`;
  return input.kind === 'call' ? 'a call' : 'a timeout';
}
