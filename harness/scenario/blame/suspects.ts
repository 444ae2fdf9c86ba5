/**
 * The functions that the failures of a lab most likely come from.
 *
 * Promises: a function that wrote a wrong state, or whose link of the chain is missing, is named
 * in place of the one that stumbled, also if it belongs to an earlier lab.
 * Read next: elimination.ts; ranking.ts; docs/figures.md, how often the names are right.
 */
import type {Blame} from '../protocol';
import {matchesName, ranIn} from './evidence';
import type {Evidence} from './evidence';
import {lastSuspect} from './elimination';
import type {SourceFunction} from './functions';
import {suspicionFromAllRuns, suspicionFromFailures} from './ranking';
import type {Suspicion} from './ranking';

/** @param functionsBehind is given for labs in which suspects can be ruled out. */
export function finalSuspicion(
  evidence: Evidence, functionsBehind?: Blame['functionsBehind'],
): Suspicion {
  return earlySuspicion(evidence, functionsBehind) ?? suspicionFromAllRuns(evidence);
}

/** Undefined if it takes the passing tests to decide. */
export function earlySuspicion(
  evidence: Evidence, functionsBehind?: Blame['functionsBehind'],
): Suspicion | undefined {
  const sole = originInEarlierFile(evidence) ??
    (functionsBehind === undefined ? undefined : lastSuspect(evidence, functionsBehind));
  if (sole !== undefined) return {suspects: [sole]};
  return functionsBehind === undefined ? suspicionFromFailures(evidence) : undefined;
}

/** The origin that most failures have, if it stands in a file of an earlier lab or part. */
function originInEarlierFile({functions, failing, isOfPart}: Evidence): SourceFunction | undefined {
  const origins = failing.map(({parts: {origin}, ran}) => functions
    .find(one => matchesName(one, origin?.functions[0] ?? '') && ranIn(one, ran)));
  return origins.find(origin => origin !== undefined && !isOfPart(origin.file) &&
    2 * origins.filter(other => other === origin).length > failing.length);
}
