/**
 * Names the broken rules that protect data, for "safety broken" and the policy's cap.
 *
 * A property of Figure 3 goes by its name, and any other rule by its id.
 * Read next: settle-lab.ts, which caps; rules/table.ts.
 */
import {protectedBy} from '../../scenario/protection';
import {ruleOf} from '../../world/broken-rule';
import {SAFETY_PROPERTIES} from '../../world/lab-failure';
import type {FailureParts} from '../../world/lab-failure';

const PROPERTIES: readonly string[] = SAFETY_PROPERTIES;

export function safetyBrokenBy(failures: readonly FailureParts[]): readonly string[] {
  return inSafetyOrder(failures.filter(parts => protectedBy(parts) === 'data')
    .map(parts => PROPERTIES.find(name => name === parts.property) ?? ruleOf(parts)));
}

/** Lists each name once: properties in the order of Figure 3, and then ids by the alphabet. */
export function inSafetyOrder(names: readonly string[]): readonly string[] {
  return [
    ...PROPERTIES.filter(name => names.includes(name)),
    ...[...new Set(names)].filter(name => !PROPERTIES.includes(name)).sort(),
  ];
}
