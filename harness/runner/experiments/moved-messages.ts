/**
 * Tells whether a delay did no more than a slow or lossy network could have done.
 *
 * A failure may need such a delay, but the mistake is not at its line. So it is not marked.
 * Read next: needed-delay.ts; delay-watching-host.ts, which keeps the answers.
 */
import type {Effect} from '../../host/box';
import type {DelayEvent} from '../../host/reported-delays';
import {fieldsOf} from '../../world/notation';
import type {DelayId, DelayWatchingHost, WatchedAnswer} from './delay-watching-host';

/**
 * Whether the goroutine only sent messages when its delay was skipped, and sent the same ones after
 * the delay in the control run, if it went on at all.
 */
export function onlyMovesMessages(
  {life, number}: DelayId, control: DelayWatchingHost, experiment: DelayWatchingHost,
): boolean {
  const answers = [...control.answersByKey.values()].filter(answer => answer.life === life);
  const findEvent = (type: DelayEvent['type']): number => answers.findIndex(({events}) =>
    events.some(event => event.type === type && event.number === number));
  const held = answers[findEvent('hold')]!;
  const usual = describeEffects([held]);
  const early = (experiment.answersByKey.get(held.key)?.effects ?? [])
    .filter(({kind}) => kind !== 'arm' && kind !== 'log')
    .filter(effect => !usual.has(describeEffect(effect)));
  if (early.length === 0 || early.some(({kind}) => kind !== 'send')) return false;
  const resumePosition = findEvent('resume');
  if (resumePosition === -1) return true;
  const late = describeEffects(answers.slice(resumePosition));
  return early.every(effect => late.has(describeEffect(effect)));
}

function describeEffects(answers: readonly WatchedAnswer[]): ReadonlySet<string> {
  return new Set(answers.flatMap(({effects}) => effects.map(describeEffect)));
}

/** Leaves out a message's fields that begin with '#', because calls are numbered in their order. */
function describeEffect(effect: Effect): string {
  if (effect.kind !== 'send') return JSON.stringify(effect);
  const fields = Object.entries(fieldsOf(effect.message) ?? {});
  return JSON.stringify([effect.to, fields.filter(([name]) => !name.startsWith('#'))]);
}
