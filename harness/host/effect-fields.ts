/**
 * Checks the fields of an effect that come from a student's code and are not JSON text.
 *
 * The grader ends a process that sends a field of the wrong type or size. So every box passes such
 * fields through this file, and a slip has the same verdict at home.
 * Read next: process/effect-shape.ts, which has the grader's checks.
 */
import {FAULT_TEXT_MAX} from './box';
import type {Fault} from './box';
import {NotJson, showArgument} from './json';

/** This limit on indexes and lines is far beyond all that a run can count to. */
export const COUNT_LIMIT = 1e9;
/** A world may begin in a very late term (scenario/scale.ts), and no code counts up to a term. */
export const TERM_LIMIT = Number.MAX_SAFE_INTEGER;

class OutOfRange extends Error {
  override readonly name = 'ContractError';

  constructor(what: string, value: number) {
    super(`reported ${value} as ${what}, which is out of range`);
  }
}

/** @throws NotJson or OutOfRange */
export function checkWhole(value: number, what: string, most = COUNT_LIMIT): number {
  if (!Number.isInteger(value)) throw new NotJson(what, String(value));
  if (Math.abs(value) > most) throw new OutOfRange(`the ${what}`, value);
  return value;
}

/** @throws NotJson or OutOfRange */
export function checkLogSuffix<Suffix extends {readonly from: number}>(log: Suffix): Suffix {
  const what = 'index of a log entry';
  if (checkWhole(log.from, what) < 1) throw new OutOfRange(`the ${what}`, log.from);
  return log;
}

/** No box has the name that a value other than a string gets here. */
export function nameReceiver(to: unknown): string {
  return typeof to === 'string' ? to : showArgument(to);
}

/** A student may have left out an argument of `todo`. Lab 0 and '?' stand for what is unknown. */
export function readTodo(lab: unknown, functionName: unknown): NonNullable<Fault['todo']> {
  const isLab = typeof lab === 'number' && Number.isInteger(lab) && Math.abs(lab) <= COUNT_LIMIT;
  const name = [lab, functionName].find(value => typeof value === 'string') ?? '?';
  return {lab: isLab ? lab : 0, functionName: name.slice(0, FAULT_TEXT_MAX)};
}
