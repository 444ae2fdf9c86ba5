/** The shape of the kit's own ESLint rules. */
import type {TSESLint, TSESTree} from '@typescript-eslint/utils';

export type Rule = TSESLint.RuleModule<string>;
export type RuleContext = TSESLint.RuleContext<string, []>;

/** Makes a rule without options. */
export function defineRule(messages: Record<string, string>, create: Rule['create']): Rule {
  return {meta: {type: 'problem', schema: [], messages}, create};
}

/**
 * Makes a rule that refuses whatever a selector matches. Unlike an entry of `no-restricted-syntax`,
 * it has its own name, so a suppression of it excuses nothing else.
 */
export function refuseSelector(selector: string, message: string): Rule {
  return defineRule({refused: message}, context => ({
    [selector]: (node: TSESTree.Node) => context.report({node, messageId: 'refused'}),
  }));
}
