/**
 * Explains an input that the machine never got: a message, a call or the timer.
 *
 * Promises: decides no verdict.
 * Read next: d-driver-rules.ts, for the hints.
 */
import type {DriverBegin, DriverEvent} from '../../harness/guests/runtime/driver-guest';
import type {Fact, Origin} from '../../harness/world/lab-failure';
import type {Step} from '../../harness/world/trace';
import {LOST_INPUT, MISSED_ALARM} from './d-driver-rules';

/** A busy driver may still have a missing input in its queue. A stopped one may drop it. */
export function isIdle(events: readonly DriverEvent[]): boolean {
  const count = (...kinds: readonly DriverEvent['kind'][]): number =>
    events.filter(({kind}) => kinds.includes(kind)).length;
  return count('stop') === 0 &&
    count('start', 'step', 'sync', 'rewrite') === count('stepped', 'synced', 'rewritten');
}

interface LostInput {
  readonly given: readonly string[];
  readonly arrivalsAtMs: readonly number[];
  readonly position: number;
}

/** Undefined if the driver may have stopped its work, and still has the input. */
export function explainLostInput(
  events: readonly DriverEvent[], {given, arrivalsAtMs, position}: LostInput,
): Origin | undefined {
  const atMs = arrivalsAtMs[position];
  if (atMs === undefined || !isIdle(events)) return undefined;
  const arrived = `"${given[position]}" arrived at t=${atMs}ms`;
  // A timeout without a delay fires after 1 ms.
  const stale = staleAlarms(events)
    .find(({dueMs}) => dueMs <= atMs && dueMs + 1 >= (arrivalsAtMs[position - 1] ?? 0));
  if (stale !== undefined) {
    return {
      ...LOST_INPUT.afterStaleTimer,
      text: `${arrived}, as the first input after an alarm became due at t=${stale.dueMs}ms. ` +
        `"${stale.replacedBy}" replaced that alarm, so the driver was right to skip the timer.`,
    };
  }
  if (!events.some(one => one.kind === 'step' && given.includes(one.name, position + 1))) {
    return undefined;
  }
  if (events.some(one => one.kind === 'start' && one.atMs > atMs)) {
    return {...LOST_INPUT.beforeStart, text: `${arrived}, before start().`};
  }
  const place = position === 0 ? 'as the first input' : `next after "${given[position - 1]}"`;
  return {...LOST_INPUT.inQueue, text: `${arrived}, ${place}. The driver went idle without it.`};
}

interface StaleAlarm {
  readonly dueMs: number;
  readonly replacedBy: string;
}

function staleAlarms(events: readonly DriverEvent[]): readonly StaleAlarm[] {
  const stale: StaleAlarm[] = [];
  let dueMs = Infinity;
  for (const {name, effects, atMs} of events.filter(one => one.kind === 'stepped')) {
    if (name === 'timer') dueMs = Infinity;
    const arm = effects.findLast(one => one.kind === 'arm');
    if (arm === undefined) continue;
    if (dueMs <= atMs) stale.push({dueMs, replacedBy: name});
    dueMs = Math.max(atMs, arm.atMs ?? Infinity);
  }
  return stale;
}

/**
 * Chooses the hint for a late timer by the timeout that the driver had running.
 *
 * @param events those before the late ring, or all if the timer never rang.
 */
export function explainMissedAlarm(
  events: readonly DriverEvent[], steps: readonly Step[],
  {dueMs, clockStartMs, clockAheadMs, clockRate}: DriverBegin & {readonly dueMs: number},
): {readonly hint?: string; readonly functions?: readonly string[]; readonly facts?: Fact[]} {
  if (events.some(({kind, atMs}) => kind === 'step' && atMs > dueMs)) return MISSED_ALARM.busy;
  const last = events.at(-1);
  // The box's alarm is its earliest timeout, which may also be the disk's or the machine's.
  if (last?.kind !== 'stepped' || !last.effects.some(({kind}) => kind === 'arm')) return {};
  const timeout = steps.flatMap(step => step.kind === 'effect' && step.effect.kind === 'arm'
    ? [{setAtMs: step.atMs, firesAtMs: step.effect.atMs}] : [])
    .findLast(({setAtMs}) => setAtMs <= last.atMs);
  const facts = (what: string): Fact[] => [{who: 'driver', what, atMs: last.atMs}];
  if (timeout?.firesAtMs == null) {
    return {...MISSED_ALARM.notSet, facts: facts('has no timeout running')};
  }
  const {setAtMs, firesAtMs} = timeout;
  if (setAtMs < last.atMs) {
    return firesAtMs <= dueMs ? {}
      : {...MISSED_ALARM.notSet, facts: facts(`keeps its timeout for t=${firesAtMs}ms`)};
  }
  const delayMs = firesAtMs - setAtMs;
  const set = {facts: facts(`set a timeout with a delay of ${delayMs}ms`)};
  if (delayMs - dueMs === clockStartMs) return {...MISSED_ALARM.timeAsDelay, ...set};
  if (firesAtMs - dueMs === clockAheadMs) return {...MISSED_ALARM.otherClock, ...set};
  if (firesAtMs > dueMs + 1) return {...MISSED_ALARM.tooLong, ...set};
  return clockRate < 1 || firesAtMs < dueMs ? set : {...MISSED_ALARM.fired, ...set};
}
