/**
 * Takes the first suspect from a failed direct test of one function, so that no ranking is needed.
 *
 * Read next: ranking.ts, which serves all other failures.
 */
import {path} from '../../../host/surroundings';
import type {Judged} from '../../../scenario/diagnosis';
import {blameIn} from './clues';
import {holderOf, ranIn, withHelpers} from './evidence';
import type {Evidence} from './evidence';
import {isFlood} from './floods';
import type {SourceFunction} from './functions';
import {isSettled, rankSuspects} from './ranking';
import type {Ranking} from './ranking';

/** Undefined unless the told failure is a direct test's, and is about one function that ran. */
export function findOnlyTested(evidence: Evidence): SourceFunction | undefined {
  const {parts, ran} = evidence.failing[0]!;
  const [label, ...otherLabels] = parts.functions ?? [];
  // Any code that runs during a test may flood it.
  if (parts.isDirect !== true || otherLabels.length > 0 || isFlood(parts)) return undefined;
  const thatRan = evidence.functions.filter(known => ranIn(known, ran));
  const [tested, ...namesakes] = thatRan.filter(known => isLabelOf(known, label));
  if (tested === undefined || namesakes.length > 0) return undefined;
  const hasFailedInOtherCall = parts.call !== tested.name &&
    thatRan.some(known => known.name === parts.call && evidence.isOfLab(known));
  return hasFailedInOtherCall ? undefined : tested;
}

/** The tested function leads, unless the code threw or looped in another function of the lab. */
export function startFromTest(tested: SourceFunction, evidence: Evidence): Ranking {
  const {failure: {parts, ran}, named: [first = tested]} = blameIn(evidence.failing[0]!, evidence);
  const {suspects: ranked} = rankSuspects(evidence);
  const underTest = withHelpers([first, tested]);
  const helpers = [...ranked, ...underTest]
    .filter(known => underTest.has(known) && ranIn(known, ran));
  const inWork = [...helpers, ...ranked]
    .filter(known => ranked.includes(known) && !isSettled(known, evidence));
  const hasThrown = first === holderOf(parts.stack?.[0] ?? '', evidence.functions);
  return {
    suspects: [...new Set([first, tested, ...helpers])],
    leaders: [...new Set([first, tested, ...inWork])],
    hasThrown,
  };
}

export function isTestOf(known: SourceFunction, {directFailure}: Judged): boolean {
  return isLabelOf(known, directFailure?.functions?.[0]);
}

export function fullNameOf({file, name}: SourceFunction): string {
  return `${path.basename(file, '.ts')}.${name}`;
}

export function isLabelOf(known: SourceFunction, label: unknown): boolean {
  return typeof label === 'string' && path.basename(label) === fullNameOf(known);
}
