/**
 * Records the values that the suspects had in one failed test.
 *
 * Promises: it returns nothing unless the traced run fails at the same moment as the test. A trial
 * edit may pick the call, but only values of the student's own code are returned.
 * Read next: deciding-calls.ts.
 */
import path from 'node:path';
import type {Edit} from '../../host/edits/function-edits';
import type {Guard} from '../../host/watchdog';
import type {Suspicion} from '../blame/ranking';
import type {ScenarioDefinition} from '../definition';
import type {Judged} from '../fix-first';
import {modulesOf} from '../subject';
import type {Subject} from '../subject';
import {decidingCalls, writerFor} from './deciding-calls';
import type {FieldWriter} from './deciding-calls';
import {recordRun} from './recorded-run';
import type {CallListing} from './recorded-run';

export interface SuspectValues extends CallListing {
  readonly test: Pick<ScenarioDefinition, 'lab' | 'name'>;
  /** The first suspect with its file: 'kv-store.apply'. */
  readonly fullName: string;
  /** The line that must not be left out of a long call. */
  readonly line: number | undefined;
  /** A trial edit may only make up for the value that this statement wrote. */
  readonly writer: FieldWriter | undefined;
}

const EVENTS_MAX = 10_000;
const SUSPECTS_SHOWN = 2;
const STATEMENTS_MAX = 100_000;
/** Other edits add, move or remove a statement, so they change every call that gets there. */
const VALUE_EDITS: readonly Edit['kind'][] =
  ['exchange', 'reversal', 'adjustment', 'condition', 'clause'];

export async function suspectValues(
  {suspects: [first, ...others], isUnsure, edit}: Suspicion, test: Judged,
  {subject, watchdog}: {readonly subject: Subject; readonly watchdog: Guard | undefined},
): Promise<SuspectValues | undefined> {
  const {definition, seed, events = 0, isEndless, hasLongLife, virtualMs} = test;
  if (first === undefined || isEndless || hasLongLife || events > EVENTS_MAX) return undefined;
  const source = Object.values(modulesOf(subject, definition.lab))
    .find(({shownAs}) => shownAs === first.file)!;
  const recording = {source, watchdog, statementsMax: STATEMENTS_MAX};
  const {outcome: {failure}, calls: all, sourceLines, isCutOff} =
    await recordRun(definition, {subject, seed}, recording);
  if (isCutOff || failure === undefined || failure.atMs !== virtualMs) return undefined;
  const repaired = edit !== undefined && VALUE_EDITS.includes(edit.kind)
    ? await recordRun(definition, {subject, seed}, {...recording, edit, untilMs: virtualMs})
    : undefined;
  const rivals = others.filter(({file}) => file === first.file && edit === undefined);
  const named = (failure.parts.places ?? [])
    .flatMap(place => rivals.filter(({name}) => place.startsWith(`${name} `)));
  const line = edit?.line ?? first.slip?.line;
  const calls = decidingCalls(all, {
    suspects: [first, ...named, ...isUnsure === true ? rivals : []].slice(0, SUSPECTS_SHOWN),
    failure, line, repairedCalls: repaired?.calls,
  });
  const fullName = `${path.basename(source.file, '.ts')}.${first.name}`;
  const writer = edit?.line === undefined ? undefined : writerFor(edit.line, calls);
  return calls.length === 0 ? undefined
    : {test: definition, fullName, calls, sourceLines, line, writer};
}
