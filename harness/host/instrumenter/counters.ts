/**
 * Chooses the probes that count work: in loops and functions, and at costly copies and errors.
 *
 * Promises: counters add no call to the stack while they are below their limits.
 * Read next: ../limits/work-limit.ts, which has the limits.
 */
import type {AnyNode, ForStatement, Function as FunctionNode} from 'acorn';
import {full, fullAncestor} from 'acorn-walk';
import {WORK} from './insertion';
import type {Probe} from './insertion';
import {aroundValue, atStartOf, beforeExpression, parseCompiled} from './probe-places';

type Loop = AnyNode & {readonly body: AnyNode; readonly test?: AnyNode | null};

const BEGAN_AT = `${WORK}BeganAt`;
const TURNS = `${WORK}Turns`;
const LEFT = `${WORK}Left`;
const RIGHT = `${WORK}Right`;
const IS_SPENT = `++${WORK}.count>${WORK}.countMax`;
const CALL = `${IS_SPENT}&&${WORK}.checkCall()`;
const PROMISE = `++${WORK}.promises>${WORK}.turnsMax&&${WORK}.checkPromises()`;
const CHECK_LOOP = `{${BEGAN_AT}=${WORK}.checkLoop(${BEGAN_AT},${TURNS});${TURNS}=0}`;
const IS_TOO_LONG = `++${TURNS}>${WORK}.turnsUnchecked&&` +
  `${WORK}.isTooLong(${BEGAN_AT},${TURNS},${LEFT},${RIGHT})`;
const UNCOUNTED = `${WORK}.uncountedAt=${WORK}.count`;

const LOOP = /^(?:For|While|DoWhile)/;
const COMPARISON = /^(?:[<>]=?|!==?)$/;
const FUNCTION = /^(?:Arrow)?Function/;
const QUEUES_MICROTASK = /^(?:then|catch|finally|queueMicrotask)$/;
const COPIER = /^(?:JSON\.stringify|Map|Set|Object\.(?:keys|values|entries|fromEntries))$/;
const ALLOCATOR = /^(?:\w+\d+Array|ArrayBuffer|Array|Buffer\.alloc\w*)$/;
/** These built-in functions take the same time for any amount of data. */
const QUICK =
  /^(?:push|pop|get|set|has|add|at|char(?:Code)?At|codePointAt|String|Number|\w*Error)$/;

/**
 * @param isTrial whether new buffers are checked, and copies and errors are free.
 * @throws SyntaxError
 */
export function countersFor(code: string, {isTrial = false} = {}): readonly Probe[] {
  const probes: Probe[] = [];
  const promising = new Set<AnyNode>();
  const program = parseCompiled(code, {hasLines: false});
  const uncounted = findUncountedWork(program);
  // The walk visits inner nodes first, and the last ancestor is the node itself.
  fullAncestor(program, (node, _state, ancestors) => {
    const note = uncounted.has(node) ? [UNCOUNTED] : [];
    if (LOOP.test(node.type)) probes.push(...loopCounters(node as Loop, ancestors, note));
    else if (isFunction(node)) probes.push(callCounter(node, promising.has(node), note));
    else if (queuesMicrotask(node)) promising.add(ancestors.findLast(isFunction) ?? node);
    probes.push(...isTrial ? sizeCheck(node, code) : costCounter(node, code));
    if (nameOf(node).startsWith(WORK)) probes.push(renaming(node));
  });
  return probes.reverse();
}

/** Finds the loops and functions that spread something, or call code of an unknown cost. */
function findUncountedWork(program: AnyNode): ReadonlySet<AnyNode | undefined> {
  const ownNames = new Set<string | undefined>();
  full(program, node => ownNames.add(definedName(node)));
  const holders = new Set<AnyNode | undefined>();
  fullAncestor(program, (node, _state, ancestors) => {
    if (!mayDoUncountedWork(node, ownNames)) return;
    holders.add(ancestors.findLast(outer => isFunction(outer) || repeats(outer, node)));
  });
  return holders;
}

/** A loop evaluates its first statement, or the collection that it goes over, only once. */
function repeats(outer: AnyNode, inner: AnyNode): boolean {
  if (outer.type === 'ForStatement') return inner.start >= (outer.init?.end ?? 0);
  if ('right' in outer && 'body' in outer) return inner.start >= outer.body.start;
  return LOOP.test(outer.type);
}

function definedName(node: AnyNode): string | undefined {
  if (node.type === 'MethodDefinition') return nameOf(node.key);
  if (node.type === 'VariableDeclarator') {
    return node.init && isFunction(node.init) ? nameOf(node.id) : undefined;
  }
  const isDeclaration = node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration';
  return isDeclaration ? node.id?.name : undefined;
}

