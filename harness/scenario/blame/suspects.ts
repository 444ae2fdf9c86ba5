/**
 * The functions that the failures of a lab most likely come from.
 *
 * Promises: a function that wrote a wrong state, or whose link of the chain is missing, is named
 * in place of the one that stumbled, also if it belongs to an earlier lab.
 * Read next: elimination.ts; ranking.ts; docs/figures.md, how often the names are right.
 */
import type {Blame} from '../protocol';
import {matchesName, ranIn} from './clues';
import type {Evidence} from './clues';
import {lastSuspect} from './elimination';
import type {SourceFunction} from './functions';
import {rankedSuspects} from './ranking';

/**
 * The most likely function comes first.
 *
 * @param functionsBehind is given for labs in which suspects can be ruled out.
 */
export function suspectsOf(
  evidence: Evidence, functionsBehind?: Blame['functionsBehind'],
): readonly SourceFunction[] {
  const sole = soleSuspect(evidence, functionsBehind);
  return sole === undefined ? rankedSuspects(evidence) : [sole];
}

/** Undefined if the suspects have to be ranked. */
export function soleSuspect(
  evidence: Evidence, functionsBehind?: Blame['functionsBehind'],
): SourceFunction | undefined {
  return originInEarlierFile(evidence) ??
    (functionsBehind === undefined ? undefined : lastSuspect(evidence, functionsBehind));
}

/** The origin that most failures have, if it stands in a file of an earlier lab or part. */
function originInEarlierFile({functions, failing, isOfPart}: Evidence): SourceFunction | undefined {
  const origins = failing.map(({parts: {origin}, ran}) => functions
    .find(one => matchesName(one, origin?.functions[0] ?? '') && ranIn(one, ran)));
  return origins.find(origin => origin !== undefined && !isOfPart(origin.file) &&
    2 * origins.filter(other => other === origin).length > failing.length);
}
