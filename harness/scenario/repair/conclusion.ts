/**
 * Says which function and which line the trial edits point to.
 *
 * Promises: the edit is never shown. It does not hide the function that the failure blames.
 * Read next: revised-ranking.ts; repair-strength.ts; host/edits/class-members.ts, for loose ends.
 */
import type {LooseEnd} from '../../host/edits/class-members';
import {isInsertion} from '../../host/edits/function-edits';
import type {ParsedFile} from '../../host/edits/parsed-file';
import {dutyInFailure, withCallees} from '../blame/duties';
import type {Evidence} from '../blame/evidence';
import type {SourceFunction} from '../blame/functions';
import {SUSPECTS_MAX, suspicionFromRanking} from '../blame/ranking';
import type {Suspicion} from '../blame/ranking';
import {protectedBy} from '../protection';
import {isCounterpart} from './repair-search';
import type {Candidate, RepairSearch} from './repair-search';
import {decisiveRepair, repairStrength} from './repair-strength';
import type {RepairStrength, TrialResults} from './repair-strength';
import {looseEndFactor, revisedRanking} from './revised-ranking';

type Trials = TrialResults & Pick<RepairSearch, 'parsed'>;

const LOOSE_END_TEXTS: Readonly<Record<LooseEnd['kind'], (name: string) => string>> = {
  uncalled: name => `Nothing calls ${name}.`,
  unfilled: field => `Nothing ever puts a value into ${field}.`,
  unread: field => `Nothing ever reads ${field}.`,
  unstopped: field => `Nothing stops the timer in ${field}.`,
};
/** A statement that works in two functions may belong to either, unless one has this chance. */
const DECISIVE_CHANCE = 0.85;
const PARTNER_TEXT = 'If it looks right, the function listed next can cause the same failure.';
const INITIALIZERS_TEXT = 'That includes the initial values of the fields of its class.';

/** @param found the suspicion before any edit was tried. */
export function conclusion(
  found: Suspicion, evidence: Evidence, {ranked, repairs: all, parsed}: Trials,
): Suspicion {
  const repairs = all.filter(({edit}) => edit.kind !== 'blocker' || mayBeBlocked(evidence));
  const [first] = found.suspects;
  const chances = revisedRanking(ranked, repairs, evidence);
  const revised = repairs.length === 0 ? found
    : suspicionFromRanking(chances, evidence, {isAfterRepair: true});
  const decisive = decisiveRepair(evidence, {ranked, repairs});
  const best = decisive?.suspect ?? revised.suspects[0];
  if (best === undefined) return revised;
  const bestRepair = repairs.find(({suspect}) => suspect === best);
  const {isWeak, worksElsewhere, isConfirmed, mayCompensate}: Partial<RepairStrength> =
    bestRepair === undefined ? {} : repairStrength(bestRepair, evidence, {ranked, repairs});
  const {hasOrigin, named, named: [blamed]} = dutyInFailure(evidence.failing[0]!, evidence);
  // One function of a cause can make up for another, so a repair rules none of them out.
  const open = hasOrigin || repairs.length === 0 || isWeak ? named : [];
  const listed = (...leading: readonly SourceFunction[]): readonly SourceFunction[] =>
    shortlist([...leading, ...repairs.map(({suspect}) => suspect), ...revised.suspects, ...open]);
  // A failure that almost any function can hide says more than its repairs do.
  const isHidden = repairs.length >= SUSPECTS_MAX ||
    repairs.length > 1 && repairs.every(one => looseEndFactor(one) < 1);
  // Many edits get one test past its check, so such an edit does not outweigh that test's cause.
  const isAgainstCause = hasOrigin && bestRepair !== undefined && !isConfirmed &&
    evidence.failing.length === 1 && !withCallees(named.slice(0, 1)).has(best);
  if ((isWeak && isHidden || isAgainstCause) && blamed !== undefined) {
    const doubt = {suspects: listed(blamed, first ?? best), isUnsure: true};
    return withLooseEnd(doubt, parsed(blamed.file), {isSymptom: false});
  }
  const isOverruled = first !== undefined && decisive === undefined && !isSame(first, best);
  if (isOverruled && (isWeak || isBlamedByReport(first, evidence, bestRepair))) {
    return {...found, suspects: listed(first, best), isUnsure: true};
  }
  const isUnsure = !isConfirmed && (revised.isUnsure === true ||
    worksElsewhere === true && (isWeak || chances[0]!.chance < DECISIVE_CHANCE));
  // In doubt, only an exchange that fixes several failures is reliable enough for a line.
  const hasLine = !isUnsure && !worksElsewhere ||
    bestRepair?.edit.kind === 'exchange' && evidence.failing.length > 1;
  const located = hasLine && !mayCompensate ? bestRepair : undefined;
  const remark = located ? repairText(located, repairs) : revised.remark ?? settingText(evidence);
  const isSymptom = bestRepair === undefined && revised.remark !== undefined;
  const told = withLooseEnd({...revised, isUnsure, remark}, parsed(best.file), {isSymptom});
  const result = {
    suspects: listed(best), isUnsure: !isConfirmed && told.isUnsure === true,
    remark: told.remark ?? (best.name === 'constructor' ? INITIALIZERS_TEXT : undefined),
    ...located && {edit: located.edit},
  };
  return repairs.length === 0 && found.isUnsure === false ? byCluesAlone(result, evidence) : result;
}

