/**
 * Judges how far an edit that passed its tests can be trusted.
 *
 * Read next: conclusion.ts, which words the result.
 */
import {LIKELY_WEIGHT} from '../../host/edits/function-edits';
import {dutyInFailure} from '../blame/duties';
import {holderOf} from '../blame/evidence';
import type {Evidence} from '../blame/evidence';
import type {Ranked} from '../blame/ranking';
import type {Candidate} from './repair-search';
import {assignedField, isSameStatement, looseEndFactor} from './revised-ranking';

export interface TrialResults {
  /** The suspects before any edit was tried. */
  readonly ranked: readonly Ranked[];
  readonly repairs: readonly Candidate[];
}

export interface RepairStrength {
  /** It may just hide the failure, as a reversed test or an added statement easily does. */
  readonly isWeak: boolean;
  /** Its statement also repairs the failures from another function. */
  readonly worksElsewhere: boolean;
  /** Other evidence leads to the same function. */
  readonly isConfirmed: boolean;
  /** It may only make up for a mistake in another line. */
  readonly mayCompensate: boolean;
}

const RESET_OR_OWN_CALL = /^\s*(?:[\w.]+ = |(?:await )?this\.\w+\()/;

export function repairStrength(
  repair: Candidate, evidence: Evidence, results: TrialResults,
): RepairStrength {
  const {kind} = repair.edit;
  const leavesLooseEnd = results.repairs.length > 1 && looseEndFactor(repair) < 1;
  const isConfirmed = hasSecondClue(repair, evidence, results);
  const isRough = kind === 'reversal' || kind === 'insertion' || leavesLooseEnd;
  // If code can also be removed or moved elsewhere, this only keeps the mistake from running.
  const isOneOfRemovals = kind === 'removal' && results.repairs.length > 1 &&
    results.repairs.every(({edit}) => edit.kind === 'removal' || edit.kind === 'move');
  const isWeak = isOneOfRemovals || adaptsToCause(repair, evidence) ||
    evidence.failing.length === 1 && isRough && !isConfirmed;
  return {
    isWeak, worksElsewhere: hasTwin(repair, results.repairs), isConfirmed,
    mayCompensate: leavesLooseEnd ||
      (kind === 'insertion' ? isLikelyWorkaround(repair, evidence) : isWeak),
  };
}

/** Finds a repair that decides the matter, whatever the chances were before. */
export function decisiveRepair(evidence: Evidence, results: TrialResults): Candidate | undefined {
  const {repairs, repairs: [only]} = results;
  return repairs.length === 1 && hasSecondClue(only!, evidence, results) ? only
    : soleExchange(repairs, evidence);
}

/**
 * Finds the only exchange that ties up a loose end, or else one in responsible code that fixes
 * several failures. Only added code may have worked besides that one, because it often imitates it.
 */
function soleExchange(repairs: readonly Candidate[], evidence: Evidence): Candidate | undefined {
  const tying = repairs.filter(one => one.edit.kind === 'exchange' && looseEndFactor(one) > 1);
  if (tying.length === 1) return tying[0];
  const [sole, rival] =
    repairs.filter(({edit}) => edit.kind !== 'insertion' && edit.kind !== 'clause');
  const {responsible} = dutyInFailure(evidence.failing[0]!, evidence);
  return evidence.failing.length > 1 && rival === undefined && sole?.edit.kind === 'exchange' &&
    responsible.has(sole.suspect) && !adaptsToCause(sole, evidence) ? sole : undefined;
}

/** An edit where the error was thrown may only adapt that code to a wrong value from elsewhere. */
function adaptsToCause({suspect}: Candidate, evidence: Evidence): boolean {
  const run = evidence.failing[0]!;
  const {hasOrigin, named: [blamed]} = dutyInFailure(run, evidence);
  const stack = run.parts.stack?.map(frame => holderOf(frame, evidence.functions)) ?? [];
  return hasOrigin && run.parts.rule === 'survives-every-input' && blamed !== undefined &&
    stack.includes(suspect) && !stack.includes(blamed);
}

function hasTwin(repair: Candidate, repairs: readonly Candidate[]): boolean {
  return repairs.some(one => one !== repair && isSameStatement(one, repair));
}

function hasSecondClue(
  repair: Candidate, evidence: Evidence, {ranked, repairs}: TrialResults,
): boolean {
  const {suspect, edit} = repair;
  const {hasOrigin, named, named: [blamed]} = dutyInFailure(evidence.failing[0]!, evidence);
  const isOnlyLead = repairs.length === 1 && named.includes(suspect);
  const isExpected = edit.kind === 'loose end' || repair.file.hasEmptyBody(suspect) ||
    edit.kind === 'exchange' && edit.weight >= LIKELY_WEIGHT ||
    edit.kind === 'move' && suspect === blamed;
  if (isOnlyLead && isExpected) return true;
  if (edit.kind === 'loose end') {
    return assignedField(edit) !== undefined && suspect === blamed ||
      suspect === ranked[0]!.suspect;
  }
  return edit.kind === 'insertion'
    ? evidence.failing.length > 1 && hasOrigin && suspect === blamed && hasTwin(repair, repairs)
    : repair === soleExchange(repairs, evidence);
}

/**
 * One more reset, or one more call of a helper, easily hides a single failure. If the stack ends
 * in the same function, its line is the better lead.
 */
function isLikelyWorkaround({suspect, edit}: Candidate, {failing, functions}: Evidence): boolean {
  const [frame = ''] = failing[0]!.parts.stack ?? [];
  return RESET_OR_OWN_CALL.test(edit.text) &&
    (failing.length === 1 || holderOf(frame, functions) === suspect);
}
