/**
 * Ranks the functions of a lab by how likely each is to have the mistake.
 *
 * The suspects are the functions that ran in all failures. Each gets the sum of its clues' weights,
 * and the sums become chances that add up to 1.
 * Promises: no function is named as the one to fix unless its chance is good. docs/figures.md says
 * how often the name is right.
 * Read next: clues.ts.
 */
import type {Edit} from '../../host/edits/function-edits';
import type {Slip} from '../../host/reach';
import {ClueFinder, WEIGHTS} from './clues';
import type {Clues} from './clues';
import {Coverage} from './coverage';
import {dutyInFailure, withCallees} from './duties';
import {ranIn} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';

export interface Suspicion {
  /** The most likely function comes first. Empty if the evidence points nowhere. */
  readonly suspects: readonly SourceFunction[];
  /** True if the first one is too unlikely to be named as the one to fix. */
  readonly isUnsure?: boolean;
  /** A sentence about the first one, if its code shows something odd. */
  readonly remark?: string | undefined;
  /** The trial edit whose line the remark names. It is never shown. */
  readonly edit?: Edit;
  /** True if the remark is stronger evidence than a trial edit would be. */
  readonly isExplained?: boolean;
}

export interface Ranked {
  readonly suspect: SourceFunction;
  readonly chance: number;
}

export const SUSPECTS_MAX = 3;
export const SURE_CHANCE_MIN = 0.7;
/** A lower chance is enough for the function that the first failure names too. */
const BLAMED_CHANCE_MIN = 0.55;
/** An even lower chance is enough if all other functions are far behind. */
const LEADING_CHANCE_MIN = 0.35;
const LEAD_RATIO_MIN = 2.5;
/** A function that the cause does not hold responsible needs a higher chance. */
const AGAINST_CAUSE_CHANCE_MIN = 0.85;
const LISTED_CHANCE_MIN = 0.08;
/** With so few failures, only a repair that leaves almost no doubt is stronger than a cause. */
const FEW_FAILURES_MAX = 2;
const CERTAIN_CHANCE = 0.97;

const SLIP_TEXTS: Readonly<Record<Slip['kind'], (names: readonly string[]) => string>> = {
  unused: ([name]) => `declares ${name}, which is never used`,
  unread: ([name]) => `declares ${name}, whose value is never read`,
  unchanged: ([name]) => `declares ${name} with let, but never assigns a new value to it`,
  unfilled: ([name]) => `declares ${name}, and nothing ever puts a value into it`,
  empty: () => 'begins a block that does nothing',
  mixed: ([one, other]) => `mixes ${one} with ${other}`,
  same: ([name]) => `has ${name} on both sides of an operator`,
  unawaited: ([name]) => `does not await ${name}`,
  uncalled: ([name]) => `only names ${name}, and does not call it`,
  discarded: ([name = 'an operator']) => `drops the result of ${name}, so it changes nothing`,
  letters: ([name]) => `makes a set of the letters of ${name}`,
  assigned: ([name]) => `assigns to ${name} in a condition`,
  unordered: () => 'gives forEach an async function, and forEach does not wait for it',
};

const STUB_TEXT = 'It only returns a constant. Is it still a placeholder?';

/** Undefined if the failures alone do not decide, so that passing tests have to be repeated. */
export function suspicionFromFailures(evidence: Evidence): Suspicion | undefined {
  const {hasOrigin, named} = dutyInFailure(evidence.failing[0]!, evidence);
  const stub = hasOrigin ? named.find(returnsLiteral) : undefined;
  if (stub !== undefined) return {suspects: [stub], remark: STUB_TEXT, isExplained: true};
  const finder = new ClueFinder(evidence);
  for (const suspect of ranInAllFailures(evidence)) {
    const line = finder.coverage.fallthroughLine(suspect);
    if (line === undefined) continue;
    const remark = `The case in line ${line} runs on into the next one. Is a break missing?`;
    return {suspects: [suspect], remark, isExplained: true};
  }
  const suspects = ranInAllFailures(evidence).filter(one => finder.hasSlip(one));
  return suspects.length === 1
    ? {suspects, remark: slipText(suspects[0]!), isExplained: true}
    : undefined;
}

export function suspicionFromAllRuns(evidence: Evidence): Suspicion {
  const found = suspicionFromRanking(ranking(evidence), evidence);
  const [first] = found.isUnsure === false ? found.suspects : [];
  const finder = new ClueFinder(evidence);
  const remark = first && remarkOn(first, finder);
  return first === undefined || remark === undefined ? found
    : {suspects: [first], remark, isUnsure: false, isExplained: finder.hasSlip(first)};
}

