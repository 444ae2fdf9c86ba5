/**
 * Loads the student's files for a lab's example, and only while that example runs.
 *
 * Promises: no code of the student runs while mocha loads an example, so a file that does not load
 * cannot stop mocha. Each test gets fresh modules, so `--watch` never tests old code.
 * Read next: example-hooks.ts; solution-imports.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {builtin} from '../../host/globals/box-builtins';
import {SINON} from '../../host/globals/box-packages';
import {refuseMisspelledImport} from '../../host/loading/import-advice';
import {patchRequire} from '../../host/loader-patches.js';
import {completeTimers} from '../../host/globals/sinon-timers';
import type {Subject} from '../../scenario/subject';
import {isLabExample} from './lab-examples';
import {findSolutionFile} from './solution-imports';

type Load = (request: string) => object;

const LED_IMPORT = /^#(solution\/|raft$)/;
const TIMER_PROMISES = /^(node:)?timers\/promises$/;

/** Sinon fakes the global timers, but not all of `node:timers/promises`. */
const GLOBAL_CLOCK = {
  setTimeout: (callback: () => void, delayMs: number): unknown => setTimeout(callback, delayMs),
  setImmediate: (callback: () => void): unknown => setImmediate(callback),
};

export class ExampleImports {
  /** True if a file of the student did not load in the current test. */
  hasFailedToLoad = false;
  private subject: Subject | undefined;
  private filesLoadedBefore: ReadonlySet<string> = new Set();

  /** Make one of these per process, before mocha loads any example. */
  constructor() {
    const load = this.load.bind(this);
    const isTested = this.isTested.bind(this);
    patchRequire(requireByNode => function require(request) {
      if (request === 'sinon') {
        // Sinon's build in one file loads much faster than its hundred files.
        const name = isLabExample(this.filename) ? SINON : request;
        return completeTimers(requireByNode.call(this, name) as object);
      }
      if (TIMER_PROMISES.test(request) && isTested(this.filename)) {
        return builtin('timers/promises', GLOBAL_CLOCK);
      }
      if (!LED_IMPORT.test(request)) return requireByNode.call(this, request);
      const loadModule = (): object => load(request, requireByNode.bind(this) as Load);
      return isLabExample(this.filename) ? loadOnUse(loadModule) : loadModule();
    });
  }

  beginTest(subject: Subject): void {
    this.subject = subject;
    this.hasFailedToLoad = false;
    this.filesLoadedBefore = new Set(Object.keys(require.cache));
  }

  endTest({folder}: Subject): void {
    this.subject = undefined;
    for (const file of Object.keys(require.cache)) {
      const isStudents = file.startsWith(folder + path.sep);
      if (isStudents && !this.filesLoadedBefore.has(file)) delete require.cache[file];
    }
  }

  private isTested(file: string): boolean {
    return this.subject !== undefined && file.startsWith(this.subject.folder + path.sep);
  }

  private load(request: string, loadByNode: Load): object {
    if (this.subject === undefined) return loadByNode(request);
    refuseMissingImport(request, this.subject);
    try {
      return loadByNode(findSolutionFile(request, this.subject) ?? request);
    } catch (error) {
      this.hasFailedToLoad = true;
      throw error;
    }
  }
}

/** A test that names a missing file has a mistake of its own, which no scenario reports. */
function refuseMissingImport(request: string, {name, folder}: Subject): void {
  const [, file] = /^#solution\/(.+)$/.exec(request) ?? [];
  if (file === undefined || fs.existsSync(path.join(folder, `${file}.ts`))) return;
  refuseMisspelledImport(request);
  const error = new Error(`Cannot import '${request}', because there is no ${name}/${file}.ts`);
  error.stack = error.stack!.split('\n').filter(line => !line.includes(__filename)).join('\n');
  throw error;
}

/** Compiled code reads an imported name each time that it uses it. */
function loadOnUse(loadModule: () => object): object {
  return new Proxy({}, {get: (_target, name) => Reflect.get(loadModule(), name) as unknown});
}