/**
 * Clues favour the reader of a wrong value, and only a repair can clear its writer. So they neither
 * reorder the functions that a failure names, nor rule out the second one.
 */
function byCluesAlone(found: Suspicion, evidence: Evidence): Suspicion {
  const {hasOrigin, named} = dutyInFailure(evidence.failing[0]!, evidence);
  const distinct = [...new Set(named)];
  const position = distinct.findIndex(one => isSame(one, found.suspects[0]!));
  const [blamed, partner] = distinct;
  if (found.remark !== undefined || position === -1 || partner === undefined) return found;
  // Without a cause, the coverage of several failures outweighs the names in the first one.
  if (position > 0 && !hasOrigin && evidence.failing.length > 1) return found;
  const suspects = shortlist([blamed!, found.suspects[0]!, partner, ...found.suspects]);
  return position > 0 ? {suspects, isUnsure: true} : {...found, suspects, remark: PARTNER_TEXT};
}

function shortlist(all: readonly SourceFunction[]): readonly SourceFunction[] {
  return all.filter((one, n) => all.findIndex(other => isSame(other, one)) === n)
    .slice(0, SUSPECTS_MAX);
}

/**
 * A blocker explains work that was not done. Switching code off only hides a wrong answer, and it
 * gets almost any single test past its check.
 */
function mayBeBlocked({failing}: Evidence): boolean {
  return failing.length > 1 && protectedBy(failing[0]!.parts) !== 'data';
}

function settingText(evidence: Evidence): string | undefined {
  const {unusedSetting: name} = dutyInFailure(evidence.failing[0]!, evidence);
  const shown = name === 'random' ? 'Math.random()' : name;
  return shown && `The failure mentions ${shown}, which your code for this lab never uses.`;
}

function repairText(repair: Candidate, repairs: readonly Candidate[]): string {
  const {kind, line} = repair.edit;
  const counterpart = repairs.find(one => isCounterpart(one, repair));
  const otherLine = repair.otherLine ?? counterpart?.edit.line;
  const edit = isInsertion(kind) ? 'One more statement'
    : kind === 'move' ? 'Another order of statements' : 'A small change';
  return otherLine === undefined
    ? `Look near line ${line}. ${edit} there fixed the failures in a trial run.`
    : `Look near line ${line} or ${otherLine}. A small change to either fixed the failures in ` +
      'a trial run.';
}

/**
 * Whether the first failure points to this suspect, by its cause or by the stack of an error. An
 * edit elsewhere may then be only another way to make up for the mistake. A cause knows no helpers,
 * so a repair in one of those agrees with it. An exchange is stronger evidence than a cause.
 */
function isBlamedByReport(
  suspect: SourceFunction, evidence: Evidence, repair: Candidate | undefined,
): boolean {
  const run = evidence.failing[0]!;
  const {hasOrigin, named, onStack, responsible} = dutyInFailure(run, evidence);
  if (hasOrigin && repair && (repair.edit.kind === 'exchange' || responsible.has(repair.suspect))) {
    return false;
  }
  const [blamed] = hasOrigin ? named : run.parts.rule === 'survives-every-input' ? onStack : [];
  return blamed !== undefined && isSame(blamed, suspect);
}

export function isSame(one: SourceFunction, other: SourceFunction): boolean {
  return one.file === other.file && one.line === other.line && one.name === other.name;
}

/**
 * Adds the first loose end of the suspect's class. The reader of an empty field may be right.
 *
 * @param isSymptom whether an empty field may explain the remark, such as a constant result.
 */
function withLooseEnd(
  found: Suspicion, file: ParsedFile, {isSymptom}: {readonly isSymptom: boolean},
): Suspicion {
  const first = found.suspects[0]!;
  const syntax = file.functionAt(first);
  const [end] = syntax === undefined ? [] : file.looseEndsAround(syntax);
  if (end === undefined) return found;
  const name = end.kind === 'uncalled' ? end.name
    : end.isOfRecord === true ? `the field ${end.name}` : `this.${end.name}`;
  const hasStumbled = end.kind === 'unfilled' && first.words.has(end.name);
  if (found.remark !== undefined && !(isSymptom && hasStumbled)) return found;
  return {
    ...found, remark: LOOSE_END_TEXTS[end.kind](name),
    isUnsure: found.isUnsure === true || hasStumbled,
  };
}
