/**
 * Explains a timer input that came late or never, by the timeouts that the driver has set.
 *
 * Promises: decides no verdict.
 * Read next: d-driver-rules.ts, for the hints.
 */
import type {
  DriverBegin, DriverEvent, DriverTimeout,
} from '../../harness/guests/runtime/driver-guest';
import {DELAY_MOST_MS} from '../../harness/host/box-clock';
import type {CodeName, Fact, Origin} from '../../harness/world/lab-failure';
import type {Step} from '../../harness/world/trace';
import {MISSED_ALARM} from './d-driver-rules';

interface MissedAlarm extends DriverBegin {
  readonly dueMs: number;
  /** The events before the late ring, or all if the timer never rang. */
  readonly events: readonly DriverEvent[];
  readonly timeouts: readonly DriverTimeout[];
}

interface AlarmAdvice {
  readonly hint?: string;
  readonly functions?: readonly CodeName[];
  readonly facts?: readonly Fact[];
}

/** Chooses the hint by the timeout that the driver had running. */
export function adviseOnMissedAlarm(missed: MissedAlarm, steps: readonly Step[]): AlarmAdvice {
  const {events, timeouts, dueMs, clockAheadMs, clockRate} = missed;
  if (events.some(({kind, atMs}) => kind === 'step' && atMs > dueMs)) return MISSED_ALARM.busy;
  const last = events.at(-1);
  // The box's alarm is its earliest timeout, which may also be the disk's or the machine's.
  if (last?.kind !== 'stepped' || !last.effects.some(({kind}) => kind === 'arm')) return {};
  const isSetByTimer = last.name === 'timer' && clockRate === 1 &&
    timeouts.some(({atMs, delay}) => atMs === last.atMs && atMs + Number(delay) === dueMs);
  const facts = (what: string): Fact[] => [{who: 'driver', what, atMs: last.atMs}];
  if (isSetByTimer) {
    const set = facts(`set a timeout with a delay of ${dueMs - last.atMs}ms`);
    return {...MISSED_ALARM.erased, facts: set};
  }
  const timeout = steps.flatMap(step => step.kind === 'effect' && step.effect.kind === 'arm'
    ? [{setAtMs: step.atMs, firesAtMs: step.effect.atMs}] : [])
    .findLast(({setAtMs}) => setAtMs <= last.atMs);
  if (timeout?.firesAtMs == null) {
    return {...MISSED_ALARM.notSet, facts: facts('has no timeout running')};
  }
  const {setAtMs, firesAtMs} = timeout;
  if (setAtMs < last.atMs) {
    return firesAtMs <= dueMs ? {}
      : {...MISSED_ALARM.notSet, facts: facts(`keeps its timeout for t=${firesAtMs}ms`)};
  }
  const passed = timeouts.findLast(({atMs}) => atMs === setAtMs);
  if (passed === undefined) return {};
  const set = {facts: facts(`set a timeout with a delay of ${passed.delay}ms`)};
  if (firesAtMs - dueMs === clockAheadMs) return {...MISSED_ALARM.otherClock, ...set};
  if (firesAtMs > dueMs + 1) return {...MISSED_ALARM.tooLong, ...set};
  return clockRate < 1 || firesAtMs < dueMs ? set : {...MISSED_ALARM.fired, ...set};
}

/** Finds a timeout that is missing, too long for its alarm, or not renewed. */
export function findWrongTimeout(missed: MissedAlarm): Origin | undefined {
  const {events, timeouts, dueMs, clockRate} = missed;
  const arming = events.findLast(event => alarmSetBy(event) !== null);
  if (arming === undefined) return undefined;
  if (timeouts.length === 0) {
    return {...MISSED_ALARM.neverSet, text: 'The driver never called setTimeout in this run.'};
  }
  const timeout = timeouts.findLast(({atMs}) => atMs === arming.atMs);
  if (timeout === undefined) return undefined;
  const alarmMs = alarmSetBy(arming)!;
  const delayMs = Number(timeout.delay);
  const isAtMs = delayMs === timeout.clockStartMs + alarmMs;
  const last = timeouts.at(-1)!;
  if (isAtMs || delayMs > DELAY_MOST_MS) {
    const {hint, functions} = MISSED_ALARM.timeAsDelay;
    return {
      text: `The driver passed a delay of ${delayMs}ms to setTimeout` +
        `${isAtMs ? ', which equals the alarm\'s atMs' : ''}.` +
        (delayMs > DELAY_MOST_MS ? ' Node.js replaces such a long delay with 1ms.' : ''),
      // A driver that still waits when the alarm is due has also stored a wrong time.
      hint, functions: last.atMs > dueMs ? functions.toReversed() : functions,
    };
  }
  const endMs = last.atMs + Math.max(1, Number(last.delay));
  // A short delay may be that of an interval, which renews itself.
  return clockRate >= 1 || endMs < alarmMs || endMs >= dueMs ? undefined : {
    ...MISSED_ALARM.notRenewed,
    text: `The driver's last timeout ended at t=${endMs}ms, when parts.now() was still ` +
      `${alarmMs - endMs * clockRate}ms before the alarm. It set no new one.`,
  };
}

/** Finds a driver that fell silent when an input replaced an alarm that was already due. */
export function findReplacedAlarm(events: readonly DriverEvent[]): Origin | undefined {
  const inputs = events.filter(event => event.kind === 'stepped');
  const [former, last] = inputs.filter(one => one.name === 'timer' || alarmSetBy(one) !== null)
    .slice(-2);
  if (former === undefined || last === undefined || last !== inputs.at(-1)) return undefined;
  const dueAtMs = alarmSetBy(former);
  if (last.name === 'timer' || dueAtMs === null || dueAtMs > last.atMs) return undefined;
  return {
    ...MISSED_ALARM.replaced,
    text: `The alarm for ${dueAtMs}ms was due, but had not fired, when "${last.name}" replaced ` +
      `it at t=${last.atMs}ms. The machine has had no input since.`,
  };
}

function alarmSetBy(event: DriverEvent): number | null {
  return event.kind !== 'stepped' ? null
    : event.effects.findLast(effect => effect.kind === 'arm')?.atMs ?? null;
}
