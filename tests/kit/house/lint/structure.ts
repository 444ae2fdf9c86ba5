/** Rules about the structure of a module: short functions, and no state outside of them. */
import {ASTUtils} from '@typescript-eslint/utils';
import type {TSESTree} from '@typescript-eslint/utils';
import {defineRule} from './rule';
import type {RuleContext} from './rule';

const FUNCTION_LINES_MAX = 50;
/** A group is as long as its tests. ESLint's `max-lines-per-function` cannot exempt them. */
const TEST_GROUPS = ['describe', 'lab', 'hiddenLab', 'section', 'sharedScenarios'];

export const maxFunctionLines = defineRule({
  long: `This function has {{lines}} lines. The limit is ${FUNCTION_LINES_MAX}.`,
}, context => ({
  ':function': ({loc, parent}: TSESTree.FunctionLike) => {
    const lines = loc.end.line - loc.start.line + 1;
    if (lines <= FUNCTION_LINES_MAX || isTestGroup(parent)) return;
    context.report({loc: loc.start, messageId: 'long', data: {lines}});
  },
}));

function isTestGroup(node: TSESTree.Node): boolean {
  return node.type === 'CallExpression' && node.callee.type === 'Identifier' &&
    TEST_GROUPS.includes(node.callee.name);
}

/** A constant such as `const known = []` with `known[0] ??= …` is a variable, too. */
export const noModuleVariable = defineRule({
  variable: 'A variable of a module outlives a run. Keep it in an object that the run owns, or ' +
    'use harness/system/computed-once.ts.',
}, context => ({
  'VariableDeclaration[kind=/^(let|var)$/][declare!=true]': (node: TSESTree.Node) => {
    if (node.parent?.type.startsWith('For') === true) return;
    const {type} = context.sourceCode.getScope(node);
    if (['global', 'module', 'tsModule'].includes(type)) {
      context.report({node, messageId: 'variable'});
    }
  },
  'AssignmentExpression > MemberExpression.left, UpdateExpression > MemberExpression':
    (node: TSESTree.MemberExpression) => {
      if (writesModuleLiteral(node, context)) context.report({node, messageId: 'variable'});
    },
}));

/** Whether a function writes into an array or object literal that the module has declared. */
function writesModuleLiteral(target: TSESTree.MemberExpression, context: RuleContext): boolean {
  const scope = context.sourceCode.getScope(target);
  const owner = withoutTypes(target.object);
  if (owner.type === 'MemberExpression') return writesModuleLiteral(owner, context);
  if (owner.type !== 'Identifier' || scope.variableScope.type !== 'function') return false;
  const variable = ASTUtils.findVariable(scope, owner);
  const declaration = variable?.defs[0]?.node;
  if (variable?.scope.type !== 'module' || declaration?.type !== 'VariableDeclarator') return false;
  return declaration.init !== null &&
    ['ArrayExpression', 'ObjectExpression'].includes(withoutTypes(declaration.init).type);
}

function withoutTypes(node: TSESTree.Expression): TSESTree.Expression {
  const hasType = node.type === 'TSAsExpression' || node.type === 'TSTypeAssertion' ||
    node.type === 'TSSatisfiesExpression' || node.type === 'TSNonNullExpression';
  return hasType ? withoutTypes(node.expression) : node;
}
