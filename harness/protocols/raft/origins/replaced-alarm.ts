/**
 * Finds a driver that fell silent when an input replaced an alarm that was already due.
 *
 * Such a driver has usually skipped a timer input, as it must, and has then stopped its loop.
 * Source: skeleton/driver.ts, rule 6.
 * Read next: guests/runtime/driver-guest.ts, which notes the events.
 */
import type {DriverEvent} from '../../../guests/runtime/driver-events';
import type {FailureParts, Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {turnsOf} from './turns';

export function replacedAlarm(parts: FailureParts, steps: readonly Step[]): Origin | undefined {
  const {rule, kind, origin} = parts;
  if (rule !== 'driver-rings-in-time' || kind !== 'progress' || origin !== undefined) {
    return undefined;
  }
  const inputs = lastEvents(steps).filter(event => event.kind === 'stepped');
  const [former, last] = inputs.filter(input => input.name === 'timer' || alarmOf(input) !== null)
    .slice(-2);
  if (former === undefined || last === undefined || last !== inputs.at(-1)) return undefined;
  const dueAtMs = alarmOf(former);
  if (last.name === 'timer' || dueAtMs === null || dueAtMs > last.atMs) return undefined;
  return {
    text: `The alarm for ${dueAtMs}ms was due, but had not rung, when "${last.name}" replaced it ` +
      `at t=${last.atMs}ms. The machine has had no input since.`,
    hint: 'A timer input for the former alarm may have been waiting then. When your code skips ' +
      'it, does the loop go on, and can the next input wake the driver again? Do the new alarm ' +
      'and its timeout stay in place?',
    functions: ['driver.@step', 'driver.@setTimeout'],
  };
}

/** The test has just asked for the events, and has checked the shape of the answer. */
function lastEvents(steps: readonly Step[]): readonly DriverEvent[] {
  const {input, effects = []} = turnsOf(steps).findLast(turn => turn.input.kind === 'call') ?? {};
  const answer = effects.filter(one => one.kind === 'result')
    .find(({callId}) => input?.kind === 'call' && callId === input.callId);
  return JSON.parse(answer?.value ?? '[]') as readonly DriverEvent[];
}

function alarmOf({effects}: Extract<DriverEvent, {readonly kind: 'stepped'}>): number | null {
  return effects.findLast(effect => effect.kind === 'arm')?.atMs ?? null;
}
