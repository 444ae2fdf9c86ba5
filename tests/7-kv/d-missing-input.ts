/**
 * Explains a message or a call that the machine never got.
 *
 * Promises: decides no verdict.
 * Read next: d-driver-rules.ts, for the hints.
 */
import type {DriverEvent} from '../../harness/guests/runtime/driver-guest';
import type {Origin} from '../../harness/world/lab-failure';
import {LOST_INPUT} from './d-driver-rules';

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

/** Explains the next input of a driver that has ended its work, if it arrived before that end. */
export function explainWaitingInput(
  events: readonly DriverEvent[], {given, arrivalsAtMs, position}: LostInput,
): Origin | undefined {
  const atMs = arrivalsAtMs[position];
  const end = events.at(-1);
  if (position === 0 || end === undefined || !isIdle(events)) return undefined;
  // Only a call from within an answer has no time of arrival.
  const wasBusy = atMs === undefined ? events.some(({kind}) => kind === 'answer')
    : !isIdle(events.filter(event => event.atMs <= atMs));
  const when = atMs === undefined ? 'from within parts.answer' : `at t=${atMs}ms`;
  return !wasBusy ? undefined : {
    ...LOST_INPUT.duringWork,
    text: `"${given[position]}" arrived ${when}, while the driver was busy. The driver went idle ` +
      `at t=${end.atMs}ms without taking it.`,
  };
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
