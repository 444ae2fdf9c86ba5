/**
 * Tells how code was stopped: in a loop that did not end, or with its process.
 *
 * Read next: host/limits/work-limit.ts and host/limits/watchdog.ts, which stop it.
 */
import type {Effect, FaultKind} from '../../host/box';
import type {RuleId} from '../../world/lab-failure';
import type {Outcome} from '../outcome';

/** Inputs and effects of a run that is too long to be run again and again. */
const EVENTS_MOST = 50_000;
/** Rules that stop a run in which something multiplies. Their failures name the cause. */
const RUNAWAYS: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'timers-do-not-multiply', 'timers-take-time', 'few-effects-of-an-input', 'no-storm-of-messages',
  'events-come-to-an-end', 'program-speaks-the-protocol', 'program-repeats',
  'answers-end-an-exchange',
]);

const LIMITS_OF_A_STEP: ReadonlySet<FaultKind> = new Set<FaultKind>(['loop', 'work', 'slow']);

/** Whether a box has passed a limit on one step. An `arm` effect may follow that fault. */
export function isLoop(effect: Effect | undefined): boolean {
  return effect?.kind === 'fault' && LIMITS_OF_A_STEP.has(effect.fault);
}

/** Whether the clock has stopped a box. Another machine might have let it finish. */
export function isTimeout(effect: Effect | undefined): boolean {
  return effect?.kind === 'fault' && effect.fault === 'slow';
}

/** Whether a costly loop has used up the few turns of a direct test or a first try. */
export function isEarlyStop(effect: Effect | undefined): boolean {
  return effect?.kind === 'fault' && effect.isEarly === true;
}

export function endedInTimeout(outcome: Outcome): boolean {
  return isTimeout(lastEffect(outcome));
}

/** Whether a loop was the last that happened in a run. */
export function endedInLoop(outcome: Outcome): boolean {
  return isLoop(lastEffect(outcome));
}

/** Whether the box or a direct test has stopped a loop by counting, and not by the clock. */
export function endedInCountedLoop(outcome: Outcome): boolean {
  if (outcome.failure?.parts.isCountedLoop === true) return true;
  return endedInLoop(outcome) && !endedInTimeout(outcome);
}

/** Whether a run ended at a limit that takes seconds to reach. */
export function waitedForLoop(outcome: Outcome): boolean {
  const effect = lastEffect(outcome);
  return effect?.kind === 'fault' && isLoop(effect) && effect.fault !== 'loop';
}

/** Whether a run ended in a loop for which a test with the full limits would wait seconds. */
export function endedInCostlyLoop(outcome: Outcome): boolean {
  return waitedForLoop(outcome) || isEarlyStop(lastEffect(outcome));
}

/** Whether a run is too costly to repeat for the sake of a better report. */
export function isCostly(outcome: Outcome): boolean {
  return outcome.events > EVENTS_MOST || endedInLoop(outcome) || isRunaway(outcome);
}

/** Whether a run was stopped because its timers, messages or effects kept growing. */
export function isRunaway({failure}: Outcome): boolean {
  return RUNAWAYS.has(failure?.parts.rule);
}

export function lastEffect({failure}: Outcome): Effect | undefined {
  const last = failure?.trace.steps.findLast(({kind}) => kind === 'effect');
  return last?.kind === 'effect' ? last.effect : undefined;
}

/** Whether a run was ended by the end of its process, which others may have brought near. */
export function wasEnded({failure}: Outcome): boolean {
  const cause = failure?.parts.cause;
  return cause !== undefined && cause !== 'fault';
}
