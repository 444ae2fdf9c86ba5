/**
 * Tells whether a function only computes an answer, or also acts.
 *
 * Promises: it reads only the syntax. In doubt, a function acts.
 * Read next: ../ranking/floods.ts.
 */
import type {AnyNode} from 'acorn';
import {callsInNode, nodesIn} from '../../../host/loading/function-facts';

/** These calls act even if their result is used. */
const ACTING_CALL = /^(?:send|set(?:Timeout|Interval|Immediate)$)/;

/** The functions that it calls are not examined. */
export function onlyComputes(syntax: AnyNode): boolean {
  if (callsInNode(syntax).some(name => ACTING_CALL.test(name))) return false;
  return !nodesIn(syntax).some(hasEffect);
}

function hasEffect(node: AnyNode): boolean {
  switch (node.type) {
    case 'AssignmentExpression': return node.left.type !== 'Identifier';
    case 'UpdateExpression': return node.argument.type !== 'Identifier';
    case 'ExpressionStatement': return !/^(?:Assignment|Update)/.test(node.expression.type);
    default: return false;
  }
}
