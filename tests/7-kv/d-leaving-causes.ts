/**
 * Explains a message or an answer that left a driver changed, out of turn, twice, late or never.
 *
 * Promises: decides no verdict.
 * Read next: d-driver-rules.ts, for the hints.
 */
import type {DriverEvent} from '../../harness/guests/runtime/driver-guest';
import type {MachineEffect} from '../../harness/raft';
import {userOf} from '../../harness/world/lab-failure';
import type {Origin} from '../../harness/world/lab-failure';
import {WRONG_LEAVING} from './d-driver-rules';
import {countSavedWrites} from './d-missing-link';
import {effectWords, written} from './d-words';

export type Leaving = Extract<DriverEvent, {readonly kind: 'send' | 'answer'}>;

/** The message or answer whose turn it is. */
interface DueEffect {
  readonly effect: MachineEffect;
  /** The number of writes that it depends on. */
  readonly needed: number;
}

/** The call that the driver has awaited, by the event that ends it. */
const AWAITED: Readonly<Partial<Record<DriverEvent['kind'], readonly [string, string]>>> = {
  synced: ['disk', 'sync'], rewritten: ['disk', 'rewrite'], stepped: ['machine', 'step'],
};

export function isLeaving(event: DriverEvent): event is Leaving {
  return event.kind === 'send' || event.kind === 'answer';
}

/** Takes an event that matches no effect of the machine. */
export function explainChanged(event: Leaving): Origin {
  const [values, fields] = event.kind === 'send'
    ? [[event.to, event.message], '`to` and `message`']
    : [[event.callId, event.value], '`callId` and `value`'];
  return {
    text: `The driver called parts.${event.kind}(${values.map(written).join(', ')}). No effect ` +
      'of the machine has these values.',
    hint: `Does your code pass the effect's ${fields}, unchanged and in that order?`,
    functions: [userOf('driver', event.kind)],
  };
}

/** @param n the event that left in place of the due effect. */
export function explainOvertaken(
  events: readonly DriverEvent[], n: number, due: DueEffect & {readonly neededByLater: number},
): Origin | undefined {
  const saved = countSavedWrites(events.slice(0, n));
  if (saved >= due.neededByLater && findOccasion(events, n)?.kind === 'rewritten') {
    return {
      text: `The earlier effect, ${effectWords(due.effect)}, was still held when a rewrite ` +
        'resolved. The later one left right after that rewrite.',
      hint: 'If a rewrite ends the wait for a sync, do the held messages leave first, and in ' +
        'order? A message may leave at once only if none is held.',
      functions: [userOf('driver', 'rewrite'), userOf('driver', 'send')],
    };
  }
  if (saved >= due.neededByLater) return explainLeftBehind(events, due);
  return saved >= due.needed ? {
    ...WRONG_LEAVING.wronglyHeld,
    text: 'Only the later effect had to wait for the disk, and it did not wait.',
  } : {
    ...WRONG_LEAVING.bypassed,
    text: `The earlier effect, ${effectWords(due.effect)}, still had to wait for the disk. The ` +
      'later one left without waiting.',
  };
}

/** Undefined if the effect still has to wait for the disk. */
export function explainLeftBehind(
  events: readonly DriverEvent[], {effect, needed}: DueEffect,
): Origin | undefined {
  if (countSavedWrites(events) < needed) return undefined;
  const method = effect.kind === 'send' ? 'send' : 'answer';
  if (!events.some(({kind}) => kind === method)) {
    const handlers = [
      userOf('driver', `"${effect.kind}"`), userOf('driver', 'answer'), userOf('driver', 'send'),
    ];
    return {
      text: `The driver never called parts.${method} in this run.`,
      hint: `Does each \`${effect.kind}\` effect reach parts.${method}, whether it leaves at ` +
        'once or has waited for a sync? When a sync has resolved, do all waiting effects leave?',
      functions: events.some(isLeaving) ? [...handlers, userOf('driver', 'sync')]
        : [userOf('driver', 'sync'), ...handlers],
    };
  }
  return needed === 0 ? undefined : {
    ...WRONG_LEAVING.leftBehind,
    text: `The disk had saved every record before ${effectWords(effect)}, but that effect had ` +
      'not left.',
  };
}

/** Takes the positions of the two events in which one effect left. */
export function explainRepeated(
  events: readonly DriverEvent[], positions: readonly [first: number, second: number],
): Origin | undefined {
  const [first, second] = positions.map(n => findOccasion(events, n));
  if (second?.kind !== 'synced' || first === second || first?.kind === 'rewritten') {
    return undefined;
  }
  return first?.kind !== 'synced' ? {
    ...WRONG_LEAVING.wronglyHeld,
    text: `That effect first left at t=${events[positions[0]]?.atMs}ms, and again when sync ` +
      `${second.n} resolved.`,
  } : {
    ...WRONG_LEAVING.kept,
    text: `That effect left when sync ${first.n} resolved, and again when sync ${second.n} ` +
      'resolved.',
  };
}

export function explainAfterFailure(events: readonly DriverEvent[], n: number): Origin | undefined {
  const failed = events.slice(0, n).find(({kind}) => kind === 'failed');
  return failed && {
    ...WRONG_LEAVING.afterFailed,
    text: `The driver called parts.failed at t=${failed.atMs}ms, but it went on working.`,
  };
}

/** Finds the call that was running at stop(), and whose end let this event leave. */
export function explainAfterStop(events: readonly DriverEvent[], n: number): Origin | undefined {
  const occasion = findOccasion(events, n);
  const [part, method] = (occasion && AWAITED[occasion.kind]) ?? [];
  const stop = occasion && events[events.indexOf(occasion) - 1];
  return method === undefined || stop?.kind !== 'stop' ? undefined : {
    text: `stop() was called at t=${stop.atMs}ms, while ${part}.${method} was running. The ` +
      'driver went on when that call resolved.',
    hint: `Does stop() set a flag? Does your code check that flag after ${part}.${method} ` +
      'resolves, before anything leaves?',
    functions: [userOf('driver', method), userOf('driver', 'send'), 'driver.stop'],
  };
}

/** Finds the event after which a row of messages and answers left. */
function findOccasion(events: readonly DriverEvent[], n: number): DriverEvent | undefined {
  return events.slice(0, n).findLast(event => !isLeaving(event));
}
