/**
 * Records the values that a suspect had in the failure that is told.
 *
 * Promises: it returns nothing unless the traced run fails at the same moment as the test. A trial
 * edit may pick the call, but only values of the student's own code are shown.
 * Read next: deciding-calls.ts.
 */
import type {FunctionToFix} from '../../../scenario/diagnosis';
import {modulesOf} from '../../../scenario/subject';
import type {SourceFunction} from '../ranking/functions';
import type {Inquiry} from '../ranking/inquiry';
import type {Edit} from '../trials/function-edits';
import {decidingCalls} from './deciding-calls';
import {recordRun} from './recorded-run';
import {callLines} from './value-lines';

const EVENTS_MAX = 10_000;
const STATEMENTS_MAX = 100_000;
const CALL_ROWS_MAX = 16;

export async function suspectValues(
  suspect: SourceFunction, edit: Edit | undefined, {problem, subject, search}: Inquiry,
): Promise<FunctionToFix['values']> {
  const {definition, seed, events = 0, isEndless, hasLongLife, virtualMs} = problem[0]!;
  if (!search.recordsValues || isEndless || hasLongLife || events > EVENTS_MAX) return undefined;
  const source = Object.values(modulesOf(subject, definition.lab))
    .find(({shownAs}) => shownAs === suspect.file)!;
  const recording = {source, watchdog: search.watchdog, statementsMax: STATEMENTS_MAX};
  const {outcome: {failure}, calls: all, sourceLines, isCutOff} =
    await recordRun(definition, {subject, seed}, recording);
  if (isCutOff || failure === undefined || failure.atMs !== virtualMs) return undefined;
  const repaired =
    edit && await recordRun(definition, {subject, seed}, {...recording, edit, untilMs: virtualMs});
  const line = edit?.line;
  const calls =
    decidingCalls(all, {suspects: [suspect], failure, line, repairedCalls: repaired?.calls});
  if (calls.length === 0) return undefined;
  return look => callLines({calls, sourceLines}, look, {rowsMax: CALL_ROWS_MAX, line});
}
