/**
 * Reads the field `delays` of a program's answer.
 *
 * Promises: the field only explains failures, so a malformed part is left out and fails nothing.
 * Read next: wire.ts; host/reported-delays.ts.
 */
import {isCount, isRecord} from '../../host/json';
import type {DelayEvent, DelayReport} from '../../host/reported-delays';
import {readStack} from './thrown-errors';

export function readDelayReport(field: unknown): DelayReport | undefined {
  if (!isRecord(field) || !isCount(field['draws'])) return undefined;
  const events = [field['events']].flat().flatMap(event => readEvent(event) ?? []);
  const takesAnyDraws = field['takesAnyDraws'] === true;
  return {kind: 'delays', draws: field['draws'], takesAnyDraws, events};
}

function readEvent(event: unknown): DelayEvent | undefined {
  if (!isRecord(event)) return undefined;
  const {type, number, afterEffects, of} = event;
  if (type !== 'hold' && type !== 'resume') return undefined;
  if (!isCount(number) || !isCount(afterEffects)) return undefined;
  return {
    type, number, afterEffects,
    of: of === 'start' || of === 'service' ? of : 'goroutine',
    stack: readStack(event['stack']),
  };
}
