/** The rule that the harness spells no test command by hand. */
import type {TSESTree} from '@typescript-eslint/utils';
import {defineRule} from './rule';

/** A page may name the script alone, in backticks. */
const TEST_COMMAND = /\bnpx flotilla test\b|\bnpm (?:run )?test(?![\w:`])/;

export const noSpelledTestCommand = defineRule({
  spelled: 'Use system/npm-test.ts, or system/test-command.ts in a text for a students\' copy. ' +
    'The right command depends on the folder and on the options.',
}, context => {
  const checkText = (node: TSESTree.Node, text: unknown): void => {
    if (typeof text !== 'string' || !TEST_COMMAND.test(text)) return;
    context.report({node, messageId: 'spelled'});
  };
  return {
    Literal: node => checkText(node, node.value),
    TemplateElement: node => checkText(node, node.value.cooked),
  };
});
