/**
 * Tells what a broken rule protects: data, progress or nothing.
 *
 * Promises: every failure has an answer. A course's own rule may say it with `protects`. Otherwise
 * it protects data if its kind is 'safety', and progress if not.
 * Read next: rules/row.ts.
 */
import {RULE_TABLE, casesWithHarm, fitsForm} from './rules/table';
import type {FailureParts, Protection, RuleId} from '../world/lab-failure';
import {isAbout} from './definition';
import type {ScenarioDefinition} from './definition';

/** Undefined for a rule that is not the kit's. */
export function listedProtection(
  rule: string, parts: Pick<FailureParts, 'form' | 'found'> = {},
): Protection | undefined {
  const row = RULE_TABLE.get(rule);
  const special = casesWithHarm(row).find(ruleCase => fitsForm(ruleCase, parts));
  return (special ?? row)?.harm;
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
