/**
 * Loads the modules of a box: compiled once per process, evaluated afresh at every boot.
 *
 * Promises: nothing but the disk survives a crash, and no two boxes share a variable; files of the
 * kit that have none are evaluated once. The code comes through Node's own require hook, so
 * ts-node, nyc and source maps all take part. An import leads where the box's table says, or is
 * refused, naming the file and the line.
 * Read next: box-runner.ts.
 */
import {KitDamaged} from '../box';
import type {BoxSpec, ModuleSource} from '../box';
import {prepareBuffer} from '../globals/box-buffer';
import {builtin, isAllowedBuiltin} from '../globals/box-builtins';
import type {BoxClock} from '../box-clock';
import {packageFor} from '../globals/box-packages';
import {PARAMETERS} from '../globals/environment';
import {cachedCounters} from '../instrumenter/cached-counters';
import {WORK, instrument, withMovedColumns} from '../instrumenter/insertion';
import {ORIGINAL, joinExports, originalName} from './joined-exports';
import type {Evaluation} from './joined-exports';
import {missingFile, missingImport, refusedImport, refuseForbidden} from './load-refusals';
import {MARKS} from '../reach';
import type {Reach} from '../reach';
import {importsOf, isImportedForEffects} from './source-scan';
import {isStackOverflow} from '../stack-overflow';
import {environmentWithoutChance} from '../globals/state-machine';
import {fileSystem, path, root, scripts} from '../surroundings';
import * as surroundings from '../surroundings';
import type {WorkLimit} from '../limits/work-limit';

type ModuleFunction = (
  exports: object, require: (name: string) => unknown, module: {exports: object},
  filename: string, dirname: string,
) => void;
interface LoadedModule {
  exports: object;
  failure?: {readonly error: unknown};
}

/** An import of a student's file that this box replaces, or loads only on demand. */
interface OriginalImport {
  readonly name: string;
  readonly original: string;
  readonly replacement: string | undefined;
}

type Factory = (...environment: readonly unknown[]) => ModuleFunction;

/** A module's own `structuredClone` counts its work, if the module has counters. */
const COUNTED_CLONE = `structuredClone=${WORK}.countedClone(structuredClone);`;

const kitFolder = path.join(root, 'harness');
/** The kit's programs for boxes get the one that is loaded already. */
const SURROUNDINGS = path.join(kitFolder, 'host/surroundings.ts');
/** A direct test restarts a server within one box, so this file may have others loaded again. */
const CASE_RUN = path.join(kitFolder, 'guests/direct/case-run.ts');
/** The given half of a server, and what it imports. */
const GIVEN = 'raft/given';
const FOR_GIVEN = ['host/guest.ts', 'host/json.ts'];
/**
 * Files of the kit that keep nothing outside of what they are given, ask no clock, and import only
 * each other. All boxes share them: made once, they run fast.
 */
export const STATELESS: readonly string[] = [
  ...FOR_GIVEN,
  ...fileSystem.listDeep(path.join(kitFolder, GIVEN))
    // The placeholder for elections imports a student's file.
    .filter(name => /\.[jt]s$/.test(name) && !name.endsWith('election.ts'))
    .map(name => `${GIVEN}/${name}`),
];
const stateless: ReadonlySet<string> = new Set(STATELESS.map(file => path.join(kitFolder, file)));
/** All loaders share these files, because V8 would have to optimize each copy again. */
const sharedModules = new Map<string, {exports: object}>();
/** All loaders share compiled files for the same reason. The keys hold the file and its code. */
const recentFactories = new Map<string, Factory>();
/** Every boot resolves the same imports of the kit's files. */
const filesByImporter = new Map<string, Map<string, string>>();
/** A lab has up to 40 files. The limit is for processes that run thousands of mutants. */
const RECENT_FACTORIES_MAX = 200;
/** Logs that students' tests are tried on stand here, and share code. */
const testsFolder = path.resolve(kitFolder, '../tests');

/** What thousands of boots with one import table have in common. */
interface Table {
  readonly sources: ReadonlyMap<string, ModuleSource>;
  /** The names of all files. */
  readonly files: string;
}

/** Code that runs in place of a compiled file. */
export interface Patch {
  readonly file: string;
  readonly code: string;
  /** The code finds this under the name in `MARKS`. */
  readonly probes?: object;
  /** It replaces the box's limit for this file. It sees the sizes of buffers, and no copies. */
  readonly limit?: WorkLimit;
}

/** The parts of a running box that its modules use. */
export interface LoadingBox {
  readonly environment: readonly unknown[];
  readonly clock: BoxClock;
  /** Code that runs in real time needs none. */
  readonly limit?: WorkLimit;
  /** Runs the top level of a student's file, so that the box knows which faults are of loading. */
  readonly runTopLevel?: (run: () => void) => void;
  readonly noteWrongCall?: (call: string, problem: string) => void;
}

