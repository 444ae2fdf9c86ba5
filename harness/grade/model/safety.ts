/**
 * Names the broken rules that protect data, for "safety broken" and the policy's cap.
 *
 * A property of Figure 3 goes by its name, and any other rule by its id.
 * Read next: gradebook/points/settle-lab.ts, which caps; scenario/rules/table.ts.
 */
import {RULE_TABLE} from '../../scenario/rules/table';
import {listedProtection, protectedBy} from '../../scenario/protection';
import {ruleOf} from '../../world/broken-rule';
import {SAFETY_PROPERTIES} from '../../world/lab-failure';
import type {FailureParts} from '../../world/lab-failure';
import type {ScenarioGrade} from '../model/grade';

const PROPERTIES: readonly string[] = SAFETY_PROPERTIES;
const UNLISTED_RULE = 'a rule that protects data';

export function safetyBrokenBy(failures: readonly FailureParts[]): readonly string[] {
  return inSafetyOrder(failures.filter(parts => protectedBy(parts) === 'data')
    .map(parts => PROPERTIES.find(name => name === parts.property) ?? ruleOf(parts)));
}

/** Replaces each name that is not the kit's, because a submission may have chosen it. */
export function withListedNames(names: readonly string[]): readonly string[] {
  const isListed = (name: string): boolean => PROPERTIES.includes(name) || RULE_TABLE.has(name);
  return inSafetyOrder(names.map(name => (isListed(name) ? name : UNLISTED_RULE)));
}

/** True if data is at risk in the run that a failure tells. `broke` covers its other seeds too. */
export function putsDataAtRisk(
  failure: Pick<ScenarioGrade, 'name' | 'rule' | 'form' | 'broke' | 'isLucky'>,
): boolean {
  const {rule = '', broke, isLucky} = failure;
  if (broke === undefined || isLucky === true) return false;
  const protection = listedProtection(rule, {form: gradedForm(failure)}) ?? 'data';
  if (protection === 'data') return true;
  // Some rules protect data only in cases that a stored form cannot tell apart.
  return broke.includes(rule) && RULE_TABLE.get(rule)?.harm !== 'data';
}

/** The stored form of a table's row ends with the row's name, which this leaves out. */
export function gradedForm({name, form = ''}: Pick<ScenarioGrade, 'name' | 'form'>): string {
  const words = form.split(' ');
  if (words.at(-1) === name) words.pop();
  return words.join(' ');
}

/** Lists each name once: properties in the order of Figure 3, and then ids by the alphabet. */
export function inSafetyOrder(names: readonly string[]): readonly string[] {
  return [
    ...PROPERTIES.filter(name => names.includes(name)),
    ...[...new Set(names)].filter(name => !PROPERTIES.includes(name)).sort(),
  ];
}
