/**
 * Finds a heartbeat timer that runs, but leaves out some followers.
 *
 * Read next: missing-timer.ts, for a timer that does not run.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {Exchanges, traceCutAtMs} from './exchanges';
import {turnsOf} from './turns';

const SILENCE_RULES: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['heartbeats-in-time', 'leader-is-never-silent', 'quick-commands']);
/** Each follower may have a timer of its own, so a single round proves nothing. */
const MISSED_ROUNDS = 3;

/** Undefined unless the failure names a server that no leader has ever sent a request. */
export function forgottenFollower(
  {rule, claim}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const isSilent = SILENCE_RULES.has(rule) || rule === 'heartbeats-at-once';
  if (!isSilent || traceCutAtMs(steps) !== undefined) return undefined;
  const requests = new Exchanges(steps).sent.filter(one => one.message.type === 'AppendEntries');
  const last = requests.at(-1);
  const forgotten = views.find(({id}) =>
    claim.includes(id) && requests.every(({from, to}) => from !== id && to !== id));
  return last && forgotten && {
    text: `${last.from} has sent AppendEntries to ${last.to}, but never to ${forgotten.id}.`,
    hint: 'Does your list of followers hold every server except server.self? Does each loop ' +
      'over it run to the end?',
    functions: ['timing.@servers', 'timing.@sendHeartbeat', 'timing.leadershipBegan'],
    steps: [last.sequence],
  };
}

export function skippedFollower(
  {rule, claim}: FailureParts, steps: readonly Step[], heartbeatIntervalMs: number,
): Origin | undefined {
  if (!SILENCE_RULES.has(rule)) return undefined;
  const timerSteps = new Set(turnsOf(steps).filter(({input}) => input.kind === 'timer')
    .flatMap(({sequences}) => sequences));
  const requests = new Exchanges(steps).sent
    .filter(({from, message}) => claim.startsWith(from) && message.type === 'AppendEntries');
  const beats = requests.filter(({sequence}) => timerSteps.has(sequence));
  const lastMsByFollower = new Map<string, number>();
  for (const {from, to, atMs} of requests) {
    const sinceMs = lastMsByFollower.get(to) ?? atMs;
    lastMsByFollower.set(to, atMs);
    if (atMs - sinceMs < MISSED_ROUNDS * heartbeatIntervalMs) continue;
    const missed = beats.filter(one => sinceMs < one.atMs && one.atMs < atMs)
      .filter((one, _, [first]) => one.to === first!.to);
    if (missed.length < MISSED_ROUNDS) continue;
    return {
      text: `Between t=${sinceMs}ms and t=${atMs}ms, a timer of ${from} sent ${missed[0]!.to} ` +
        `${missed.length} requests. ${to} got none.`,
      hint: 'Does the loop over the followers go on after a busy one, or does it return? Does a ' +
        'busy follower get a sendHeartbeat too? Does one that lacks no entries get a request?',
      functions: ['timing.>heartbeatIntervalMs', 'timing.@sendHeartbeat',
        'timing.@sendAppendEntries', 'timing.leadershipBegan'],
      steps: [missed[0]!.sequence],
    };
  }
  return undefined;
}
