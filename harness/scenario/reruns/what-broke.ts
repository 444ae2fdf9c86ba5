/**
 * The rule that an outcome broke, whichever servers it was about: by this a shorter run is known to
 * fail like the long one.
 *
 * Read next: short-run.ts.
 */
import {brokenRule} from '../../world/broken-rule';
import {isCostly} from '../errors/loops';
import type {Outcome} from '../outcome';

/** Nobody waits for a loop, or for a flood of messages, to be found some hundred times. */
export class TakesTooLong extends Error {
  override readonly name = 'TakesTooLong';
}

/** Undefined if nothing failed. @throws TakesTooLong */
export function whatBroke(outcome: Outcome): string | undefined {
  if (isCostly(outcome)) throw new TakesTooLong();
  if (outcome.failure === undefined) return undefined;
  const {parts} = outcome.failure;
  return [brokenRule(parts), parts.instance ?? ''].join(' ').trim();
}
