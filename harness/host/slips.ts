/**
 * Finds a visible slip in a function, such as an index that is compared with a term.
 *
 * Promises: it knows no solution, and fails no test. A slip only chooses among the functions that a
 * failure holds responsible. Constant conditions and stray semicolons are no slips, because
 * generated mutants have them and students do not.
 * Read next: scenario/blame/ranking.ts.
 */
import type {AnyNode, Function as FunctionNode} from 'acorn';
import {isFunction, isOwnMember, mainName, nodesIn, variablesIn} from './function-facts';
import type {Slip} from './reach';

export type FoundSlip = Omit<Slip, 'line'> & {readonly node: AnyNode};

type Functions = ReadonlyMap<string, FunctionNode>;

const COMPARISON = /^(?:[<>]=?|[=!]==?|-)$/;
/** Names that end differently here do not hold the same kind of number. */
const UNITS: readonly RegExp[] = [/index$/i, /term$/i, /[a-z]Ms(?:Min|Max)?$|_MS$/];
/** The parameters of the log's methods and of the service's, which other files call. */
const GIVEN_PARAMETERS: ReadonlyMap<string, readonly string[]> = new Map(Object.entries({
  termAt: ['index'], entryAt: ['index'], entriesFrom: ['index'], discardThrough: ['index'],
  takeSnapshot: ['index'], resetTo: ['index', 'term'],
}));
/** A correct solution may have no use for these parameters of the skeleton's methods. */
const OPTIONAL_PARAMETERS: ReadonlyMap<string, string> = new Map([['restore', 'index']]);

/** @param functionsByName all functions of its file. */
export function findSlip(top: AnyNode, functionsByName: Functions): FoundSlip | undefined {
  const nodes = nodesIn(top);
  const empty = nodes.find(isEmpty);
  return mixedUnits(nodes, functionsByName) ?? selfComparison(nodes) ?? unusedName(nodes, top) ??
    missingAwait(nodes, functionsByName) ?? (empty && {kind: 'empty', names: [], node: empty});
}

function mixedUnits(nodes: readonly AnyNode[], functionsByName: Functions): FoundSlip | undefined {
  return nodes.flatMap(node => pairedNames(node, functionsByName).filter(names => {
    const [one, other] = names.map(name => UNITS.findIndex(unit => unit.test(name)));
    return one !== other && one !== -1 && other !== -1;
  }).map((names): FoundSlip => ({kind: 'mixed', names, node})))[0];
}

/** Lists the pairs of names that a node compares, assigns or passes to each other. */
function pairedNames(node: AnyNode, functionsByName: Functions): readonly (readonly string[])[] {
  const pair = (...two: AnyNode[]): readonly (readonly string[])[] => [two.map(mainName)];
  switch (node.type) {
    case 'BinaryExpression':
      return COMPARISON.test(node.operator) ? pair(node.left, node.right) : [];
    case 'AssignmentExpression': return pair(node.left, node.right);
    case 'Property': return node.computed ? [] : pair(node.key, node.value);
    case 'VariableDeclarator': return node.init ? pair(node.id, node.init) : [];
    case 'CallExpression': {
      const name = mainName(node.callee);
      const parameters = GIVEN_PARAMETERS.get(name) ??
        functionsByName.get(name)?.params.map(mainName) ?? [];
      return node.arguments.map((given, n) => [parameters[n] ?? '', mainName(given)]);
    }
    default: return [];
  }
}

function selfComparison(nodes: readonly AnyNode[]): FoundSlip | undefined {
  return nodes.flatMap((node): FoundSlip[] => (node.type === 'BinaryExpression' &&
    COMPARISON.test(node.operator) && node.left.type === 'Identifier' &&
    node.right.type === 'Identifier' && node.left.name === node.right.name
    ? [{kind: 'same', names: [node.left.name], node}] : []))[0];
}

/** Outside an async function, starting work without waiting for it is common and right. */
function missingAwait(
  nodes: readonly AnyNode[], functionsByName: Functions,
): FoundSlip | undefined {
  const node = nodes.filter(one => isFunction(one) && one.async)
    .flatMap(one => nodesIn(one, inner => !isFunction(inner)))
    .flatMap(one => (one.type === 'ExpressionStatement' && one.expression.type === 'CallExpression'
      ? [one.expression.callee] : []))
    .find(callee => (callee.type === 'Identifier' || isOwnMember(callee)) &&
      returnsPromise(functionsByName.get(mainName(callee))));
  return node && {kind: 'unawaited', names: [mainName(node)], node};
}

function returnsPromise(called: FunctionNode | undefined): boolean {
  if (called === undefined) return false;
  const {body} = called;
  const last = body.type === 'BlockStatement' ? body.body.at(-1) : body;
  const value = last?.type === 'ReturnStatement' ? last.argument : last;
  return called.async || value?.type === 'NewExpression' && mainName(value.callee) === 'Promise';
}

/**
 * A name that begins with `_` is unused on purpose. The name in `const help = () => …` is used
 * outside of that function.
 */
function unusedName(nodes: readonly AnyNode[], top: AnyNode): FoundSlip | undefined {
  const optional = top.type === 'MethodDefinition' && OPTIONAL_PARAMETERS.get(mainName(top.key));
  const declared = nodes.flatMap((node): readonly AnyNode[] => (
    isFunction(node) ? node.params : node.type === 'VariableDeclarator' ? [node.id] : []
  )).flatMap(variablesIn);
  const notRead = new Set([...declared, ...nodes.flatMap(node => labelOrTarget(node) ?? [])]);
  const read = new Set(nodes
    .filter(node => node.type === 'Identifier' && !notRead.has(node)).map(mainName));
  const own = top.type === 'VariableDeclarator' && top.id;
  const node = declared.filter(one => one !== own && mainName(one) !== optional)
    .find(one => !read.has(mainName(one)) && !mainName(one).startsWith('_'));
  return node && {kind: 'unused', names: [mainName(node)], node};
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

/** Whether a function, a branch or a loop does nothing. Constructors and callbacks often do. */
function isEmpty(node: AnyNode): boolean {
  const doesNothing = (body: AnyNode): boolean => body.type === 'EmptyStatement' ||
    body.type === 'BlockStatement' && body.body.every(doesNothing);
  switch (node.type) {
    case 'MethodDefinition': return node.kind !== 'constructor' && doesNothing(node.value.body);
    case 'FunctionDeclaration': case 'ForOfStatement': return doesNothing(node.body);
    case 'IfStatement':
      return doesNothing(node.consequent) || node.alternate != null && doesNothing(node.alternate);
    default: return false;
  }
}
