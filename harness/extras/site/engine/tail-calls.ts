/**
 * Keeps a function on the stack during its last call, as in `return todo()`.
 *
 * WebKit has proper tail calls. They would hide the student's line, and an endless recursion
 * would never overflow the stack.
 * Promises: the code keeps its lines, its values and its counted work.
 * Read next: webkit-scripts.ts.
 */
import type {AnyNode} from 'acorn';
import {simple} from 'acorn-walk';
import {instrument} from '../../../host/instrumenter/insertion';
import {parseCompiled} from '../../../host/instrumenter/probe-places';

export interface KeptFrames {
  readonly code: string;
  /** Finds the original column of a place in `code`. Lines and columns count from 1. */
  readonly findColumn: (line: number, column: number) => number;
}

/** `return f()` becomes `return [(f())][0]`, which has work left after the call. */
const BEFORE = '[(';
const AFTER = ')][0]';
const MAY_END_IN_CALL = /^(Call|Chain|Conditional|Logical|Sequence|TaggedTemplate)Expression$/;

/** @throws SyntaxError */
export function preventTailCalls(code: string): KeptFrames {
  const results: AnyNode[] = [];
  const noteResult = (node: AnyNode | null | undefined): void => {
    if (node && MAY_END_IN_CALL.test(node.type)) results.push(node);
  };
  simple(parseCompiled(code), {
    ReturnStatement: ({argument}) => noteResult(argument),
    ArrowFunctionExpression: ({body}) => noteResult(body),
  });
  const probes = results.map(({start, end}) => ({start, end, before: BEFORE, after: AFTER}));
  return {code: instrument(code, probes), findColumn: makeColumnFinder(results)};
}

function makeColumnFinder(results: readonly AnyNode[]): KeptFrames['findColumn'] {
  const inserts = results.flatMap(({loc}) => [
    {...loc!.start, length: BEFORE.length},
    {...loc!.end, length: AFTER.length},
  ]);
  inserts.sort((first, second) => first.column - second.column);
  return (line, movedColumn) => {
    let column = movedColumn;
    for (const insert of inserts) {
      if (insert.line === line && insert.column + insert.length < column) column -= insert.length;
    }
    return column;
  };
}