/** A function of the same file has counters of its own. */
function mayDoUncountedWork(node: AnyNode, ownNames: ReadonlySet<string | undefined>): boolean {
  if (node.type === 'ArrayPattern') return node.elements.at(-1)?.type === 'RestElement';
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') {
    return node.type === 'SpreadElement';
  }
  const {callee} = node;
  const isMethod = callee.type === 'MemberExpression';
  if (isMethod && nameOf(callee.object) === 'Math') return false;
  if (node.type === 'NewExpression' && node.arguments.length === 0) return false;
  const name = nameOf(isMethod ? callee.property : callee);
  return !QUICK.test(name) && !ownNames.has(name);
}

function loopCounters(
  loop: Loop, ancestors: readonly AnyNode[], note: readonly string[],
): readonly Probe[] {
  // `continue name` needs its label right before the loop.
  const parentAt = ancestors.slice(0, -1).findLastIndex(({type}) => type !== 'LabeledStatement');
  const labelled = ancestors[parentAt + 1]!;
  const isFixed = loop.type === 'ForStatement' && hasFixedEnd(loop);
  const isTooLong = isFixed ? IS_SPENT : `${IS_SPENT}||${IS_TOO_LONG}`;
  return [
    ...isFixed ? [] : keepSides(loop.test),
    atStartOf(loop.body, `if(${isTooLong})${CHECK_LOOP}${[...note, ''].join(';')}`),
    atStartOf(labelled, `let ${BEGAN_AT}=${WORK}.count,${TURNS}=0,${LEFT},${RIGHT};`),
  ];
}

/** Keeps the two values of the first comparison that a loop's condition needs. */
function keepSides(test: Loop['test']): readonly Probe[] {
  if (test?.type === 'LogicalExpression' && test.operator === '&&') {
    const probes = keepSides(test.left);
    return probes.length > 0 ? probes : keepSides(test.right);
  }
  if (test?.type !== 'BinaryExpression' || !COMPARISON.test(test.operator)) return [];
  return [aroundValue(test.left, `(${LEFT}=`), aroundValue(test.right, `(${RIGHT}=`)];
}

function callCounter(
  {body, async}: FunctionNode, isPromising: boolean, note: readonly string[],
): Probe {
  const counter = [CALL, ...async || isPromising ? [PROMISE] : [], ...note].join();
  if (body.type === 'BlockStatement') return atStartOf(body, `${counter};`);
  return beforeExpression(body, counter);
}

/** Recognizes `for (…; n < limit; n++)` whose body changes neither name. Such a loop ends. */
function hasFixedEnd({test, update, body}: ForStatement): boolean {
  if (test?.type !== 'BinaryExpression' || update?.type !== 'UpdateExpression') return false;
  const counter = nameOf(update.argument);
  const direction = update.operator === '++' ? /^<=?$/ : /^>=?$/;
  if (counter === '' || nameOf(test.left) !== counter) return false;
  if (!direction.test(test.operator)) return false;
  const limit = nameOf(test.right);
  if (test.right.type !== 'Literal' && (limit === '' || limit === 'Infinity')) return false;
  const changed = new Set<string>();
  full(body, node => {
    if (node.type === 'AssignmentExpression') changed.add(nameOf(node.left));
    if (node.type === 'UpdateExpression') changed.add(nameOf(node.argument));
  });
  changed.delete('');
  return !changed.has(counter) && !changed.has(limit);
}

function queuesMicrotask(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') return false;
  const {callee} = node;
  const called = callee.type === 'MemberExpression' ? callee.property : callee;
  return QUEUES_MICROTASK.test(nameOf(called));
}

function costCounter(node: AnyNode, code: string): readonly Probe[] {
  if (node.type === 'CatchClause') return [atStartOf(node.body, `${WORK}.countError();`)];
  return isCostlyCopy(node, code) ? [aroundValue(node, ` ${WORK}.countCopy(`)] : [];
}

/** A copy of an array is not among them, because it moves plain memory. */
function isCostlyCopy(node: AnyNode, code: string): boolean {
  if (node.type === 'ObjectExpression') {
    return node.properties.some(({type}) => type === 'SpreadElement');
  }
  if (node.type !== 'NewExpression' && node.type !== 'CallExpression') return false;
  return node.arguments.length > 0 && COPIER.test(code.slice(node.callee.start, node.callee.end));
}

function sizeCheck(node: AnyNode, code: string): readonly Probe[] {
  if (node.type !== 'NewExpression' && node.type !== 'CallExpression') return [];
  const [size, ...others] = node.arguments;
  if (size === undefined || size.type === 'SpreadElement' || others.length > 0) return [];
  const callee = code.slice(node.callee.start, node.callee.end);
  return ALLOCATOR.test(callee) ? [aroundValue(size, `${WORK}.checkSize(`)] : [];
}

/** A variable that is named like a counter is renamed, so the code cannot reach its counters. */
function renaming({start, end}: AnyNode): Probe {
  return {start, end, before: '_', after: ''};
}

function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return FUNCTION.test(node.type);
}

function nameOf(node: AnyNode): string {
  return node.type === 'Identifier' ? node.name : '';
}
