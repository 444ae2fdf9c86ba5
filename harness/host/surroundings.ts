/**
 * The seam: everything that the simulator and the labs' tests need besides the language.
 *
 * Code that the site runs imports these names, and nothing of Node.js. The site's bundle has
 * extras/site/engine/worker-surroundings.ts in place of node-surroundings.ts.
 * Read next: node-surroundings.ts; feedback/report/output.ts, the same for a run's output.
 */
import type nodePath from 'node:path';
import {surroundings} from './node-surroundings';
import type {Guard} from './limits/watchdog';

export interface Files {
  isFile(place: string): boolean;
  exists(place: string): boolean;
  readText(file: string): string;
  readBytes(file: string): Buffer;
  /** Refuses a huge file with WrongUse. Absent in a browser. */
  readNamed?(file: string, shownAs: string): Buffer;
  /** All lists leave out editors' lock files and links to nowhere. */
  list(folder: string): readonly string[];
  listEntries(folder: string): readonly {readonly name: string; isFile(): boolean}[];
  /** Lists the paths of all files below a folder. */
  listDeep(folder: string): readonly string[];
  realPath(place: string): string;
  /** Returns undefined for a file that is not there. Absent in a browser. */
  modifiedMs?(file: string): number | undefined;
}

/** The kit's own modules, such as spec files. Each is evaluated once. */
export interface KitModules {
  load(fileOrPackage: string): unknown;
  forget(file: string): void;
  /** Lists the files that are being evaluated now. */
  loading(): readonly string[];
  /** @throws Error if the import leads nowhere. */
  resolve(name: string, importer: string): string;
  /** Imports that are not resolved yet ask `find` first. */
  redirect(find: (name: string, importer: string) => string | undefined): void;
  /** Absent in a browser. */
  readonly ofNode?: (name: string) => unknown;
  /** Absent in a browser. See test-imports.js. */
  readonly findMissingName?: (
    testFile: string, nameTestCode: (file: string) => string | undefined,
  ) => string | undefined;
}

/** The code of boxes. */
export interface Scripts {
  /** Returns the JavaScript of a .ts file, with its source map. Throws on a syntax error. */
  compile(file: string): string;
  /** The same, with the probes of a coverage tool if one is running. */
  compileToRun(file: string): string;
  /** @param columnOffset corrects the columns of the first line. */
  evaluate(code: string, file: string, columnOffset?: number): unknown;
  /** Runs nothing. @throws SyntaxError */
  checkSyntax(code: string): void;
  /** Calls `make` unless the text for these inputs is known. */
  cached(inputs: readonly string[], make: () => string): string;
  /** Stacks through this file use the source map of that code. */
  mapStacksBy(file: string, makeCode: () => string): void;
  /** Gives the frames in a text the form that V8 uses, and the lines of .ts files. */
  mapStack(text: string): string;
  isDebugged(): boolean;
}

export type RejectionListener = (reason: unknown, promise: Promise<unknown>) => void;

export interface EventLoop {
  /** Runs all microtasks at once, if it is called from a macrotask. Absent in a browser. */
  readonly drain?: (() => void) | undefined;
  /** Runs `work` after all microtasks, and after their unhandled rejections are reported. */
  readonly later: (work: () => void) => void;
  /** Returns a function that removes the listener. */
  watchRejections(listener: RejectionListener): () => void;
  /** Reports a rejection that is handled late. Returns the listener's remover. */
  watchHandled(listener: (promise: Promise<unknown>) => void): () => void;
  /** Calls the listener once nothing is left to run. Returns its remover. Absent in a browser. */
  watchIdle?(listener: () => void): () => void;
  /** Absent in a browser, where the page ends a worker that is silent. */
  startWatchdog?(): Guard | undefined;
}

/** Notes only save time, so they may get lost. */
export interface Notes {
  folderFor(topic: string): string;
  read(file: string): string | undefined;
  write(file: string, text: string): void;
}

export type BuiltInKind =
  'AnyArrayBuffer' | 'ArrayBufferView' | 'BoxedPrimitive' | 'Date' | 'GeneratorObject' | 'Map' |
  'NativeError' | 'Promise' | 'Proxy' | 'RegExp' | 'Set' | 'WeakMap' | 'WeakSet';

export interface Surroundings {
  /** The kit's folder. */
  readonly root: string;
  readonly path:
    Pick<typeof nodePath, 'basename' | 'dirname' | 'join' | 'relative' | 'resolve' | 'sep'>;
  readonly fileSystem: Files;
  readonly kitModules: KitModules;
  readonly scripts: Scripts;
  readonly eventLoop: EventLoop;
  readonly notes: Notes;
  variables(): Record<string, string | undefined>;
  /** The handout promises this class to every box. */
  readonly Buffer: BufferConstructor;
  /** Counts the bytes of a text in UTF-8. */
  byteLength(text: string): number;
  hexDigest(algorithm: 'sha1' | 'sha256', pieces: readonly (string | Uint8Array)[]): string;
  isDeepStrictEqual(first: unknown, second: unknown): boolean;
  /** A browser cannot recognize a proxy. */
  isBuiltIn(kind: BuiltInKind, value: unknown): boolean;
  /** Writes the arguments of `console.log` as text. */
  formatValues(options: {depth: number; breakLength: number}, ...values: unknown[]): string;
}

export const {
  Buffer, byteLength, eventLoop, fileSystem, formatValues, hexDigest, isBuiltIn,
  isDeepStrictEqual, kitModules, notes, path, root, scripts, variables,
} = surroundings;

export function isMap(value: unknown): value is Map<unknown, unknown> {
  return isBuiltIn('Map', value);
}

export function isSet(value: unknown): value is Set<unknown> {
  return isBuiltIn('Set', value);
}
