/**
 * Finds JavaScript that passes the type check, but does not do what it seems to do.
 *
 * Read next: oddities.ts, which has a sentence for each kind.
 */
import type {AnyNode} from 'acorn';
import {isFunction, mainName} from '../../host/function-facts';
import type {OddNode} from './oddities';

type Pitfall = Pick<OddNode, 'kind' | 'names'>;

const COPYING_METHOD = /^(?:filter|concat|slice|toSorted|toSpliced|toReversed)$/;
/** The kit gives these names to a single server. */
const SERVER_NAME = /^(?:self|from|leaderId)$/;

export function pitfallAt(code: AnyNode): Pitfall | undefined {
  switch (code.type) {
    case 'ExpressionStatement': return withoutEffect(code.expression);
    case 'CallExpression': return inCallback(mainName(code.callee), code.arguments[0]);
    case 'NewExpression': {
      const names = code.arguments.map(mainName).filter(name => SERVER_NAME.test(name));
      return mainName(code.callee) === 'Set' && names.length > 0
        ? {kind: 'letters', names} : undefined;
    }
    case 'IfStatement': {
      const {test} = code;
      return test.type === 'AssignmentExpression' && test.right.type !== 'CallExpression'
        ? {kind: 'assigned', names: [mainName(test.left)]} : undefined;
    }
    default: return undefined;
  }
}

function withoutEffect(value: AnyNode): Pitfall | undefined {
  switch (value.type) {
    // Any other field may hold a promise.
    case 'AwaitExpression': {
      const {argument} = value;
      const isOfDisk = argument.type === 'MemberExpression' && mainName(argument.object) === 'disk';
      return isOfDisk ? withoutEffect(argument) : undefined;
    }
    case 'ChainExpression': return withoutEffect(value.expression);
    case 'MemberExpression': return {kind: 'uncalled', names: [mainName(value)]};
    case 'BinaryExpression': return {kind: 'discarded', names: []};
    case 'CallExpression': {
      const {callee} = value;
      const isCopy = callee.type === 'MemberExpression' &&
        callee.object.type !== 'ThisExpression' && COPYING_METHOD.test(mainName(callee));
      return isCopy ? {kind: 'discarded', names: [mainName(callee)]} : undefined;
    }
    default: return undefined;
  }
}

function inCallback(callee: string, callback: AnyNode | undefined): Pitfall | undefined {
  if (callback === undefined || !isFunction(callback)) return undefined;
  if (callee === 'forEach' && callback.async) return {kind: 'unordered', names: []};
  return /^(?:setTimeout|setInterval|forEach)$/.test(callee)
    ? withoutEffect(callback.body) : undefined;
}
