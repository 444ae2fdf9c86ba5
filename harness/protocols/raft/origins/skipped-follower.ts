/**
 * Finds a heartbeat timer that runs, but leaves out some followers.
 *
 * Read next: missing-timer.ts, for a timer that does not run.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {Exchanges} from './exchanges';
import {turnsOf} from './turns';

const SILENCE_RULES: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['heartbeats-in-time', 'leader-is-never-silent', 'quick-commands']);
/** Each follower may have a timer of its own, so a single round proves nothing. */
const MISSED_ROUNDS = 3;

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
        'busy follower get a sendHeartbeat too?',
      functions: ['timing.>heartbeatIntervalMs', 'timing.@sendHeartbeat', 'timing.leadershipBegan'],
      steps: [missed[0]!.sequence],
    };
  }
  return undefined;
}
