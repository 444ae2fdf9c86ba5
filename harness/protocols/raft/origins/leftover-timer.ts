/**
 * Finds a timer that a client left running after the results had arrived, or that rang too soon.
 *
 * Paper: §8.
 * Promises: it calls a timer left over only if the alarm shows that it ran all the time, and if the
 * client sent a request or threw when it rang. A client that polls its clock is never reported.
 * Read next: index.ts.
 */
import type {Effect} from '../../../host/box';
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {kvMessage} from './kv-answers';
import {CLIENT_TIMEOUT} from './missing-answer';
import {turnsOf} from './turns';
import type {Turn} from './turns';

/** A shorter timer is a tick or a pause, and not the timeout of a request. */
const TIMEOUT_MS_MIN = 50;

/** The tests of these rules have a requestTimeoutMs far above TIMEOUT_MS_MIN. */
const LIMITS_ON_REQUESTS: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'quick-operations', 'client-stays-with-the-leader', 'client-does-not-flood',
]);

interface RequestTimer {
  readonly setAtMs: number;
  readonly delayMs: number;
  /** The time on the client's own clock. */
  readonly dueAtMs: number;
  answeredAtMs?: number;
  isRefused?: boolean;
  /** The client has finished the operation or sent another request since the answer. */
  isObsolete: boolean;
}

export function leftoverTimer(
  {rule}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  const isOfClient = rule?.startsWith('client-') === true || rule === 'quick-operations';
  const last = steps.findLast(step => step.kind === 'input');
  if (rule === 'timers-do-not-multiply') {
    return multipliedByRefusal(turnsOf(steps).filter(({box}) => box === last?.box));
  }
  const hasThrownInTimer = rule === 'survives-every-input' && last?.input.kind === 'timer';
  if (!isOfClient && !hasThrownInTimer) return undefined;
  const timersByClient = new Map<string, readonly RequestTimer[]>();
  const timeoutsByClient = new Map<string, number>();
  for (const turn of turnsOf(steps).filter(({box}) => isOfClient || box === last?.box)) {
    const {box, input, effects, atMs} = turn;
    const timers = timersByClient.get(box) ?? [];
    const hasActed = effects.some(one => one.kind === 'fault' || isRequest(one));
    const rung = input.kind === 'timer' && hasActed
      ? timers.find(({dueAtMs, isObsolete}) => isObsolete && dueAtMs <= input.nowMs) : undefined;
    if (rung !== undefined) {
      const results = rung.isRefused === true ? 'a refusal' : 'an outcome';
      return {
        text: `${box} set a timer with its request at t=${rung.setAtMs}ms. The results arrived ` +
          `at t=${rung.answeredAtMs}ms with ${results}, but the timer kept running, and rang at ` +
          `t=${atMs}ms.`,
        hint: `When receive gets ${results}, does it stop the timer of the request on every ` +
          'path? If it only wakes a loop, the code that set the timer must stop it.',
        functions: ['kv-client.receive', CLIENT_TIMEOUT],
      };
    }
    const after = timersAfter(turn, timers);
    const [first] = after;
    if (first !== undefined && !timeoutsByClient.has(box)) timeoutsByClient.set(box, first.delayMs);
    // An alarm that is due sooner than the first timeout may belong to an older, hidden timer.
    timersByClient.set(box, after.filter(({delayMs}) => delayMs >= timeoutsByClient.get(box)!));
  }
  return undefined;
}

/** Evenly spaced retries show that the client had a single timer until its first refusal. */
function multipliedByRefusal(turns: readonly Turn[]): Origin | undefined {
  const refusal = turns.find(({input}) => input.kind === 'receive');
  if (refusal?.input.kind !== 'receive' || !refusal.input.message.includes('"ok":false')) {
    return undefined;
  }
  const times = turns.flatMap(({input, effects, atMs}) =>
    input.kind === 'timer' ? effects.filter(isRequest).map(() => atMs) : []);
  const before = times.filter(atMs => atMs < refusal.atMs);
  const [gapMs, ...otherGaps] = new Set(before.slice(1).map((atMs, n) => atMs - before[n]!));
  if (gapMs === undefined || otherGaps.length > 0) return undefined;
  const dueMs = before.at(-1)! + gapMs;
  return !times.includes(dueMs) ? undefined : {
    text: `${refusal.box} asked once every ${gapMs}ms, until a refusal arrived at ` +
      `t=${refusal.atMs}ms. The timer of its request kept running, and rang at t=${dueMs}ms.`,
    hint: 'When receive gets a refusal, does it stop the timer of the request before it sets ' +
      'another? If it only wakes a loop, the code that set the timer must stop it. Was the ' +
      'result of that setTimeout stored?',
    functions: ['kv-client.receive', 'kv-client.@setTimeout'],
  };
}

/** Covers the timers that overlap, which the alarm does not show. */
export function earlyRetry({rule}: FailureParts, steps: readonly Step[]): Origin | undefined {
  if (!LIMITS_ON_REQUESTS.has(rule)) return undefined;
  const unansweredByClient = new Map<string, Turn>();
  let last: readonly [request: Turn, retry: Turn] | undefined;
  for (const turn of turnsOf(steps)) {
    const {box, input, effects, atMs} = turn;
    if (input.kind !== 'timer') unansweredByClient.delete(box);
    if (!effects.some(isRequest)) continue;
    const request = unansweredByClient.get(box);
    if (request !== undefined && atMs - request.atMs < TIMEOUT_MS_MIN) last = [request, turn];
    unansweredByClient.set(box, turn);
  }
  if (last === undefined) return undefined;
  const [request, retry] = last;
  return {
    text: `${retry.box} sent a request at t=${request.atMs}ms. Only ` +
      `${retry.atMs - request.atMs}ms later, before any results, a timer made it ask again.`,
    hint: 'Was that the timer of an earlier request? Do you call clearTimeout when results ' +
      'arrive, and before you set a new timer? Is its delay side.requestTimeoutMs?',
    functions: [CLIENT_TIMEOUT, 'kv-client.receive'],
    steps: last.flatMap(({effects, sequences}) => sequences[effects.findIndex(isRequest)] ?? []),
  };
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
  const results = input.kind === 'receive' ? kvMessage(input.message) : undefined;
  for (const timer of timers) {
    if (results?.type === 'KvResults' && !timer.isObsolete) {
      timer.answeredAtMs = atMs;
      timer.isRefused = !results.ok;
    }
    timer.isObsolete ||= hasMovedOn && timer.answeredAtMs !== undefined;
  }
  const delayMs = alarmAtMs - input.nowMs;
  return hasAsked && Number.isFinite(delayMs) && delayMs >= TIMEOUT_MS_MIN
    ? [...timers, {setAtMs: atMs, delayMs, dueAtMs: alarmAtMs, isObsolete: false}] : timers;
}

function isRequest(effect: Effect): boolean {
  return effect.kind === 'send' && effect.message.includes('"type":"KvRequest"');
}
