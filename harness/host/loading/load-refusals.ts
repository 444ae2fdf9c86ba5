/**
 * Says why a file or an import cannot be loaded into a box, with the file and the line.
 *
 * Read next: module-loader.ts, which throws these errors.
 */
import type {BoxSpec, ModuleSource} from '../box';
import {describeAllowedBuiltins} from '../globals/box-builtins';
import {scan} from './source-scan';
import {fileSystem, path, scripts} from '../surroundings';

/** A file cannot be loaded into a box: a forbidden construct, a syntax error, or no such file. */
export class LoadRefused extends Error {
  override readonly name = 'LoadRefused';
  column?: number | undefined;

  constructor(
    readonly fault: 'import' | 'syntax' | 'missing', message: string,
    readonly file: string | null, readonly line: number | null,
    /** The import that is refused. */
    readonly module?: string,
  ) {
    super(message);
  }
}

const FOR_TESTS = 'only your tests may import it';
/** These words follow "imports 'timers' — ". */
const INSTEAD: Readonly<Record<string, string>> = {
  timers: 'use the global setTimeout',
  perf_hooks: 'use the global performance.now()',
  crypto: 'use the global crypto.randomUUID(), or Math.random()',
  fs: 'a server keeps its persistent state on the disk that the kit provides',
  net: 'a server talks to others only by messages',
  http: 'a server talks to others only by messages',
  dgram: 'a server talks to others only by messages',
  process: 'a server has no process; its settings are in server.settings',
  worker_threads: 'a server has one thread',
  child_process: 'a server has one thread',
  mocha: FOR_TESTS,
  '#testing': FOR_TESTS,
};

export function refuseForbidden(file: string, source: ModuleSource): void {
  let code: string;
  try {
    code = scripts.compile(file);
  } catch (error) {
    throw syntaxRefusal(error, source);
  }
  const refused = scan(code);
  if (refused === undefined) return;
  const {fault, what, line} = refused;
  const text = fault === 'syntax' ? `cannot load ${place(source.shownAs, line)}: ${what}` : what;
  throw new LoadRefused(fault, text, source.shownAs, line);
}

function syntaxRefusal(error: unknown, {shownAs}: ModuleSource): LoadRefused {
  const {readCompilerError} = require('./compiler-error') as typeof import('./compiler-error');
  const {line = null, column, message} = readCompilerError(error);
  const text = `cannot load ${place(shownAs, line)}: ${message}`;
  return Object.assign(new LoadRefused('syntax', text, shownAs, line), {column});
}

function place(file: string, line: number | null): string {
  return line === null ? file : `${file}:${line}`;
}

/** The kit calls a file's functions, and the file is not there. */
export function missingFile(name: string, spec: BoxSpec): LoadRefused {
  const file = `${name.replace('#solution/', '')}.ts`;
  const beside = Object.values(spec.modules).find(({shownAs}) => !shownAs.startsWith('harness/'));
  const shownAs = beside === undefined ? file : `${beside.shownAs.split('/')[0]}/${file}`;
  return new LoadRefused(
    'missing', `has no ${shownAs} — this lab calls its functions`, shownAs, null, name);
}

/** A file of the student imports one that is not there, or not in this lab. */
export function missingImport(
  name: string, from: string, importer: ModuleSource | undefined,
): LoadRefused {
  const shownAs = importer?.shownAs ?? path.basename(from);
  return new LoadRefused(
    'missing', `imports '${name}' — there is no such file in this lab`,
    shownAs, lineOfImport(name, from), name);
}

export function refusedImport(
  name: string, from: string, importer: ModuleSource | undefined, {modules}: BoxSpec,
): LoadRefused {
  const given = Object.keys(modules).find(one => !one.includes('/')) ?? '#raft';
  const shownAs = importer?.shownAs ?? path.basename(from);
  return new LoadRefused(
    'import', `imports '${name}' — ${insteadOfImport(name, shownAs, given)}`,
    shownAs, lineOfImport(name, from), name);
}

/**
 * A test's report knows the student's folder, and may say more (scenario/errors/broken-file.ts).
 */
function insteadOfImport(name: string, shownAs: string, given: string): string {
  const {adviseImport} = require('./import-advice') as typeof import('./import-advice');
  const advice = adviseImport(name, {importer: shownAs.replace(/^[^/]*\//, '')});
  if (advice !== undefined) return advice;
  const module = name.replace(/^node:/, '').split('/')[0] ?? '';
  return Object.hasOwn(INSTEAD, module) ? INSTEAD[module] as string
    : `a server may import ${given}, #solution/…, ${describeAllowedBuiltins()}, and nothing else`;
}

function lineOfImport(name: string, file: string): number | null {
  const lines = fileSystem.readText(file).split('\n');
  const quoted = [`'${name}'`, `"${name}"`];
  const says = (line: string): boolean => quoted.some(text => line.includes(text));
  const imports = lines.findIndex(line => says(line) && /\b(from|import|require)\b/.test(line));
  const at = imports === -1 ? lines.findIndex(says) : imports;
  return at === -1 ? null : at + 1;
}
