/**
 * The table of all the kit's rules, with one row for each.
 *
 * The compiler refuses a rule of the kit that has no row.
 * tests/kit/house/lint/tsconfig.rules.json sets that up.
 * Read next: row.ts; scenario/protection.ts.
 */
import type {FailureParts} from '../../world/lab-failure';
import type {RuleCase, RuleRow} from './row';
import {CODE_RULES} from './rows/any-code';
import {ELECTIVE_RULES} from './rows/electives';
import {HANDLER_RULES} from './rows/handlers';
import {LOG_AND_NETWORK_RULES} from './rows/log-and-network';
import {OWN_RAFT_RULES} from './rows/own-raft';
import {RAFT_RULES} from './rows/raft';
import {SERVICE_RULES} from './rows/service';
import {SHARD_RULES} from './rows/shards';
import {STATES_RULES} from './rows/states';
import {STORAGE_RULES} from './rows/storage';
import {TIMING_RULES} from './rows/timing';
import {WARM_UP_RULES} from './rows/warm-up';

/** The advice in these rows speaks of the core labs' files, even if an elective checks the rule. */
export const CORE_RULES = {
  ...LOG_AND_NETWORK_RULES, ...RAFT_RULES, ...HANDLER_RULES, ...TIMING_RULES, ...STORAGE_RULES,
  ...SERVICE_RULES,
};

const ALL_RULES = {
  ...CORE_RULES, ...CODE_RULES, ...STATES_RULES, ...ELECTIVE_RULES, ...SHARD_RULES,
  ...OWN_RAFT_RULES, ...WARM_UP_RULES,
};

/** @internal */
export type KitRuleId = keyof typeof ALL_RULES;

export const RULE_TABLE: ReadonlyMap<string, RuleRow> = new Map(Object.entries(ALL_RULES));

export function fitsForm(
  ruleCase: RuleCase, {form = '', found = ''}: Pick<FailureParts, 'form' | 'found'>,
): boolean {
  return ruleCase.form?.test(form) !== false && ruleCase.found?.test(found) !== false;
}

/** Lists the forms of a rule that harm more or less than its others. */
export function casesWithHarm(row: RuleRow | undefined): readonly RuleCase[] {
  return row?.cases?.filter(({harm}) => harm !== undefined) ?? [];
}

/** Writes down everything in the table that a verdict can depend on. */
export function describeHarms(table = RULE_TABLE): string {
  const lines = [...table].map(([rule, row]) => {
    const cases = casesWithHarm(row).map(({form, found, harm}) => `${form} ${found} ${harm}`);
    return JSON.stringify([rule, row.harm, cases]);
  });
  return lines.sort().join('\n');
}
