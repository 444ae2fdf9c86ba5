/**
 * Chooses the probes that count work: in loops and functions, and at costly copies and errors.
 *
 * Promises: counters add no call to the stack while they are below their limits.
 * Read next: ../work-limit.ts, which has the limits.
 */
import type {AnyNode, ForStatement, Function as FunctionNode} from 'acorn';
import {full, fullAncestor} from 'acorn-walk';
import {WORK} from './insertion';
import type {Probe} from './insertion';
import {aroundValue, atStartOf, beforeExpression, parseCompiled} from './probe-places';

type Loop = AnyNode & {readonly body: AnyNode};

const BEGAN_AT = `${WORK}BeganAt`;
const TURNS = `${WORK}Turns`;
const IS_SPENT = `++${WORK}.count>${WORK}.countMax`;
const CALL = `${IS_SPENT}&&${WORK}.checkCall()`;
const PROMISE = `++${WORK}.promises>${WORK}.turnsMax&&${WORK}.checkPromises()`;
const CHECK_LOOP = `{${BEGAN_AT}=${WORK}.checkLoop(${BEGAN_AT});${TURNS}=0}`;

const LOOP = /^(?:For|While|DoWhile)/;
const FUNCTION = /^(?:Arrow)?Function/;
const QUEUES_MICROTASK = /^(?:then|catch|finally|queueMicrotask)$/;
const COPIER = /^(?:JSON\.stringify|Map|Set|Object\.(?:keys|values|entries|fromEntries))$/;
const ALLOCATOR = /^(?:\w+\d+Array|ArrayBuffer|Array|Buffer\.alloc\w*)$/;

/**
 * @param isTrial whether new buffers are checked, and copies and errors are free.
 * @throws SyntaxError
 */
export function countersFor(code: string, {isTrial = false} = {}): readonly Probe[] {
  const probes: Probe[] = [];
  const promising = new Set<AnyNode>();
  // The walk visits inner nodes first, and the last ancestor is the node itself.
  fullAncestor(parseCompiled(code, {hasLines: false}), (node, _state, ancestors) => {
    if (LOOP.test(node.type)) probes.push(...loopCounters(node as Loop, ancestors));
    else if (isFunction(node)) probes.push(callCounter(node, promising.has(node)));
    else if (queuesMicrotask(node)) promising.add(ancestors.findLast(isFunction) ?? node);
    probes.push(...isTrial ? sizeCheck(node, code) : costCounter(node, code));
    if (nameOf(node).startsWith(WORK)) probes.push(renaming(node));
  });
  return probes.reverse();
}

function loopCounters(loop: Loop, ancestors: readonly AnyNode[]): readonly Probe[] {
  // `continue name` needs its label right before the loop.
  const parentAt = ancestors.slice(0, -1).findLastIndex(({type}) => type !== 'LabeledStatement');
  const labelled = ancestors[parentAt + 1]!;
  const isTooLong = loop.type === 'ForStatement' && hasFixedEnd(loop) ? IS_SPENT
    : `${IS_SPENT}||++${TURNS}>${WORK}.turnsMax`;
  return [
    atStartOf(loop.body, `if(${isTooLong})${CHECK_LOOP}`),
    atStartOf(labelled, `let ${BEGAN_AT}=${WORK}.count,${TURNS}=0;`),
  ];
}

function callCounter({body, async}: FunctionNode, isPromising: boolean): Probe {
  const counter = async || isPromising ? `${CALL},${PROMISE}` : CALL;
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
