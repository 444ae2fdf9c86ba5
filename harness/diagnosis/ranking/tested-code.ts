/**
 * Ranks the code that a failed direct test ran: the functions that it names, and their helpers.
 *
 * The test shows that this code is wrong, but a named function may only delegate. So coverage
 * decides the order here, and a name only breaks a tie.
 * Promises: only direct tests are repeated, and only if there is more than one candidate.
 * Read next: tested-function.ts; ../fix-first.ts.
 */
import {ochiai} from './clues';
import {withHelpers} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';
import type {Inquiry} from './inquiry';
import {rankSuspects} from './ranking';
import {findThrower} from './tested-function';

export interface TestedCode {
  /** The functions that ran and may have the mistake, the most likely first. */
  readonly candidates: readonly SourceFunction[];
  /** The named functions, and the tested one's helpers that coverage puts before them. */
  readonly leaders: readonly SourceFunction[];
  readonly evidence?: Evidence;
}

const CLASS_NAME = /^[A-Z]/;
/** A report has room for three suspects, and the last place is kept for a named function. */
const LEADING_HELPERS_MAX = 2;

export function isClass({name, linesByMark}: SourceFunction): boolean {
  return CLASS_NAME.test(name) && linesByMark.size === 0;
}

export async function rankTestedCode(
  named: readonly SourceFunction[], inquiry: Inquiry,
): Promise<TestedCode> {
  const candidates = await listCandidates(named, inquiry);
  const unranked = {candidates, leaders: named};
  const hasChoice = new Set([...named, ...candidates]).size > 1;
  if (!hasChoice || await findThrower(inquiry) !== undefined) return unranked;
  const evidence = await inquiry.gatherEvidence(({definition}) =>
    definition.options.isUngraded === true);
  if (evidence === undefined) return unranked;

  const ranking = rankSuspects(evidence);
  const inOrderOfTies = new Set([...named, ...ranking.suspects, ...candidates]);
  const ranked = [...inOrderOfTies].filter(suspect => candidates.includes(suspect))
    .sort((a, b) => measureCoverage(b, evidence) - measureCoverage(a, evidence));
  // The class is a better answer than a method that nothing tells apart from the others.
  const isGuess = named.every(isClass) && ranking.leaders.length === 0;
  if (isGuess) return {candidates: ranked, leaders: named, evidence};
  // The test is not about the helpers of `alsoCalls`, so it takes their branches by chance.
  const underTest = await listCandidates([named[0]!, ...named.filter(isClass)], inquiry);
  const contenders = ranked.filter(suspect => [...named, ...underTest].includes(suspect));
  return {candidates: ranked, leaders: listLeaders(contenders, named), evidence};
}

/** A class stands for all functions of its file. */
async function listCandidates(
  named: readonly SourceFunction[], inquiry: Inquiry,
): Promise<readonly SourceFunction[]> {
  const classFiles = named.filter(isClass).map(({file}) => file);
  const methods = (await inquiry.listFunctions()).filter(({file}) => classFiles.includes(file));
  return [...withHelpers([...named, ...methods])].filter(candidate => inquiry.hasRun(candidate));
}

/** The told problem counts twice, because the other failures may have other mistakes. */
function measureCoverage(suspect: SourceFunction, evidence: Evidence): number {
  const {failing, otherFailing} = evidence;
  return ochiai(suspect, failing, evidence) +
    ochiai(suspect, [...failing, ...otherFailing], evidence);
}

function listLeaders(
  ranked: readonly SourceFunction[], named: readonly SourceFunction[],
): readonly SourceFunction[] {
  const rankedNamed = ranked.filter(candidate => named.includes(candidate));
  const helpersAhead = rankedNamed.length === 0 ? ranked
    : ranked.slice(0, ranked.indexOf(rankedNamed[0]!));
  return [...new Set([...helpersAhead.slice(0, LEADING_HELPERS_MAX), ...rankedNamed, ...named])];
}
