/**
 * Finds something odd in a function's code, such as an index that is compared with a term.
 *
 * Promises: it knows no solution, and fails no test. Constant conditions and stray semicolons do
 * not count, because generated mutants have them and students do not.
 * Read next: idle-variables.ts; pitfalls.ts; ../ranking/ranking.ts.
 */
import type {AnyNode, Function as FunctionNode} from 'acorn';
import {
  childNodes, isFunction, isOwnMember, mainName, nameOfTop, nodesIn,
} from '../../host/function-facts';
import {idleVariable} from './idle-variables';
import {pitfallAt} from './pitfalls';
import type {ParsedFile} from './parsed-file';

export interface Oddity {
  readonly line: number;
  /** The rest of a sentence about that line. */
  readonly text: string;
}

export interface OddNode {
  readonly kind: keyof typeof TEXTS;
  readonly names: readonly string[];
  readonly node: AnyNode;
}

const TEXTS = {
  unused: ([name]) => `declares ${name}, which is never used`,
  unread: ([name]) => `declares ${name}, whose value is never read`,
  unchanged: ([name]) => `declares ${name} with let, but never assigns a new value to it`,
  unfilled: ([name]) => `declares ${name}, and nothing ever puts a value into it`,
  empty: () => 'begins a block that does nothing',
  mixed: ([one, other]) => `mixes ${one} with ${other}`,
  same: ([name]) => `has ${name} on both sides of an operator`,
  unawaited: ([name]) => `does not await ${name}`,
  uncalled: ([name]) => `only names ${name}, and does not call it`,
  discarded: ([name = 'an operator']) => `drops the result of ${name}, so it changes nothing`,
  letters: ([name]) => `makes a set of the letters of ${name}`,
  assigned: ([name]) => `assigns to ${name} in a condition`,
  unordered: () => 'gives forEach an async function, and forEach does not wait for it',
} satisfies Record<string, (names: readonly string[]) => string>;

type Functions = ReadonlyMap<string, FunctionNode>;

const COMPARISON = /^(?:[<>]=?|[=!]==?|-)$/;
/** Names that end differently here do not hold the same kind of number. */
const UNITS: readonly RegExp[] = [
  /index$|^lastApplied$/i, /term$/i, /round$/i, /[a-z]Ms(?:Min|Max)?$|_MS$/,
];
/** `firstIndexOfTerm` is an index. */
const QUALIFIER = /(?:Of|In|For|By)[A-Z]\w*$/;
/** The parameters of the log's methods and of the service's, which other files call. */
const GIVEN_PARAMETERS: ReadonlyMap<string, readonly string[]> = new Map(Object.entries({
  termAt: ['index'], entryAt: ['index'], entriesFrom: ['index'], discardThrough: ['index'],
  takeSnapshot: ['index'], resetTo: ['index', 'term'],
}));

export function findOddity(
  place: {readonly name: string; readonly line: number}, file: ParsedFile,
): Oddity | undefined {
  const top = file.functionAt(place);
  const odd = top && findOddNode(top, listFunctions(file));
  return odd && {line: file.lineOf(odd.node) ?? place.line, text: TEXTS[odd.kind](odd.names)};
}

/** A constructor has its class's name. */
function listFunctions(file: ParsedFile): Functions {
  const functionsByName = new Map<string, FunctionNode>();
  for (const node of file.nodes) {
    const name = nameOfTop(node);
    if (name === '' || file.topOf(node) !== node) continue;
    const body = [node, ...childNodes(node)].find(isFunction);
    const className = file.pathTo(node).find(outer => outer.type === 'ClassDeclaration')?.id?.name;
    if (body) functionsByName.set(name === 'constructor' ? className ?? name : name, body);
  }
  return functionsByName;
}

export function findOddNode(top: AnyNode, functionsByName: Functions): OddNode | undefined {
  const nodes = nodesIn(top);
  const empty = nodes.find(isEmpty);
  const pitfall = nodes.find(pitfallAt);
  if (pitfall !== undefined) return {...pitfallAt(pitfall)!, node: pitfall};
  return mixedUnits(nodes, functionsByName) ?? selfComparison(nodes) ??
    idleVariable(top, [...functionsByName.values()]) ?? missingAwait(nodes, functionsByName) ??
    (empty && {kind: 'empty', names: [], node: empty});
}

function mixedUnits(nodes: readonly AnyNode[], functionsByName: Functions): OddNode | undefined {
  return nodes.flatMap(node => pairedNames(node, functionsByName).filter(names => {
    const [one, other] = names.map(name => name.replace(QUALIFIER, ''))
      .map(name => UNITS.findIndex(unit => unit.test(name)));
    return one !== other && one !== -1 && other !== -1;
  }).map((names): OddNode => ({kind: 'mixed', names, node})))[0];
}

/** Lists the pairs of names that a node compares, assigns or passes to each other. */
function pairedNames(node: AnyNode, functionsByName: Functions): readonly (readonly string[])[] {
  const pairsWith = (name: string, value: AnyNode): readonly (readonly string[])[] =>
    candidatesIn(value).map(one => [name, mainName(one)]);
  const pair = (one: AnyNode, other: AnyNode): readonly (readonly string[])[] =>
    pairsWith(mainName(one), other);
  switch (node.type) {
    case 'BinaryExpression':
      return COMPARISON.test(node.operator) ? pair(node.left, node.right) : [];
    case 'AssignmentExpression': return pair(node.left, node.right);
    case 'Property': return node.computed ? [] : pair(node.key, node.value);
    case 'VariableDeclarator': return node.init ? pair(node.id, node.init) : [];
    case 'CallExpression': case 'NewExpression': {
      const name = mainName(node.callee);
      const parameters = GIVEN_PARAMETERS.get(name) ??
        functionsByName.get(name)?.params.map(mainName) ?? [];
      return node.arguments.flatMap((given, n) => pairsWith(parameters[n] ?? '', given));
    }
    default: return [];
  }
}

/** The value of `Math.max(a, b)` is `a` or `b`. */
function candidatesIn(value: AnyNode): readonly AnyNode[] {
  const isChoice = value.type === 'CallExpression' && /^(?:min|max)$/.test(mainName(value.callee));
  return isChoice ? value.arguments : [value];
}

function selfComparison(nodes: readonly AnyNode[]): OddNode | undefined {
  return nodes.flatMap((node): OddNode[] => (node.type === 'BinaryExpression' &&
    COMPARISON.test(node.operator) && node.left.type === 'Identifier' &&
    node.right.type === 'Identifier' && node.left.name === node.right.name
    ? [{kind: 'same', names: [node.left.name], node}] : []))[0];
}

/** Outside an async function, starting work without waiting for it is common and right. */
function missingAwait(
  nodes: readonly AnyNode[], functionsByName: Functions,
): OddNode | undefined {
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
