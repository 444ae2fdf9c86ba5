/**
 * Narrows `RuleId` to the rules that say what they protect, in harness/scenario/rules/table.ts.
 *
 * Only lint/tsconfig.rules.json loads this file: no `*.ts` pattern matches its extension. So a
 * course's own tests and labs may use any id.
 */
import type {KitRuleId} from '../../../harness/scenario/rules/table';

declare module '../../../harness/world/lab-failure' {
  interface RuleIds {
    readonly listed: KitRuleId;
  }
}
