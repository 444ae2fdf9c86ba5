/**
 * The one migration of the kit's own rules: every run that is read gets today's.
 *
 * A stored policy has a `rulesVersion`, or none if it is of version 1. A policy in memory has no
 * version. Its line only says in `formerRules` that older rules have made the folder's reports.
 * Promises: a line is stored again with the version and the digest that it had.
 * Read next: journal-lines.ts, which calls this; commands/items/rules-items.ts, which says what
 * moved.
 */
import path from 'node:path';
import {readExtraPoints} from '../inputs/extra-points';
import {ListMistake} from '../inputs/lists/list-mistake';
import {EXTRAS} from '../../grade/model/extras';
import type {ExtraLine, Policy} from '../../grade/model/policy';
import type {StudentReference} from './acts';
import type {HandIn} from './hand-ins';
import type {RunLine} from './journal';

/** A kit refuses a journal with a newer version of the rules. */
export const RULES_VERSION = 5;

/** A course records this with the class list that takes up today's rules. */
export interface RulesChange {
  /** The version that the reports went by. */
  readonly from: number;
  /** Absent if there were no reports to compare with. */
  readonly moves?: readonly MovedTotal[];
}

/** A total is absent if it was held back, or if the student had none. */
export interface MovedTotal {
  readonly who: StudentReference;
  readonly before?: number;
  readonly after?: number;
  /** Present only if her maximum moved. */
  readonly maximum?: {readonly before: number; readonly after: number};
  /** Present only if a platform now gets something else than `after`. It used to get `before`. */
  readonly scaled?: number | 'excused';
}

type StoredPolicy = Policy & {readonly rulesVersion?: number};

export function storedRulesVersion({policy}: {readonly policy?: StoredPolicy}): number {
  return policy?.rulesVersion ?? 1;
}

/** A newer version stays in the policy, so that the reader can refuse it. */
export function withTodaysRules(stored: RunLine): RunLine {
  const version = storedRulesVersion(stored);
  if (version > RULES_VERSION) return stored;
  const {rulesVersion: _version, ...policy}: StoredPolicy = stored.policy;
  return {...stored, policy, ...version < RULES_VERSION && {formerRules: version}};
}

export function withStoredRules<Line extends Pick<RunLine, 'policy' | 'formerRules'>>(
  {formerRules, ...line}: Line,
): Omit<Line, 'formerRules'> {
  const {policy} = line as Pick<RunLine, 'policy'>;
  const rulesVersion = formerRules ?? RULES_VERSION;
  return rulesVersion === 1 ? line : {...line, policy: {rulesVersion, ...policy}};
}

/**
 * Version 1 did not record which lines of an exam's list name no submission, so the list is read
 * again. Only that fact is taken from it, because an edit of the list is no change of rules.
 *
 * @param listsByFile spares a journal with many runs from reading a list for each.
 */
export function withPersonalLines(
  run: RunLine, listsByFile: Map<string, ReadonlySet<string>>,
): RunLine {
  if (run.formerRules !== 1 || run.policyFile === undefined) return run;
  let {policy} = run;
  for (const {kind} of EXTRAS) {
    const list = policy[kind];
    if (list?.lines === undefined) continue;
    const file = path.resolve(path.dirname(run.policyFile), list.file);
    const personal = listsByFile.get(file) ?? readPersonalLines(file);
    listsByFile.set(file, personal);
    const lines = list.lines.map(line =>
      (personal.has(namesKey(line)) ? {...line, isPersonal: true as const} : line));
    policy = {...policy, [kind]: {...list, lines}};
  }
  return {...run, policy};
}

/** A list that is gone or broken leaves the recorded lines as they are. */
function readPersonalLines(file: string): ReadonlySet<string> {
  try {
    return new Set(readExtraPoints(file).filter(({isPersonal}) => isPersonal).map(namesKey));
  } catch (error) {
    if (error instanceof ListMistake) return new Set();
    throw error;
  }
}

function namesKey({names}: ExtraLine): string {
  return JSON.stringify(names);
}

/** Kits up to 0.10.0 chose among such gradings by rules of their own, under any policy. */
export function hasGradingBeforeSchema8(handIns: Iterable<HandIn>): boolean {
  return [...handIns].some(({grading}) => grading !== undefined && (grading.schema ?? 0) < 8);
}

/** Removes a forgotten student from the change that a class list may have. */
export function withoutMovesOf(
  run: RunLine, isMeant: (who: StudentReference) => boolean,
): RunLine {
  const {rulesChange} = run;
  if (rulesChange?.moves === undefined) return run;
  const moves = rulesChange.moves.filter(({who}) => !isMeant(who));
  return {...run, rulesChange: {...rulesChange, moves}};
}
