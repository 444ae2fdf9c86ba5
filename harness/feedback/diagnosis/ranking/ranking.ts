/**
 * Ranks the functions that ran in all failures of a problem.
 *
 * Promises: direct and graded tests count alike. A function that has passed its step and has not
 * changed comes after all that the student is working on. Apart from that, if the told failure has
 * seen one function do wrong, only that one and its helpers can lead.
 * Read next: clues.ts; ../trials/repair-search.ts.
 */
import {brokeInLastInput} from '../explain';
import {blameIn, listSuspects, ochiai} from './clues';
import type {Blame} from './clues';
import {holderOf, ranIn, withHelpers} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';

export interface Ranking {
  /** All functions that may have the mistake, the most likely first. */
  readonly suspects: readonly SourceFunction[];
  /** The first suspect and its close rivals. Empty if the evidence points nowhere. */
  readonly leaders: readonly SourceFunction[];
  /** True if the first suspect threw or did not end, and no rival is worth an edit. */
  readonly hasThrown: boolean;
}

const POINTS = {ranLast: 2, ofLab: 2, ofStep: 2, changed: 2, coverage: 6};
/** A function that is this many points behind the first is no rival. */
const CLEAR_LEAD = 4;

interface Score {
  readonly suspect: SourceFunction;
  /** These points come from the problem that is told. */
  readonly ofProblem: number;
  /** The total adds points from all failures, because one mistake often causes several problems. */
  readonly total: number;
}

export function rankSuspects(evidence: Evidence): Ranking {
  const ofProblem = evidence.failing.map(failure => blameIn(failure, evidence));
  const ofRun = [...ofProblem, ...evidence.otherFailing.map(failure => blameIn(failure, evidence))];
  const seen = withHelpers(seenDoingWrong(evidence));
  const scores = listCandidates(evidence, seen)
    .map(suspect => score(suspect, evidence, {ofProblem, ofRun}))
    .sort((a, b) => b.total - a.total || placeIn(ofProblem[0]!, a) - placeIn(ofProblem[0]!, b));
  const inWork = narrow(scores, suspect => !isSettled(suspect, evidence));
  const contenders = narrow(inWork, suspect => seen.has(suspect));
  const suspects = [...new Set([...contenders, ...inWork, ...scores])].map(({suspect}) => suspect);
  const [best] = contenders;
  if (best === undefined) return {suspects, leaders: [], hasThrown: false};
  const leaders = contenders
    .filter(rival => best.total - rival.total < CLEAR_LEAD || rival.ofProblem > best.ofProblem);
  const isGuess = leaders.length > 1 && leaders[1]!.total === best.total &&
    !ofProblem[0]!.responsible.has(best.suspect) && evidence.history === undefined;
  if (isGuess) return {suspects, leaders: [], hasThrown: false};
  const stoppedIn = holderOf(evidence.failing[0]!.parts.stack?.[0] ?? '', evidence.functions);
  const hasThrown = leaders.length === 1 && best.suspect === stoppedIn;
  return {suspects, leaders: leaders.map(({suspect}) => suspect), hasThrown};
}

/** Whether a function has a clear lead. Slightly better coverage is none. */
export function leadsAlone(first: SourceFunction, ranking: Ranking): boolean {
  const {suspects, leaders, hasThrown} = ranking;
  const close = hasThrown ? leaders.slice(0, 1) : leaders.filter(known => suspects.includes(known));
  return close.length === 1 && close[0] === first;
}

/** Keeps the suspects that meet a condition, or all if none does. */
function narrow(
  scores: readonly Score[], holds: (suspect: SourceFunction) => boolean,
): readonly Score[] {
  const kept = scores.filter(({suspect}) => holds(suspect));
  return kept.length > 0 ? kept : scores;
}

export function isSettled(suspect: SourceFunction, {history}: Evidence): boolean {
  return history !== undefined && history.isUnchanged(suspect) && !history.isOfStep(suspect);
}

/** A tie goes to the function that the told failure names earlier. */
function placeIn({named}: Blame, {suspect}: Score): number {
  return named.includes(suspect) ? named.indexOf(suspect) : named.length;
}

/** Finds the only function that a cause names, or that handled the input which broke the rule. */
function seenDoingWrong({failing: [told], functions}: Evidence): readonly SourceFunction[] {
  const {parts, ran, ranLast} = told!;
  // A direct test names the functions that it is about, whichever of them did wrong.
  if (parts.isDirect === true) return [];
  const isOfLastInput = brokeInLastInput(parts) || parts.cause === 'fault';
  if (parts.origin === undefined && !isOfLastInput) return [];
  const named = (parts.responsible ?? []).flatMap(place => holderOf(place, functions) ?? []);
  if (named.length !== 1) return [];
  return named.filter(only => ranIn(only, parts.origin === undefined ? ranLast : ran));
}

/** Two mistakes may break one rule and share no function. The told failure decides then. */
function listCandidates(
  evidence: Evidence, seen: ReadonlySet<SourceFunction>,
): readonly SourceFunction[] {
  const inTold = listSuspects(evidence);
  const inAll = inTold.filter(candidate =>
    seen.has(candidate) || evidence.failing.every(({ran}) => ranIn(candidate, ran)));
  return inAll.length > 0 ? inAll : inTold;
}

function score(
  suspect: SourceFunction, evidence: Evidence,
  blames: {readonly ofProblem: readonly Blame[]; readonly ofRun: readonly Blame[]},
): Score {
  let points = pointsFromFailures(suspect, blames.ofProblem, evidence);
  points += POINTS.ranLast * share(evidence.failing, ({ranLast}) => ranIn(suspect, ranLast));
  if (evidence.isOfLab(suspect)) points += POINTS.ofLab;
  if (evidence.history?.isOfStep(suspect) === true) points += POINTS.ofStep;
  if (evidence.history?.isUnchanged(suspect) === false) points += POINTS.changed;
  const total = points + pointsFromFailures(suspect, blames.ofRun, evidence);
  return {suspect, ofProblem: points, total};
}

function pointsFromFailures(
  suspect: SourceFunction, blames: readonly Blame[], evidence: Evidence,
): number {
  const failures = blames.map(({failure}) => failure);
  return share(blames, ({responsible}) => responsible.has(suspect)) +
    share(blames, blame => listAccused(blame).includes(suspect)) +
    share(blames, blame => listAccused(blame)[0] === suspect) +
    POINTS.coverage * ochiai(suspect, failures, evidence);
}

/**
 * A direct test only knows where it went into the code, so its functions count no more than their
 * helpers. A stack also shows where the code stopped.
 */
function listAccused({failure: {parts}, named}: Blame): readonly SourceFunction[] {
  return parts.isDirect === true && parts.stack === undefined ? [] : named;
}

function share<Item>(items: readonly Item[], holds: (item: Item) => boolean): number {
  return items.filter(holds).length / items.length;
}
