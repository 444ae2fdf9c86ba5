/** Rules against casts that switch the type checker off. */
import {ASTUtils} from '@typescript-eslint/utils';
import type {TSESTree} from '@typescript-eslint/utils';
import {defineRule} from './rule';

type Cast = TSESTree.TSAsExpression | TSESTree.TSTypeAssertion;

export const noDoubleCast = defineRule({
  double: 'A double cast hides any mistake. Give the value its type where it comes from: ' +
    'Guest<Message>, or acrossBox() of harness/host/json.ts.',
}, context => ({
  'TSAsExpression, TSTypeAssertion': (node: Cast) => {
    if (isCast(node) && endsInCast(node.expression)) context.report({node, messageId: 'double'});
  },
}));

/** `as const` does not count, because it only makes a type more exact. */
function isCast(node: TSESTree.Node): node is Cast {
  if (node.type !== 'TSAsExpression' && node.type !== 'TSTypeAssertion') return false;
  const type = node.typeAnnotation;
  return type.type !== 'TSTypeReference' || type.typeName.type !== 'Identifier' ||
    type.typeName.name !== 'const';
}

/** Looks through the operators that pass their operand's value on. */
function endsInCast(node: TSESTree.Node): boolean {
  switch (node.type) {
    case 'TSNonNullExpression':
    case 'TSSatisfiesExpression':
    case 'ChainExpression':
      return endsInCast(node.expression);
    case 'AwaitExpression':
      return endsInCast(node.argument);
    case 'SequenceExpression':
      return node.expressions.slice(-1).some(endsInCast);
    default:
      return isCast(node);
  }
}

/** The compiler checks a lazily loaded module only if its type comes from the module itself. */
export const typedRequire = defineRule({
  other: 'This loads \'{{loaded}}\', but has the type of \'{{typed}}\'.',
  untyped: 'Write `as typeof import(\'{{loaded}}\')`, so that the compiler sees a renamed export.',
}, context => ({
  'CallExpression[callee.name="require"][arguments.length=1]': (node: TSESTree.CallExpression) => {
    const loaded =
      ASTUtils.getStringIfConstant(node.arguments[0]!, context.sourceCode.getScope(node));
    if (loaded === null || node.parent.type === 'ExpressionStatement') return;
    const type = declaredType(node);
    const typed = type === undefined ? undefined : moduleOfType(type);
    if (typed === loaded) return;
    if (typed !== undefined) context.report({node, messageId: 'other', data: {loaded, typed}});
    else if (loaded.startsWith('.') && !loaded.endsWith('.json')) {
      context.report({node, messageId: 'untyped', data: {loaded}});
    }
  },
}));

/** The type that a cast, or the variable that it initializes, gives to an expression. */
function declaredType({parent}: TSESTree.Expression): TSESTree.TypeNode | undefined {
  if (isCast(parent)) return parent.typeAnnotation;
  if (parent.type !== 'VariableDeclarator') return undefined;
  return parent.id.typeAnnotation?.typeAnnotation;
}

/** Gives 'x' for `typeof import('x')`. */
function moduleOfType(type: TSESTree.TypeNode): string | undefined {
  if (type.type !== 'TSTypeQuery' || type.exprName.type !== 'TSImportType') return undefined;
  return type.exprName.qualifier === null ? type.exprName.source.value : undefined;
}
