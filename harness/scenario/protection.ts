/**
 * Tells what a broken rule protects: data, progress or nothing.
 *
 * Promises: every failure has an answer. A course's own rule may say it with `protects`. Otherwise
 * it protects data if its kind is 'safety', and progress if not.
 * Read next: rule-table.ts.
 */
import {computedOnce} from '../system/computed-once';
import {PROTECTIONS} from '../world/lab-failure';
import type {FailureParts, Protection} from '../world/lab-failure';

const protectionsByRule = computedOnce((): ReadonlyMap<string, Protection> => {
  // A run without a failure never needs the table.
  const {RULE_TABLE} = require('./rule-table') as typeof import('./rule-table');
  return new Map(RULE_TABLE.flatMap(group =>
    PROTECTIONS.flatMap(protection => group[protection].map(id => [id, protection] as const))));
});

/** Undefined for a rule that is not the kit's. */
export function listedProtection(rule: string): Protection | undefined {
  return protectionsByRule().get(rule);
}

export function protectedBy({rule, kind, protects}: FailureParts): Protection {
  return protects ?? listedProtection(rule ?? '') ?? (kind === 'safety' ? 'data' : 'progress');
}
