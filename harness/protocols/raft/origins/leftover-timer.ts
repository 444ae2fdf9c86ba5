/**
 * Finds a timer that a client set for a request, and left running after the results had arrived.
 *
 * Paper: §8.
 * Promises: it reports a timer only if the alarm shows that it ran all the time, and if the client
 * sent a request or threw when it rang. A client that polls its clock is never reported.
 * Read next: index.ts.
 */
import type {Effect} from '../../../host/box';
import type {FailureParts, Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {turnsOf} from './turns';
import type {Turn} from './turns';

/** A shorter timer is a tick or a pause, and not the timeout of a request. */
const TIMEOUT_MS_MIN = 50;

interface RequestTimer {
  readonly setAtMs: number;
  /** The time on the client's own clock. */
  readonly dueAtMs: number;
  answeredAtMs?: number;
  /** The client has finished the operation or sent another request since the answer. */
  isObsolete: boolean;
}

export function leftoverTimer(
  {rule}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  const isOfClient = rule?.startsWith('client-') === true || rule === 'quick-operations';
  const last = steps.findLast(step => step.kind === 'input');
  const hasThrownInTimer = rule === 'survives-every-input' && last?.input.kind === 'timer';
  if (!isOfClient && !hasThrownInTimer) return undefined;
  const timersByClient = new Map<string, readonly RequestTimer[]>();
  for (const turn of turnsOf(steps).filter(({box}) => isOfClient || box === last?.box)) {
    const {box, input, effects, atMs} = turn;
    const timers = timersByClient.get(box) ?? [];
    const hasActed = effects.some(one => one.kind === 'fault' || isRequest(one));
    const rung = input.kind === 'timer' && hasActed
      ? timers.find(({dueAtMs, isObsolete}) => isObsolete && dueAtMs <= input.nowMs) : undefined;
    if (rung !== undefined) {
      return {
        text: `${box} set a timer with its request at t=${rung.setAtMs}ms. The results arrived ` +
          `at t=${rung.answeredAtMs}ms, but the timer kept running, and rang at t=${atMs}ms.`,
        hint: 'Does receive stop the timer of the request on every path, both when the operation ' +
          'is done and when it is refused?',
        functions: ['kv-client.receive'],
      };
    }
    timersByClient.set(box, timersAfter(turn, timers));
  }
  return undefined;
}

/** The alarm is the earliest deadline, so a later alarm shows that a timer has been stopped. */
function timersAfter(
  {input, effects, atMs}: Turn, before: readonly RequestTimer[],
): readonly RequestTimer[] {
  const hasAsked = effects.some(isRequest);
  const hasMovedOn = hasAsked || effects.some(({kind}) => kind === 'result');
  const arm = effects.find(one => one.kind === 'arm');
  const alarmAtMs = arm === undefined ? -Infinity : arm.atMs ?? Infinity;
  const timers = input.kind === 'boot' ? []
    : before.filter(({dueAtMs}) => dueAtMs >= alarmAtMs && dueAtMs > input.nowMs);
  for (const timer of timers) {
    if (input.kind === 'receive') timer.answeredAtMs ??= atMs;
    timer.isObsolete ||= hasMovedOn && timer.answeredAtMs !== undefined;
  }
  const isSet = hasAsked && Number.isFinite(alarmAtMs) && alarmAtMs >= input.nowMs + TIMEOUT_MS_MIN;
  return isSet ? [...timers, {setAtMs: atMs, dueAtMs: alarmAtMs, isObsolete: false}] : timers;
}

function isRequest(effect: Effect): boolean {
  return effect.kind === 'send' && effect.message.includes('"type":"KvRequest"');
}
