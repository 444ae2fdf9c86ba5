/**
 * Follows what a box reports of itself: the fields of its state, and its log from an index on.
 *
 * Read next: notation.ts, which tells it; feedback/failure/describe-step.ts; tutor/quiz/deeds.ts.
 */
import type {Effect} from '../host/box';
import {fieldsOf} from './notation';
import type {BoxView} from './notation';

/** The end of a log that has changed, and how many entries it had there before. */
export interface ChangedLog {
  readonly from: number;
  readonly entries: readonly unknown[];
  readonly gone: number;
}

/** Undefined if the text says something else. */
export function takeLog({log}: BoxView, text: string): ChangedLog | undefined {
  const {from, entries} = fieldsOf(text) ?? {};
  if (typeof from !== 'number' || !Array.isArray(entries)) return undefined;
  const gone = [...log.keys()].filter(index => index >= from);
  for (const index of gone) log.delete(index);
  entries.forEach((entry: unknown, offset) => log.set(from + offset, entry));
  return {from, entries, gone: gone.length};
}

export function takeEffect(view: BoxView, effect: Effect): void {
  if (effect.kind !== 'changed') return;
  Object.assign(view.state, fieldsOf(effect.fields));
  if (effect.log !== null) takeLog(view, effect.log);
}
