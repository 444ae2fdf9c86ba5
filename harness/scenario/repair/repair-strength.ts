/**
 * Judges how far an edit that passed its tests can be trusted.
 *
 * Read next: conclusion.ts, which words the result.
 */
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
  /** Reversed tests and added statements easily get one failure under its bound. */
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
  const isWeak = evidence.failing.length === 1 && (kind === 'reversal' || kind === 'insertion');
  return {
    isWeak, worksElsewhere: hasTwin(repair, results.repairs),
    isConfirmed: hasSecondClue(repair, evidence, results),
    mayCompensate: leavesLooseEnd ||
      (kind === 'insertion' ? isLikelyWorkaround(repair, evidence) : isWeak),
  };
}

/**
 * Finds an exchange in responsible code that fixes several failures. Only added code may
 * have worked besides, because that often imitates it.
 */
export function soleExchange(
  repairs: readonly Candidate[], evidence: Evidence,
): Candidate | undefined {
  const [sole, rival] =
    repairs.filter(({edit}) => edit.kind !== 'insertion' && edit.kind !== 'clause');
  const {responsible} = dutyInFailure(evidence.failing[0]!, evidence);
  return evidence.failing.length > 1 && rival === undefined && sole?.edit.kind === 'exchange' &&
    responsible.has(sole.suspect) ? sole : undefined;
}

function hasTwin(repair: Candidate, repairs: readonly Candidate[]): boolean {
  return repairs.some(one => one !== repair && isSameStatement(one, repair));
}

function hasSecondClue(
  repair: Candidate, evidence: Evidence, {ranked, repairs}: TrialResults,
): boolean {
  const {suspect, edit} = repair;
  const {hasOrigin, named: [blamed]} = dutyInFailure(evidence.failing[0]!, evidence);
  if (edit.kind === 'loose end') {
    return assignedField(edit) !== undefined && suspect === blamed ||
      suspect === ranked[0]!.suspect;
  }
  if (evidence.failing.length === 1) return false;
  return edit.kind === 'insertion' ? hasOrigin && suspect === blamed && hasTwin(repair, repairs)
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