export class ModuleLoader {
  private patches: readonly (Patch & {readonly factory: Factory})[] = [];
  private readonly factories = new Map<string, Factory>();
  /** By the files of a table, the programs that were compiled with them. */
  private readonly prepared = new Map<string, Set<string>>();
  /** A process may prepare thousands of tables, which share most of their files. */
  private readonly importsByFile = new Map<string, readonly string[]>();
  private readonly tables = new WeakMap<BoxSpec['modules'], Table>();

  /** @param reach notes what runs of students' files. */
  constructor(private readonly reach?: Reach) {
    prepareBuffer();
  }

  /** Evaluates a box's program and all it imports, and returns the program's exports. */
  load(spec: BoxSpec, {environment, clock, limit, runTopLevel, noteWrongCall}: LoadingBox): object {
    const loaded = new Map<string, LoadedModule>();
    const {sources} = this.tableOf(spec);

    const forgetStudentFiles = (): void => dropStudentFiles(loaded, sources);
    const evaluate = (file: string): object => {
      const known = loaded.get(file) ?? sharedModules.get(file);
      if (known !== undefined) return known.exports;
      const module: LoadedModule = {exports: {}};
      if (file === CASE_RUN) Object.assign(module, {forgetStudentFiles});
      loaded.set(file, module);
      const source = sources.get(file);
      const patched = this.patches.find(patch => patch.file === file);
      const instantiate = (patched?.factory ?? this.factoryOf(file, spec))(
        ...source?.isStateMachine === true ? environmentWithoutChance(environment) : environment,
        patched?.probes ?? this.reach?.marks, patched?.limit ?? limit);
      const importFrom = (name: string): unknown => {
        const target = resolve(name, file, source, spec);
        if (target === SURROUNDINGS) return surroundings;
        if (typeof target === 'string') return evaluate(target);
        if ('original' in target) return importOriginal(target, file);
        if ('package' in target) return readFromKit(name, () => packageFor(environment, name));
        return builtin(target.builtin, clock, noteWrongCall);
      };
      const run = (): void => {
        instantiate(module.exports, importFrom, module, file, path.dirname(file));
      };
      if (source && runTopLevel) runTopLevel(run);
      else run();
      if (source?.original) addOwnMembers(module.exports, source.original, evaluateNamed);
      if (stateless.has(file)) share(file, module);
      return module.exports;
    };
    const tryToEvaluate = (file: string): Evaluation => {
      try {
        evaluate(file);
      } catch (error) {
        loaded.get(file)!.failure = {error};
      }
      return loaded.get(file) ?? sharedModules.get(file)!;
    };
    const evaluateNamed = (name: string): Evaluation => tryToEvaluate(spec.modules[name]!.file);
    const importOriginal = (target: OriginalImport, importer: string): object => {
      const {name, original, replacement} = target;
      const replaced = replacement === undefined ? {} : evaluate(replacement);
      if (isImportedForEffects(name, importer)) tryToEvaluate(original);
      return joinExports(replaced, () => tryToEvaluate(original));
    };
    return evaluate(spec.program);
  }

  /** Compiles a box's program and all it imports. What is wrong with them is said by `load`. */
  prepare(spec: BoxSpec): void {
    const {sources, files} = this.tableOf(spec);
    const programs = this.prepared.get(files) ?? new Set();
    if (programs.has(spec.program)) return;
    this.prepared.set(files, programs.add(spec.program));
    const seen = new Set([SURROUNDINGS]);
    const visit = (file: string): void => {
      if (seen.has(file)) return;
      seen.add(file);
      try {
        this.factoryOf(file, spec);
        const imports = this.importsByFile.get(file) ?? importsOf(file);
        this.importsByFile.set(file, imports);
        for (const name of imports) {
          const target = resolve(name, file, sources.get(file), spec);
          if (typeof target === 'string') visit(target);
        }
      } catch {
        // `load` meets it again.
      }
    };
    visit(spec.program);
    for (const file of sources.keys()) visit(file);
  }

  /** Boxes that boot from now on run these patches, and no earlier ones. */
  patch(first: Patch | undefined, ...others: readonly Patch[]): void {
    const patches = first === undefined ? others : [first, ...others];
    this.patches = patches.map(patch => ({...patch, factory: patchedFactory(patch)}));
  }

  private tableOf({modules}: BoxSpec): Table {
    let table = this.tables.get(modules);
    if (table === undefined) {
      const sources = new Map(Object.values(modules).map(source => [source.file, source]));
      this.tables.set(modules, table = {sources, files: [...sources.keys()].join('\n')});
    }
    return table;
  }

  /** A file is prepared once, so that its statements are numbered once. */
  private factoryOf(file: string, spec: BoxSpec): Factory {
    let factory = this.factories.get(file);
    if (factory !== undefined) return factory;
    const source = this.tableOf(spec).sources.get(file);
    const isStudents = source !== undefined && !file.startsWith(kitFolder + path.sep);
    const code = isStudents ? this.studentCode(source, spec) : givenCode(file);
    factory = recentFactory(file, code);
    this.factories.set(file, factory);
    return factory;
  }

