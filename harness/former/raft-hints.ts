/**
 * Raft's hints in their form of version 0.2.0: tables for `withAdvice`.
 *
 * They are derived from the rows of the rule table, so write a new hint there.
 * Read next: rules/row.ts; scenario/advice.ts.
 */
import {lookUpAdvice} from '../diagnosis/explain';
import {SITUATIONS} from '../diagnosis/situations';
import type {SituatedRun} from '../diagnosis/situations';
import type {RuleRows} from '../rules/row';
import {CODE_RULES} from '../rules/rows/any-code';
import {HANDLER_RULES} from '../rules/rows/handlers';
import {RAFT_RULES} from '../rules/rows/raft';
import {SERVICE_RULES} from '../rules/rows/service';
import {STORAGE_RULES} from '../rules/rows/storage';
import {TIMING_RULES} from '../rules/rows/timing';
import {withAdvice} from '../scenario/advice';
import type {Advice, FailedRun, HintTable} from '../scenario/advice';
import type {FailureParts} from '../world/lab-failure';

/** The first situation that has a hint and applies is used. */
const SITUATION_ORDER =
  ['restart', 'install', 'installResults', 'take', 'snapshot', 'restarted'] as const;

type HintsBySituation = Partial<Record<(typeof SITUATION_ORDER)[number], string | Advice>>;

export const CODE_HINTS = asHintTable(CODE_RULES);
export const RULE_HINTS = asHintTable({...RAFT_RULES, ...HANDLER_RULES});
export const TIMING_HINTS = asHintTable(TIMING_RULES);
export const PERSISTENCE_HINTS = asHintTable(STORAGE_RULES);
export const SNAPSHOT_HINTS = PERSISTENCE_HINTS;
export const SERVICE_HINTS = asHintTable(SERVICE_RULES);

export const RAFT_HINTS: readonly HintTable[] =
  [TIMING_HINTS, PERSISTENCE_HINTS, SNAPSHOT_HINTS, SERVICE_HINTS, RULE_HINTS, CODE_HINTS];

export function withRaftAdvice(run: FailedRun): FailureParts {
  return withAdvice(run, RAFT_HINTS);
}

export function bySituation(
  hints: HintsBySituation & {readonly otherwise: string},
): (run: FailedRun) => string | Advice {
  return run => {
    for (const situation of SITUATION_ORDER) {
      const hint = hints[situation];
      if (hint !== undefined && SITUATIONS[situation](asRaftRun(run))) return hint;
    }
    return hints.otherwise;
  };
}

export function hasSnapshot(run: FailedRun): boolean {
  return SITUATIONS.snapshot(asRaftRun(run));
}

/** A scenario that names no protocol runs Raft. */
export function asRaftRun(run: FailedRun): SituatedRun {
  return {...run, definition: {options: {points: 0}}};
}

function asHintTable(rows: RuleRows): HintTable {
  return Object.fromEntries(Object.keys(rows).map(rule => [rule, adviseFromRow]));
}

function adviseFromRow(run: FailedRun): Advice {
  const {why, hint, functions} = lookUpAdvice(asRaftRun(run));
  return {...why && {why}, ...hint && {hint}, ...functions && {functions}};
}
