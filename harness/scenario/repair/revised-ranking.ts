/**
 * Revises the chances of the suspects by the trial edits that passed their tests.
 *
 * The factors of kinds, shares and failures are rounded from a logistic regression on repairs of
 * mutants, and of mistakes that models planted in their own solutions. The others are set by hand.
 * Promises: without a repair, the order stays as it was. No edit undoes the larger mistakes, so
 * edits that fail say little.
 * Read next: repair-search.ts; conclusion.ts.
 */
import {isInsertion} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import {Coverage} from '../blame/coverage';
import {dutyInFailure, withCallees} from '../blame/duties';
import {holderOf} from '../blame/evidence';
import type {Evidence} from '../blame/evidence';
import type {Ranked} from '../blame/ranking';
import type {Candidate} from './repair-search';

/**
 * A repair multiplies its function's odds by this. Another order, the opposite of a test or a
 * switched-off guard often only hides a mistake in another function.
 */
const FACTORS_BY_KIND: Readonly<Record<Edit['kind'], number>> = {
  'exchange': 220, 'removal': 180, 'clause': 160, 'insertion': 130, 'condition': 90,
  'adjustment': 80, 'reversal': 40, 'loose end': 35, 'move': 6, 'blocker': 8,
};
/** The factors hold for an edit with this share. One that was expected to help counts for more. */
const USUAL_SHARE = 0.02;
const SHARE_EXPONENT = 0.6;
/** A single failure is easily hidden, so its repair counts only this much. */
const SINGLE_FAILURE_FACTOR = 0.15;
/** A statement counts this much if it also works in a helper, where it serves all callers. */
const HELPER_FACTOR = 0.7;
/** A statement counts for less if it would run over this many times as often as elsewhere. */
const VISITS_RATIO_MAX = 3;
/** It also counts for less if its field is new to this function, and another one uses it. */
const NEW_FIELD_FACTOR = 0.4;
/** A statement hardly belongs in a helper if a caller has it already, or if it stands unreached. */
const DUPLICATE_FACTOR = 0.15;
/** A loose end is rarely there by chance, so the true repair usually ties it up. */
const TIED_END_FACTOR = 6;
const OPEN_END_FACTOR = 0.2;
/** The clues point to the reader of an empty field, so they say little about its missing writer. */
const EMPTY_FIELD_EXPONENT = 0.4;
/** A field that nothing assigns is rarely meant to be assigned by the function that reads it. */
const READER_FACTOR = 0.1;
/** An edit in a file that no failure holds responsible usually just makes up for the mistake. */
const OTHER_FILE_FACTOR = 0.1;
/** The clues can be wrong altogether, so each function gets this on top of its chance. */
export const CHANCE_ADDED = 0.01;

export function oddsAfterRepair({chance, edit, share}: Candidate): number {
  const exponent = assignedField(edit) === undefined ? 1 : EMPTY_FIELD_EXPONENT;
  return (chance + CHANCE_ADDED) ** exponent * FACTORS_BY_KIND[edit.kind] *
    (share / USUAL_SHARE) ** SHARE_EXPONENT;
}

export function isSameStatement(one: Candidate, other: Candidate): boolean {
  return isInsertion(one.edit.kind) && one.edit.text === other.edit.text;
}

export function revisedRanking(
  ranked: readonly Ranked[], repairs: readonly Candidate[], evidence: Evidence,
): readonly Ranked[] {
  const odds = ranked.map(({suspect, chance}) => {
    const repair = repairs.find(one => one.suspect === suspect);
    return repair === undefined ? chance + CHANCE_ADDED : oddsAfterRepair(repair) *
      SINGLE_FAILURE_FACTOR ** (1 / evidence.failing.length) * placeFactor(repair, repairs) *
      (isDuplicate(repair, evidence) ? DUPLICATE_FACTOR : 1) *
      looseEndFactor(repair) * (isFarFromFailures(repair, evidence) ? OTHER_FILE_FACTOR : 1);
  });
  const total = odds.reduce((sum, one) => sum + one, 0);
  return ranked.map(({suspect}, n) => ({suspect, chance: odds[n]! / total}))
    .sort((a, b) => b.chance - a.chance);
}

/** Compares a statement's place with the other places at which it works. */
function placeFactor(repair: Candidate, repairs: readonly Candidate[]): number {
  const visitsOf = ({edit}: Candidate): number => Math.max(1, edit.visits ?? 1);
  const others = repairs.filter(one => one !== repair && isSameStatement(one, repair));
  const helpers = withCallees(repair.suspect.callees);
  return Math.min(1, ...others.map(one => VISITS_RATIO_MAX * visitsOf(one) / visitsOf(repair))) *
    (others.some(({suspect}) => helpers.has(suspect)) ? HELPER_FACTOR : 1) *
    fieldFactor(repair, others);
}

function isDuplicate({suspect, file, edit}: Candidate, evidence: Evidence): boolean {
  if (!isInsertion(edit.kind)) return false;
  const coverage = new Coverage(evidence);
  return file.linesOfStatement(edit.text.trim()).some(line => {
    const holder = holderOf(`${suspect.file}:${line}`, evidence.functions);
    return holder !== undefined && holder !== suspect &&
      (holder.callees.includes(suspect) || coverage.isSkipped(holder, line));
  });
}

function fieldFactor(repair: Candidate, others: readonly Candidate[]): number {
  const {kind, text} = repair.edit;
  const field = assignedField(repair.edit);
  if (field !== undefined) {
    const isReader = ({suspect}: Candidate): boolean => suspect.words.has(field);
    return isReader(repair) && !others.every(isReader) ? READER_FACTOR : 1;
  }
  // A timer is as often stopped far from the code that starts it.
  if (kind === 'loose end' && /clear(?:Timeout|Interval)/.test(text)) return 1;
  return !usesSameFields(repair) && others.some(usesSameFields) ? NEW_FIELD_FACTOR : 1;
}

/** Returns the empty field that an edit assigns. A counter is often read where it grows. */
export function assignedField({kind, text}: Edit): string | undefined {
  return kind === 'loose end' ? /^\s*\w+\.(\w+) = /.exec(text)?.[1] : undefined;
}

function usesSameFields({suspect, edit}: Candidate): boolean {
  return edit.text.match(/(?<=this\.)\w+/g)?.every(name => suspect.words.has(name)) ?? false;
}

/** A statement that was made for a loose end has its own factor. A blocker is no repair. */
export function looseEndFactor({suspect, file, edit}: Candidate): number {
  const syntax = file.functionAt(suspect);
  const ends = syntax === undefined ? [] : file.looseEndsAround(syntax);
  if (ends.length === 0 || edit.kind === 'loose end' || edit.kind === 'blocker') return 1;
  const left = file.withEdit(edit).looseEnds;
  return left.length < file.looseEnds.length ? TIED_END_FACTOR : OPEN_END_FACTOR;
}

function isFarFromFailures({suspect}: Candidate, evidence: Evidence): boolean {
  return evidence.failing.map(run => [...dutyInFailure(run, evidence).responsible])
    .every(all => all.length > 0 && all.every(({file}) => file !== suspect.file));
}