  private studentCode(source: ModuleSource, {isRealTime}: BoxSpec): string {
    const {file, shownAs} = source;
    refuseForbidden(file, source);
    const code = scripts.compileToRun(file);
    // A real server's state has no limit, and a debugger must stop only in the student's code.
    const counters = isRealTime === true || scripts.isDebugged() ? [] : cachedCounters(file, code);
    scripts.mapStacksBy(file, () => withMovedColumns(code, counters));
    return instrument(code, [...counters, ...this.reach?.marksFor(shownAs, code) ?? []]);
  }
}

function dropStudentFiles(loaded: Map<string, LoadedModule>, sources: Table['sources']): void {
  for (const file of sources.keys()) {
    if (!file.startsWith(kitFolder + path.sep)) loaded.delete(file);
  }
}

/** A program outside the kit's folders belongs to somebody who uses the kit as a library. */
function givenCode(file: string): string {
  const compile = (): string => scripts.compileToRun(file);
  const isOfKit = [kitFolder, testsFolder].some(folder => file.startsWith(folder + path.sep));
  return isOfKit ? readFromKit(path.relative(root, file), compile) : compile();
}

/** Only loading counts, because an error in running code may have its cause in a student's file. */
function readFromKit<Result>(name: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (isStackOverflow(error as Error)) throw error;
    const [reason] = String((error as Error).message).split('\n');
    throw new KitDamaged(`cannot load ${name.replaceAll('\\', '/')} (${reason})`);
  }
}

/** Freezes the exports, because a student's code can reach them and must leave nothing there. */
function share(file: string, module: {exports: object}): void {
  for (const exported of Object.values(module.exports) as readonly unknown[]) {
    if (typeof exported === 'function') Object.freeze(exported.prototype);
    Object.freeze(exported);
  }
  sharedModules.set(file, module);
}

function recentFactory(file: string, code: string): Factory {
  const key = `${file}\n${code}`;
  const factory = recentFactories.get(key) ?? compileFactory(file, code);
  recentFactories.delete(key);
  recentFactories.set(key, factory);
  const [oldest = ''] = recentFactories.keys();
  if (recentFactories.size > RECENT_FACTORIES_MAX) recentFactories.delete(oldest);
  return factory;
}

function patchedFactory({file, code, limit}: Patch): Factory {
  const {countersFor} =
    require('../instrumenter/counters') as typeof import('../instrumenter/counters');
  const counters = countersFor(code, {isTrial: limit !== undefined});
  return compileFactory(file, instrument(code, counters), {countsCopies: limit === undefined});
}

function compileFactory(file: string, code: string, {countsCopies = true} = {}): Factory {
  const countsClones = countsCopies && code.includes(WORK) && code.includes('structuredClone');
  const head = `(function(${PARAMETERS.join(',')},${MARKS},${WORK}){` +
    (countsClones ? COUNTED_CLONE : '') +
    'return function(exports,require,module,__filename,__dirname){"use strict";';
  const text = `${head}${code}\n}})`;
  return scripts.evaluate(text, file, -head.length) as Factory;
}

/** Where an import leads: a file, one of Node's modules, a package. @throws LoadRefused */
function resolve(
  name: string, from: string, importer: ModuleSource | undefined, spec: BoxSpec,
): string | OriginalImport | {readonly builtin: string} | {readonly package: string} {
  const isListed = Object.hasOwn(spec.modules, name) && !name.startsWith(ORIGINAL);
  const listed = isListed ? spec.modules[name]!.file : undefined;
  // The kit's programs are not in the table, and they never see an original.
  if (importer !== undefined && name.startsWith('#solution/')) {
    const original = spec.modules[originalName(name)]?.file;
    if (original !== undefined && original !== listed) return {name, original, replacement: listed};
  }
  if (listed !== undefined) return listed;
  const isKit = from.startsWith(kitFolder + path.sep);
  if (name.startsWith('#solution/')) {
    throw isKit ? missingFile(name, spec) : missingImport(name, from, importer);
  }
  if (isKit) {
    if (name.startsWith('.')) return fileBeside(from, name);
    return {builtin: name.replace(/^node:/, '')};
  }
  const isOfTests = from.startsWith(testsFolder + path.sep);
  if (isOfTests && name.startsWith('.')) return fileBeside(from, name);
  if (spec.packages?.includes(name) === true) return {package: name};
  // A direct test may import these, although the student's files in its box may not.
  if (isOfTests && importer === undefined && /^(chai|sinon)$/.test(name)) return {package: name};
  const plain = name.replace(/^node:/, '');
  if (isAllowedBuiltin(plain)) return {builtin: plain};
  throw refusedImport(name, from, importer, spec);
}

function fileBeside(importer: string, name: string): string {
  let filesByName = filesByImporter.get(importer);
  if (filesByName === undefined) {
    filesByName = new Map();
    filesByImporter.set(importer, filesByName);
  }
  let file = filesByName.get(name);
  if (file === undefined) {
    file = path.resolve(path.dirname(importer), `${name}.ts`);
    filesByName.set(name, file);
  }
  return file;
}

/** Only the grader's stand-ins need added-members.ts, so it is loaded on demand. */
function addOwnMembers(...given: Parameters<typeof import('./added-members').addMembers>): void {
  (require('./added-members') as typeof import('./added-members')).addMembers(...given);
}
