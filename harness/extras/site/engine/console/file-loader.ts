/**
 * Loads a student's files outside a box, with the imports that `flotilla run` gives them.
 *
 * Read next: run-file.ts; cli/run-process.ts, which does this at a terminal.
 */
import {TEST_PACKAGES} from '../../../../guests/student-tests/test-collector';
import {
  builtin, describeAllowedBuiltins, isAllowedBuiltin,
} from '../../../../host/globals/box-builtins';
import {packageFor} from '../../../../host/globals/box-packages';
import {PARAMETERS} from '../../../../host/globals/environment';
import {refuseMisspelledImport} from '../../../../host/loading/import-advice';
import {cachedCounters} from '../../../../host/instrumenter/cached-counters';
import {WORK, instrument, withMovedColumns} from '../../../../host/instrumenter/insertion';
import {fileSystem, path, scripts} from '../../../../host/surroundings';
import {asProgram, refuseTopLevelAwait} from '../../../../host/loading/top-level-await';
import type {ProgramBody} from '../../../../host/loading/top-level-await';
import {FINISHED, TEST_MODULES} from '../../../../protocols/given-files';
import * as scenarioLanguage from '../../../../scenario';
import {ROOT, SKELETON_FOLDER} from '../kit-image';
import type {BusyLimit} from './busy-limit';

const SOLUTION = '#solution/';
const SCENARIO_LANGUAGE = /^flotilla\/scenario$|\/harness\/scenario(\/index)?$/;
/** The inner function lets a file declare a `process` of its own. */
const HEAD =
  `(({console,process},${WORK})=>function(exports,require,module,__filename,__dirname){`;

/** These are no globals, because a library would take a browser with `process` for Node.js. */
interface GivenNames {
  readonly console: object;
  readonly process?: object;
}

type Factory = (names: GivenNames, limit: BusyLimit) => (...values: unknown[]) => unknown;

export class FileLoader {
  private readonly modulesByFile = new Map<string, {exports: unknown}>();
  private readonly environment = PARAMETERS.map((name): unknown => Reflect.get(globalThis, name));

  constructor(private readonly limit: BusyLimit, private readonly names: GivenNames) {}

  load(file: string): unknown {
    if (!this.modulesByFile.has(file)) {
      const compiled = scripts.compile(file);
      if (file.startsWith(SKELETON_FOLDER)) refuseTopLevelAwait(compiled, file);
      this.evaluate(file, compiled);
    }
    return this.modulesByFile.get(file)!.exports;
  }

  /** Loads a file that may use `await` outside a function. Its code has not run yet. */
  loadProgram(file: string): ProgramBody {
    return this.evaluate(file, asProgram(scripts.compile(file), file)) as ProgramBody;
  }

  private evaluate(file: string, compiled: string): unknown {
    const loaded = {exports: {}};
    this.modulesByFile.set(file, loaded);
    const code = `${HEAD}${withCounters(compiled, file)}\n})`;
    const factory = scripts.evaluate(code, file, -HEAD.length) as Factory;
    const evaluate = factory(this.names, this.limit);
    const importByName = (name: string): unknown => this.import(name, file);
    return evaluate(loaded.exports, importByName, loaded, file, path.dirname(file));
  }

  private import(name: string, importer: string): unknown {
    const plainName = name.replace(/^node:/, '');
    if (isAllowedBuiltin(plainName)) return builtin(plainName, globalThis);
    if (TEST_PACKAGES.includes(name)) return packageFor(this.environment, name);
    if (SCENARIO_LANGUAGE.test(name)) return scenarioLanguage;
    const file = listCandidates(name, importer).find(fileSystem.isFile);
    if (file !== undefined) return this.load(file);
    refuseMisspelledImport(name);
    const isPackage = !/^[.#]/.test(name);
    const reason = `. A browser has only ${TEST_PACKAGES.join(', ')}, ${describeAllowedBuiltins()}`;
    throw new Error(`Cannot find module '${name}'${isPackage ? reason : ''}`);
  }
}

function withCounters(code: string, file: string): string {
  if (!file.startsWith(SKELETON_FOLDER)) return code;
  const counters = cachedCounters(file, code);
  scripts.mapStacksBy(file, () => withMovedColumns(code, counters));
  return instrument(code, counters);
}

function listCandidates(name: string, importer: string): readonly string[] {
  if (Object.hasOwn(TEST_MODULES, name)) return [TEST_MODULES[name]!.file];
  if (name.startsWith(SOLUTION)) {
    const file = `${name.slice(SOLUTION.length)}.ts`;
    return [path.join(SKELETON_FOLDER, file), path.join(ROOT, FINISHED, file)];
  }
  if (!name.startsWith('.')) return [];
  const place = path.resolve(path.dirname(importer), name);
  return [place, `${place}.ts`, `${place}/index.ts`];
}