/** @param ranked the most likely first. */
export function suspicionFromRanking(
  ranked: readonly Ranked[], evidence: Evidence, {isAfterRepair} = {isAfterRepair: false},
): Suspicion {
  const [first] = ranked;
  if (first === undefined || ranked[SUSPECTS_MAX - 1]?.chance === first.chance) {
    return {suspects: []};
  }
  const {hasOrigin, named: [blamed]} = dutyInFailure(evidence.failing[0]!, evidence);
  const isUnsure = first.chance < chanceToBeNamed(ranked, evidence, {isAfterRepair});
  const likely = ranked.filter(({chance}, n) => n === 0 || chance >= LISTED_CHANCE_MIN)
    .map(({suspect}) => suspect).slice(0, SUSPECTS_MAX);
  // A helper of the blamed function goes before it only with a good chance, or with a repair.
  if (hasOrigin && blamed !== undefined && evidence.failing.length <= FEW_FAILURES_MAX &&
    !(isAfterRepair && first.chance >= CERTAIN_CHANCE) &&
    (!withCallees([blamed]).has(first.suspect) || isUnsure && !isAfterRepair)) {
    return {suspects: [...new Set([blamed, ...likely])].slice(0, SUSPECTS_MAX), isUnsure: true};
  }
  // The function that the first failure's cause names is always listed. In doubt, so is its task.
  const isMissing = (hasOrigin || isUnsure) && blamed !== undefined && !likely.includes(blamed);
  const mistyped = new Coverage(evidence).mistypedLine(first.suspect);
  return {
    suspects: isMissing ? [...likely.slice(0, SUSPECTS_MAX - 1), blamed] : likely, isUnsure,
    remark: mistyped === undefined ? undefined
      : `Line ${mistyped} has a type error, and the failed tests ran it.`,
  };
}

/** Returns the chance that the first suspect needs for "Fix first". */
function chanceToBeNamed(
  [first, second]: readonly Ranked[], evidence: Evidence,
  {isAfterRepair}: {readonly isAfterRepair: boolean},
): number {
  const {hasOrigin, responsible, named: [blamed]} = dutyInFailure(evidence.failing[0]!, evidence);
  if (hasOrigin && blamed && !responsible.has(first!.suspect)) return AGAINST_CAUSE_CHANCE_MIN;
  // A single cause puts its function far ahead of the helpers, though it cannot tell them apart.
  if (hasOrigin && evidence.failing.length === 1 && !isAfterRepair) return SURE_CHANCE_MIN;
  return Math.min(first!.suspect === blamed ? BLAMED_CHANCE_MIN : SURE_CHANCE_MIN,
    Math.max(LEADING_CHANCE_MIN, LEAD_RATIO_MIN * (second?.chance ?? 0)));
}

function remarkOn(suspect: SourceFunction, finder: ClueFinder): string | undefined {
  const {coverage} = finder;
  if (finder.hasSlip(suspect)) return slipText(suspect);
  return !coverage.hasStuckResult(suspect) ? undefined
    : `It ${coverage.constantResult(suspect) === true ? 'always' : 'never'} returned a true ` +
      'value in the short tests.';
}

/** Lists all functions that ran in all failures, the most likely first. */
export function ranking(evidence: Evidence): readonly Ranked[] {
  const finder = new ClueFinder(evidence);
  const suspects = ranInAllFailures(evidence);
  const chances = chancesOf(suspects.map(one => finder.against(one)), WEIGHTS);
  return suspects.map((suspect, n) => ({suspect, chance: chances[n]!}))
    .sort((a, b) => b.chance - a.chance);
}

export function chancesOf(cluesBySuspect: readonly Clues[], weights: Clues): readonly number[] {
  const names = Object.keys(weights) as (keyof Clues)[];
  const odds = cluesBySuspect.map(clues =>
    Math.exp(names.reduce((sum, name) => sum + weights[name] * clues[name], 0)));
  const total = odds.reduce((sum, one) => sum + one, 0);
  return odds.map(one => one / total);
}

/** Two mistakes may have no function in common, and then the first failure decides. */
export function ranInAllFailures(
  {functions, failing, isOfLab}: Evidence,
): readonly SourceFunction[] {
  const inFirst = functions.filter(one => isOfLab(one.file) && ranIn(one, failing[0]!.ran));
  const inAll = inFirst.filter(one => failing.every(({ran}) => ranIn(one, ran)));
  return inAll.length > 0 ? inAll : inFirst;
}

function returnsLiteral({name, valuesByMark, words}: SourceFunction): boolean {
  return valuesByMark.size === 1 && [...words].every(word => word === name);
}

function slipText({slip}: SourceFunction): string | undefined {
  return slip && `Line ${slip.line} ${SLIP_TEXTS[slip.kind](slip.names)}.`;
}
