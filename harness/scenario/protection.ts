/**
 * Tells what a broken rule protects: data, progress or nothing.
 *
 * Promises: every failure has an answer. A course's own rule may say it with `protects`. Otherwise
 * it protects data if its kind is 'safety', and progress if not.
 * Read next: rule-table.ts.
 */
import {computedOnce} from '../system/computed-once';
import {PROTECTIONS} from '../world/lab-failure';
import type {FailureParts, Protection, RuleId} from '../world/lab-failure';
import {isAbout} from './definition';
import type {ScenarioDefinition} from './definition';
import {RULE_TABLE, SPECIAL_FORMS} from './rule-table';

const protectionsByRule = computedOnce((): ReadonlyMap<string, Protection> =>
  new Map(RULE_TABLE.flatMap(group =>
    PROTECTIONS.flatMap(protection => group[protection].map(id => [id, protection] as const)))));

/** Undefined for a rule that is not the kit's. */
export function listedProtection(
  rule: string, {form = '', found = ''}: {readonly form?: string; readonly found?: string} = {},
): Protection | undefined {
  const special = SPECIAL_FORMS.find(one => one.rules.some(id => id === rule) &&
    one.form?.test(form) !== false && one.found?.test(found) !== false);
  return special?.protects ?? protectionsByRule().get(rule);
}

export function protectedBy(parts: FailureParts): Protection {
  return parts.protects ?? listedProtection(parts.rule ?? '', parts) ??
    (parts.kind === 'safety' ? 'data' : 'progress');
}

/**
 * Whether breaking a rule fails this scenario. A rule that protects nothing fails only the
 * scenarios that are about it.
 */
export function checksRule(
  definition: Pick<ScenarioDefinition, 'options' | 'courseFile'>, rule: RuleId, form = '',
): boolean {
  return isAbout(definition, rule) || listedProtection(rule, {form}) !== 'nothing';
}
