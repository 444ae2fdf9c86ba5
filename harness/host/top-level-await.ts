/**
 * Lets the file that `flotilla run` or the site's Console runs use `await` outside a function.
 *
 * Files compile to CommonJS, which has no such `await`. So the file's code becomes the body of an
 * async function. Imported files and test files cannot do that, because a box loads them too.
 * Promises: the code keeps its lines.
 * Read next: cli/run-process.ts; site/engine/console/file-loader.ts.
 */
import type {AnyNode, Position} from 'acorn';
import {isFunction, nodesIn} from './function-facts';
import {instrument, withMovedColumns} from './instrumenter/insertion';
import type {Probe} from './instrumenter/insertion';
import {sourceLines, withoutSourceMap} from './source-scan';
import {scripts} from './surroundings';

const PROGRAM = '$runningProgram';

/** The code of `asProgram` returns this function when its module is evaluated. */
export type ProgramBody = (program: RunningProgram) => Promise<void>;

interface Await {
  readonly node: AnyNode;
  readonly line: number | null;
}

/**
 * Returns compiled code that runs none of its statements, but returns a `ProgramBody`.
 * @throws SyntaxError
 */
export function asProgram(compiled: string, file: string): string {
  const code = compiled.replace(/^#!/, '//');
  const body: Probe = {
    start: 0, end: withoutSourceMap(code).length,
    before: `"use strict";return async ${PROGRAM}=>{`, after: '\n}\n',
  };
  const probes = [body, ...findAwaits(code, file).flatMap(lineNotes)];
  return instrument(withMovedColumns(code, probes), probes);
}

/** @throws SyntaxError whose stack has only the line of the first `await` outside a function. */
export function refuseTopLevelAwait(code: string, file: string): void {
  const [first] = findAwaits(code, file);
  if (first === undefined) return;
  const error = new SyntaxError('In a test file or an imported file, `await` must be inside an ' +
    'async function.');
  throw withPlace(error, file, first.line);
}

export class RunningProgram {
  private hasEnded = false;
  private awaitedLine: number | null = null;

  constructor(private readonly file: string) {}

  async run(body: ProgramBody): Promise<void> {
    try {
      await body(this);
    } finally {
      this.hasEnded = true;
    }
  }

  /** Call this once no timer is left. It returns undefined if the file has come to its end. */
  findUnsettledAwait(): Error | undefined {
    if (this.hasEnded) return undefined;
    const error = new Error('This file never finishes: it awaits a promise that has not settled, ' +
      'and nothing is left to run.');
    return withPlace(error, this.file, this.awaitedLine);
  }

  /** The file's code calls this around each `await`. */
  noteLine<Value>(line: number | null, value: Value): Value {
    this.awaitedLine = line;
    return value;
  }
}

function withPlace(error: Error, file: string, line: number | null): Error {
  error.stack = `${String(error)}\n    at ${file}${line === null ? '' : `:${line}`}`;
  return error;
}

/** A `for await` has no single value to note, so its line stays unknown. */
function lineNotes({node, line}: Await): readonly Probe[] {
  if (node.type !== 'AwaitExpression') return [];
  const note = ({start, end}: AnyNode, noted: number | null): Probe =>
    ({start, end, before: ` ${PROGRAM}.noteLine(${noted},(`, after: '))'});
  return [note(node, null), note(node.argument, line)];
}

function findAwaits(code: string, file: string): readonly Await[] {
  if (!/\bawait\b/.test(withoutSourceMap(code))) return [];
  const {parse} = require('acorn') as typeof import('acorn');
  const lineAt = sourceLines(code);
  let program: AnyNode;
  try {
    program = parse(code, {
      ecmaVersion: 'latest', sourceType: 'script', locations: true,
      allowAwaitOutsideFunction: true, allowReturnOutsideFunction: true,
    });
  } catch (error) {
    refuseSyntax(code, file, lineAt((error as {readonly loc: Position}).loc));
    return [];
  }
  return nodesIn(program, node => !isFunction(node))
    .filter(node => node.type === 'AwaitExpression' || node.type === 'ForOfStatement' && node.await)
    .sort((a, b) => a.start - b.start)
    .map(node => ({node, line: lineAt(node.loc!.start)}));
}

/** The engine explains a misplaced `await` better than the parser, but has no line of the file. */
function refuseSyntax(code: string, file: string, line: number | null): void {
  try {
    scripts.checkSyntax(`(async function(){${code}\n})`);
  } catch (error) {
    throw withPlace(new SyntaxError((error as Error).message), file, line);
  }
}
