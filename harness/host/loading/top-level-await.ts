/**
 * Lets the file that `flotilla run` or the site's Console runs use `await` outside a function.
 *
 * Files compile to CommonJS, which has no such `await`. So the file's code becomes the body of an
 * async function. Imported files and test files cannot do that, because a box loads them too.
 * That file's `import()` loads what an import at its top would.
 * Promises: the code keeps its lines.
 * Read next: cli/run-process.ts; extras/site/engine/console/file-loader.ts.
 */
import type {AnyNode, Position} from 'acorn';
import {isFunction, nodesIn} from './function-facts';
import {instrument, withMovedColumns} from '../instrumenter/insertion';
import type {Probe} from '../instrumenter/insertion';
import {sourceLines, withoutSourceMap} from './source-scan';
import {scripts} from '../surroundings';

const PROGRAM = '$runningProgram';
const REQUIRE = '$requireOfProgram';
const NO_IMPORT_META = 'Files run as CommonJS here, which has no `import.meta`. For a path, ' +
  'use `__dirname` or `__filename`. Instead of asking `import.meta.main`, put the code into a ' +
  'file that no other imports.';

/** The code of `asProgram` returns this function when its module is evaluated. */
export type ProgramBody = (program: RunningProgram) => Promise<void>;

interface Found {
  readonly node: AnyNode;
  readonly line: number | null;
}

interface Waits {
  /** These stand outside every function. */
  readonly awaits: readonly Found[];
  readonly imports: readonly Found[];
}

const NO_WAITS: Waits = {awaits: [], imports: []};

/**
 * Returns compiled code that runs none of its statements, but returns a `ProgramBody`.
 * @throws SyntaxError
 */
export function asProgram(compiled: string, file: string): string {
  const code = compiled.replace(/^#!/, '//');
  const body: Probe = {
    start: 0, end: withoutSourceMap(code).length,
    before: `"use strict";const ${REQUIRE}=require;return async ${PROGRAM}=>{`, after: '\n}\n',
  };
  const {awaits, imports} = findWaits(code, file);
  const probes = [body, ...awaits.flatMap(lineNotes), ...imports.map(asMethodCall)];
  return instrument(withMovedColumns(code, probes), probes);
}

/**
 * Refuses an `await` outside a function, and an `import()` of a lab's file.
 * @throws SyntaxError whose stack has only that line.
 */
export function refuseTopLevelAwait(code: string, file: string): void {
  const {awaits: [first], imports} = findWaits(code, file);
  const ofLab = imports.find(({node}) => node.type === 'ImportExpression' &&
    node.source.type === 'Literal' && String(node.source.value).startsWith('#'));
  if (ofLab !== undefined) {
    throw withPlace(new SyntaxError('A test file or an imported file cannot use `import()` for ' +
      'this. Write an import at the top of the file.'), file, ofLab.line);
  }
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

  /** The engine's own `import()` cannot load TypeScript, so the file's code calls this one. */
  importerFor(load: (name: string) => {readonly __esModule?: boolean}): object {
    return {
      import: (name: string) => Promise.resolve().then(() => {
        const loaded = load(name);
        return loaded.__esModule === true ? loaded : {default: loaded, ...loaded};
      }),
    };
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
function lineNotes({node, line}: Found): readonly Probe[] {
  if (node.type !== 'AwaitExpression') return [];
  const note = ({start, end}: AnyNode, noted: number | null): Probe =>
    ({start, end, before: ` ${PROGRAM}.noteLine(${noted},(`, after: '))'});
  return [note(node, null), note(node.argument, line)];
}

function asMethodCall({node: {start}}: Found): Probe {
  const before = ` ${PROGRAM}.importerFor(${REQUIRE}).`;
  return {start, end: start + 'import'.length, before, after: ''};
}

function findWaits(code: string, file: string): Waits {
  if (!/\b(?:await|import)\b/.test(withoutSourceMap(code))) return NO_WAITS;
  const {parse} = require('acorn') as typeof import('acorn');
  const lineAt = sourceLines(code);
  let program: AnyNode;
  try {
    program = parse(code, {
      ecmaVersion: 'latest', sourceType: 'script', locations: true,
      allowAwaitOutsideFunction: true, allowReturnOutsideFunction: true,
      allowImportExportEverywhere: true,
    });
  } catch (error) {
    refuseSyntax(code, file, lineAt((error as {readonly loc: Position}).loc));
    return NO_WAITS;
  }
  const withLines = (nodes: readonly AnyNode[]): readonly Found[] => nodes
    .toSorted((a, b) => a.start - b.start).map(node => ({node, line: lineAt(node.loc!.start)}));
  const all = nodesIn(program);
  const [misread] = withLines(all.filter(takesAwaitForName));
  if (misread !== undefined) {
    throw withPlace(new SyntaxError('await is only valid in async functions'), file, misread.line);
  }
  const [meta] = withLines(all.filter(isImportMeta));
  if (meta !== undefined) throw withPlace(new SyntaxError(NO_IMPORT_META), file, meta.line);
  const awaits = nodesIn(program, node => !isFunction(node)).filter(node =>
    node.type === 'AwaitExpression' || node.type === 'ForOfStatement' && node.await);
  const imports = all.filter(node => node.type === 'ImportExpression');
  return {awaits: withLines(awaits), imports: withLines(imports)};
}

function isImportMeta(node: AnyNode): boolean {
  return node.type === 'MetaProperty' && node.meta.name === 'import';
}

/** In a plain function, a script reads `await (x)` as a call, and `await [x]` as an index. */
function takesAwaitForName(node: AnyNode): boolean {
  const {callee, object, left, tag} =
    node as Partial<Record<'callee' | 'object' | 'left' | 'tag', AnyNode>>;
  const first = callee ?? object ?? left ?? tag;
  return first?.type === 'Identifier' && first.name === 'await';
}

/** The engine explains a misplaced `await` better than the parser, but has no line of the file. */
function refuseSyntax(code: string, file: string, line: number | null): void {
  try {
    scripts.checkSyntax(`(async function(){${code}\n})`);
  } catch (error) {
    throw withPlace(new SyntaxError((error as Error).message), file, line);
  }
}
