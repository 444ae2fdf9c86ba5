/**
 * Parses a compiled file, and makes probes for the places where extra code changes nothing.
 *
 * Promises: no expression is evaluated twice or in another order.
 * Read next: insertion.ts.
 */
import {parse} from 'acorn';
import type {AnyNode, Program} from 'acorn';
import type {Probe} from './insertion';

/** @throws SyntaxError */
export function parseCompiled(code: string, {hasLines = true} = {}): Program {
  return parse(code, {
    ecmaVersion: 'latest', sourceType: 'script', allowReturnOutsideFunction: true,
    locations: hasLines,
  });
}

/** Runs statements before a statement that stands in a block. */
export function beforeStatement({start, end}: AnyNode, statements: string): Probe {
  return {start, end, before: statements, after: ''};
}

/** Runs statements at the start of a block. Any other statement gets a block around it. */
export function atStartOf({type, start, end}: AnyNode, statements: string): Probe {
  if (type !== 'BlockStatement') return {start, end, before: `{${statements}`, after: '}'};
  return {start: start + 1, end: start + 1, before: statements, after: ''};
}

/** Evaluates another expression first. */
export function beforeExpression({start, end}: AnyNode, expression: string): Probe {
  return {start, end, before: `(${expression},`, after: ')'};
}

/**
 * Passes a value through a call, which must return it.
 *
 * @param opening the call up to its last argument, such as `see(7,`.
 */
export function aroundValue({start, end}: AnyNode, opening: string): Probe {
  return {start, end, before: `${opening}(`, after: '))'};
}
