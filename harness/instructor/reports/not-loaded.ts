/**
 * Recognises a test that did not run, because one of the student's files does not compile.
 *
 * Read next: mistakes.ts, for which all such tests are one mistake; html/flags.ts.
 */
import {UNREADABLE} from '../../scenario/fault-watch';
import type {ScenarioGrade} from '../points/grade';

/** Earlier versions name no rule, and end with 'nothing in it can run'. */
const CANNOT_LOAD =
  /^.+? cannot load (.+?)(?: — (?:no code in this file|nothing in it) can run\.?)?$/s;

/** Returns a text such as 'skeleton/terms.ts:37: Parameter declaration expected'. */
export function notLoaded({cause, rule, reason = ''}: ScenarioGrade): string | undefined {
  if (rule === UNREADABLE) return CANNOT_LOAD.exec(reason)?.[1] ?? reason;
  return rule === undefined && cause === 'fault' ? CANNOT_LOAD.exec(reason)?.[1] : undefined;
}
