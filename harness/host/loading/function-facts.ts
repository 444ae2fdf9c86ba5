/**
 * Reads a function's syntax tree: the names that it uses and calls.
 *
 * Promises: it knows no types, so everything is matched by name.
 * Read next: instrumenter/statement-marks.ts; feedback/diagnosis/code/parsed-file.ts.
 */
import type {AnyNode, Function as FunctionNode} from 'acorn';

/** No tree is ever changed, and most nodes are visited dozens of times. */
const childrenByNode = new WeakMap<AnyNode, readonly AnyNode[]>();

export function childNodes(node: AnyNode): readonly AnyNode[] {
  let children = childrenByNode.get(node);
  if (children === undefined) {
    children = Object.values(node).flat().filter((value): value is AnyNode =>
      typeof value === 'object' && value !== null && typeof (value as AnyNode).type === 'string');
    childrenByNode.set(node, children);
  }
  return children;
}

/** @param enters whether to look at a node below the first one, and into it. */
export function nodesIn(
  node: AnyNode, enters: (inner: AnyNode) => boolean = () => true,
): readonly AnyNode[] {
  const nodes = [node];
  for (const one of nodes) for (const child of childNodes(one).filter(enters)) nodes.push(child);
  return nodes;
}

export function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return /^(?:Arrow)?Function/.test(node.type);
}

/** Returns `b` for `b`, `a.b`, `a.b[c]`, `a.b ?? c` and `a.b + 1`, and otherwise ''. */
export function mainName(node: AnyNode): string {
  switch (node.type) {
    case 'Identifier': case 'PrivateIdentifier': return node.name;
    case 'MemberExpression': return mainName(node.computed ? node.object : node.property);
    case 'ChainExpression': return mainName(node.expression);
    case 'AssignmentPattern': return mainName(node.left);
    case 'LogicalExpression': return node.operator === '??' ? mainName(node.left) : '';
    case 'BinaryExpression':
      return node.right.type === 'Literal' && /[-+]/.test(node.operator) ? mainName(node.left) : '';
    default: return '';
  }
}

/** Lists the variables that a parameter or a declaration binds. */
export function variablesIn(pattern: AnyNode): readonly AnyNode[] {
  switch (pattern.type) {
    case 'Identifier': return [pattern];
    case 'Property': return variablesIn(pattern.value);
    case 'AssignmentPattern': return variablesIn(pattern.left);
    default: return childNodes(pattern).flatMap(variablesIn);
  }
}

/** Getters and functions that are passed on count as called. */
export function callsInNode(node: AnyNode): readonly string[] {
  return distinct(nodesIn(node).flatMap((one): readonly AnyNode[] => {
    if (one.type !== 'CallExpression') return isOwnMember(one) || isImport(one) ? [one] : [];
    // An imported function is called as `(0, helpers_1.majority)(…)`.
    const callee = one.callee.type === 'SequenceExpression'
      ? one.callee.expressions.at(-1)! : one.callee;
    return [callee, ...one.arguments.filter(({type}) => type === 'Identifier')];
  }).map(mainName));
}

export function isOwnMember(node: AnyNode): boolean {
  return node.type === 'MemberExpression' && node.object.type === 'ThisExpression';
}

/** The compiler writes an imported name as `helpers_1.majority`. */
function isImport(node: AnyNode): boolean {
  return node.type === 'MemberExpression' && node.object.type === 'Identifier' &&
    /_\d+$/.test(node.object.name);
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)].filter(name => name !== '');
}

/** The name of a function, a method, or a variable at the top of a file that holds functions. */
export function nameOfTop(node: AnyNode): string {
  if (node.type === 'FunctionDeclaration') return (node as FunctionNode).id?.name ?? '';
  if (node.type === 'MethodDefinition' || node.type === 'PropertyDefinition') {
    return node.key.type === 'Identifier' || node.key.type === 'PrivateIdentifier'
      ? node.key.name : '';
  }
  if (node.type !== 'VariableDeclarator' || node.id.type !== 'Identifier') return '';
  // The compiler adds this variable to a class with decorators.
  if (node.id.name === '_metadata') return '';
  return node.init && isClass(node.init) ? '' : node.id.name;
}

/** The compiler writes a class with decorators as `(() => { …class… })()`. */
function isClass(value: AnyNode): boolean {
  if (value.type !== 'CallExpression') return value.type === 'ClassExpression';
  return isFunction(value.callee) &&
    nodesIn(value.callee, inner => !isFunction(inner)).some(({type}) => type === 'ClassExpression');
}
