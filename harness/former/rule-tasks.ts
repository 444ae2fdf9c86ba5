/**
 * Names the functions that are responsible for a rule, in the form of version 0.2.0.
 *
 * Read next: rules/row.ts.
 */
import {RULE_TABLE} from '../rules/table';
import type {CodeName, FailureParts} from '../world/lab-failure';

export function taskFunctions(parts: Partial<FailureParts>): readonly string[] {
  const row = RULE_TABLE.get(parts.rule ?? '');
  const names = [...parts.functions ?? [], ...row?.functions ?? []];
  return [...new Set(names.map(spellName))];
}

function spellName(name: CodeName): string {
  return typeof name === 'string' ? name : `${name.module}.@${name.uses}`;
}
