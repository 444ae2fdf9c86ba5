/**
 * The rule table in its form of version 0.2.0: lists of rules, by what they protect.
 *
 * It is derived from the rows, so a new rule needs no line here.
 * Read next: rules/table.ts.
 */
import {RULE_TABLE as ROWS_BY_RULE, casesWithHarm} from '../rules/table';
import type {Protection} from '../world/lab-failure';

export type {KitRuleId} from '../rules/table';

/** A special form breaks a rule with more or less harm than the rule's other forms. */
interface SpecialForm {
  readonly rules: readonly string[];
  readonly form: RegExp | undefined;
  readonly found: RegExp | undefined;
  readonly protects: Protection;
  readonly when: string;
}

export const RULE_TABLE: readonly Readonly<Record<Protection, readonly string[]>>[] = [
  {data: listRules('data'), progress: listRules('progress'), nothing: listRules('nothing')},
];

export const SPECIAL_FORMS: readonly SpecialForm[] = listSpecialForms();

function listRules(harm: Protection): readonly string[] {
  return [...ROWS_BY_RULE.keys()].filter(rule => ROWS_BY_RULE.get(rule)?.harm === harm);
}

function listSpecialForms(): readonly SpecialForm[] {
  const forms: SpecialForm[] = [];
  for (const [rule, row] of ROWS_BY_RULE) {
    for (const {form, found, harm = row.harm, when = ''} of casesWithHarm(row)) {
      forms.push({rules: [rule], form, found, protects: harm, when});
    }
  }
  return forms;
}
