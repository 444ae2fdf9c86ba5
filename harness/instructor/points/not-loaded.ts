/**
 * Recognises a test that did not run, because one of the student's files does not load.
 *
 * Read next: reports/mistakes.ts, for which all such tests are one mistake; reports/html/flags.ts.
 */
import {UNREADABLE} from '../../scenario/fault-watch';
import type {ScenarioGrade} from '../model/grade';
import {needsMissingFile} from './missing-files';

/** Earlier versions name no rule, and end with 'nothing in it can run'. */
const CANNOT_LOAD =
  /^.+? cannot load (.+?)(?: — (?:no code in this file|nothing in it) can run\.?)?$/s;

/** This also covers a wrong import, a missing export, and a top level that throws or loops. */
export function hasBrokenFile(test: ScenarioGrade): boolean {
  return test.card?.brokenFile !== undefined || notLoaded(test) !== undefined ||
    needsMissingFile(test);
}

/** Returns the syntax error, such as 'skeleton/terms.ts:37: Parameter declaration expected'. */
export function notLoaded({cause, rule, reason = ''}: ScenarioGrade): string | undefined {
  if (rule === UNREADABLE) return CANNOT_LOAD.exec(reason)?.[1] ?? reason;
  return rule === undefined && cause === 'fault' ? CANNOT_LOAD.exec(reason)?.[1] : undefined;
}
