/**
 * Finds a variable that cannot do its job, because nothing reads, changes or fills it.
 *
 * A forgotten statement often leaves such a variable behind, in the function that lacks it.
 * Promises: it knows no types, so variables are matched by name. In doubt a variable is in order.
 * Read next: oddities.ts.
 */
import type {AnyNode, Function as FunctionNode, VariableDeclarator} from 'acorn';
import {
  FILLING_METHODS, READING_MEMBERS, isEmptyCollection, isFunction, mainName, nodesIn, variablesIn,
} from '../../host/function-facts';
import type {OddNode} from './oddities';

/** A correct solution may have no use for these parameters of the skeleton's methods. */
const OPTIONAL_PARAMETERS: ReadonlyMap<string, string> = new Map([['restore', 'index']]);

/** @param functions all functions of its file. */
export function idleVariable(
  top: AnyNode, functions: readonly FunctionNode[],
): OddNode | undefined {
  const nodes = nodesIn(top);
  const declared = declaredVariables(top, nodes);
  const uses = usesOfVariables(nodes);
  const isUsed = (variable: AnyNode, except: readonly AnyNode[] = []): boolean =>
    uses.some(use => mainName(use) === mainName(variable) && !except.includes(use));
  const found = (kind: OddNode['kind'], node: AnyNode | undefined): OddNode | undefined =>
    node && {kind, names: [mainName(node)], node};
  const collections = nodes.filter(one => one.type === 'VariableDeclarator')
    .filter(({id, init}) => id.type === 'Identifier' && init && isEmptyCollection(init))
    .map(({id}): AnyNode => id);
  const updates = nodes.flatMap(node => updatedVariable(node, collections) ?? []);
  const lookups = nodes.flatMap(node => inspectedCollection(node) ?? []);
  const assigned = assignedNames(nodes);
  return found('unused', declared.find(one => !isUsed(one))) ??
    found('unread', declared.find(one => !isUsed(one, updates))) ??
    found('unfilled',
      collections.find(one => !isUsed(one, lookups) && !assigned.has(mainName(one)))) ??
    found('unchanged', unchangedVariable(top, functions));
}

/**
 * A name that begins with `_` is unused on purpose. The name in `const help = () => …` is used
 * outside of that function.
 */
function declaredVariables(top: AnyNode, nodes: readonly AnyNode[]): readonly AnyNode[] {
  const optional = top.type === 'MethodDefinition' && OPTIONAL_PARAMETERS.get(mainName(top.key));
  const own = top.type === 'VariableDeclarator' && top.id;
  return bindings(nodes).filter(one => one !== own && mainName(one) !== optional)
    .filter(one => !mainName(one).startsWith('_'));
}

function bindings(nodes: readonly AnyNode[]): readonly AnyNode[] {
  return nodes.flatMap((node): readonly AnyNode[] => (
    isFunction(node) ? node.params : node.type === 'VariableDeclarator' ? [node.id] : []
  )).flatMap(variablesIn);
}

function usesOfVariables(nodes: readonly AnyNode[]): readonly AnyNode[] {
  const others = new Set([...bindings(nodes), ...nodes.flatMap(node => labelOrTarget(node) ?? [])]);
  return nodes.filter(node => node.type === 'Identifier' && !others.has(node));
}

function labelOrTarget(node: AnyNode): AnyNode | undefined {
  switch (node.type) {
    case 'MemberExpression': return node.computed ? undefined : node.property;
    case 'Property': case 'MethodDefinition':
      return node.computed || node.key === node.value ? undefined : node.key;
    case 'AssignmentExpression': return node.operator === '=' ? node.left : undefined;
    default: return undefined;
  }
}

/** Returns `n` for the statements `n++;` and `n += 1;`, and a local `list` for `list.push(x);`. */
function updatedVariable(node: AnyNode, collections: readonly AnyNode[]): AnyNode | undefined {
  if (node.type !== 'ExpressionStatement') return undefined;
  const {expression} = node;
  if (expression.type === 'UpdateExpression') return expression.argument;
  if (expression.type === 'AssignmentExpression') {
    return /^[-+*]=$/.test(expression.operator) ? expression.left : undefined;
  }
  if (expression.type !== 'CallExpression' || expression.callee.type !== 'MemberExpression') {
    return undefined;
  }
  const {object} = expression.callee;
  const isLocal = collections.some(one => mainName(one) === mainName(object));
  return isLocal && FILLING_METHODS.test(mainName(expression.callee)) ? object : undefined;
}

/** Returns the operand of a node that puts nothing into a collection, and keeps no link to it. */
function inspectedCollection(node: AnyNode): AnyNode | undefined {
  switch (node.type) {
    case 'MemberExpression':
      return !node.computed && READING_MEMBERS.test(mainName(node)) ? node.object : undefined;
    case 'ForOfStatement': return node.right;
    case 'SpreadElement': case 'ReturnStatement': return node.argument ?? undefined;
    default: return undefined;
  }
}

function assignedNames(nodes: readonly AnyNode[]): ReadonlySet<string> {
  return new Set(nodes.flatMap((node): readonly AnyNode[] => (
    node.type === 'UpdateExpression' ? [node.argument]
      : node.type === 'AssignmentExpression' ? variablesIn(node.left) : []
  )).map(mainName));
}

/**
 * Some students write `let` everywhere. So it counts only if it is the file's one `let` that could
 * be a `const`, and if it begins with a literal or a loop reads it.
 */
function unchangedVariable(top: AnyNode, functions: readonly FunctionNode[]): AnyNode | undefined {
  const [only] = constantLets(top);
  if (only?.init == null || functions.flatMap(one => constantLets(one as AnyNode)).length > 1) {
    return undefined;
  }
  const isReadInLoop = nodesIn(top)
    .flatMap(one => (/^(?:For|While)/.test(one.type) && one.start > only.end ? nodesIn(one) : []))
    .some(one => one.type === 'Identifier' && one.name === mainName(only.id));
  const hasLiteral = only.init.type === 'Literal';
  const hasConst = functions.some(one => nodesIn(one as AnyNode)
    .some(node => node.type === 'VariableDeclaration' && node.kind === 'const'));
  return hasConst && (hasLiteral || isReadInLoop) ? only.id : undefined;
}

function constantLets(top: AnyNode): readonly VariableDeclarator[] {
  const nodes = nodesIn(top);
  const assigned = assignedNames(nodes);
  return nodes.filter(one => one.type === 'VariableDeclaration').filter(({kind}) => kind === 'let')
    .flatMap(({declarations}) => declarations)
    .filter(({id}) => id.type === 'Identifier' && !assigned.has(id.name));
}
