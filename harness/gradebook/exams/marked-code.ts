/**
 * Compiles submissions for questions about them, with a switch at each line.
 *
 * Promises: nothing of it runs here; it is read, and written down as JavaScript. All files go
 * through the compiler together, which takes a tenth of the time of starting one in a sandbox.
 * Read next: marking-thread.ts, where this runs; tutor/quiz/own-lines.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {COUNTERS_ENDING, countersIfCheap} from '../../host/instrumenter/cached-counters';
import {root} from '../../host/register.js';
import {switchedFiles} from '../../tutor/quiz/own-code';
import type {SwitchedFiles} from '../../tutor/quiz/own-code';
import {allLabs, needsOf} from '../../scenario/labs';
import {followImports} from '../../scenario/own-imports';
import {pathsImportedBy} from '../../runner/submission/intake/imported-names';
import {compileNatively} from '../../system/native-compiler.js';
import type {MarkingOrder} from './marking-thread';

export interface MarkedCode extends Pick<SwitchedFiles, 'lines' | 'functions'> {
  /** Files as the student wrote them, and what the compiler made of each, by name. */
  readonly files: ReadonlyMap<string, string>;
}

/** One file at a time, each by its text alone. */
const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.CommonJS, esModuleInterop: true,
  isolatedModules: true, noLib: true, noResolve: true, noCheck: true, types: [],
  // Words in a comment would make a box look for what is forbidden.
  removeComments: true, inlineSourceMap: true,
};

const PROGRAM = path.join(root, 'harness/guests/server.ts');

/** The compiler takes hardly longer for several submissions than for one. */
export function markCodes(orders: readonly MarkingOrder[]): readonly MarkedCode[] {
  const switched = orders.map(withSwitchesIn);
  const known = compiledNatively(switched);
  return switched.map(({own, files, lines, functions}, n) => {
    const compiled = known.get(n) ?? new Map<string, string>();
    const left = [...files].filter(([name]) => !compiled.has(nameOfCode(name)));
    const others = left.length === 0 ? [] : compileTexts(new Map(left));
    return {lines, functions, files: withCounters(new Map([...own, ...compiled, ...others]))};
  });
}

/** Counters made here spare each process in the sandbox a parser. */
function withCounters(files: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const all = new Map(files);
  for (const [name, code] of files) {
    const counters = name.endsWith('.js') ? countersIfCheap(code) : undefined;
    if (counters !== undefined) all.set(name.replace(/\.js$/, `.ts${COUNTERS_ENDING}`), counters);
  }
  return all;
}

interface SwitchedCode extends Pick<SwitchedFiles, 'lines' | 'functions' | 'isTooDeep'> {
  /** Files as the student wrote them. */
  readonly own: ReadonlyMap<string, string>;
  /** Files that servers and objects load, with their switches. */
  readonly files: ReadonlyMap<string, string>;
}

function withSwitchesIn({texts, lab, objects}: MarkingOrder): SwitchedCode {
  const numbers = [...needsOf(lab).labs, lab];
  const others = new Set(allLabs().filter(({number}) => !numbers.includes(number))
    .flatMap(({files}) => files.map(({file}) => file)));
  const ofLab = [...texts.keys()]
    .filter(name => /^[^/]+(?<!\.d)\.ts$/.test(name) && !others.has(name));
  const needed = followImports(ofLab, {paths: [...texts.keys()], read: name => texts.get(name)!});
  const own = new Map([...texts].filter(([name]) => needed.has(name)));
  const loaded = filesLoaded(texts, objects);
  const {lines, functions, isTooDeep, texts: switched} =
    switchedFiles(lab, 'skeleton', name => loaded.has(name) ? texts.get(name) : undefined);
  const files = new Map([...own].filter(([name]) => loaded.has(name))
    .map(([name, text]) => [name, switched[name] ?? text]));
  return {own, files, lines, functions, isTooDeep};
}

/** Longer texts, and deeper ones, are for the compiler whose memory has a limit. */
const NATIVE_CHARACTERS_MOST = 2_000_000;

/** 'x.js' of each 'x.ts' of some of these. */
function compiledNatively(
  all: readonly SwitchedCode[],
): ReadonlyMap<number, ReadonlyMap<string, string>> {
  const sources = new Map<string, string>();
  let characters = 0;
  for (const [n, {files, isTooDeep}] of all.entries()) {
    const length = [...files.values()].reduce((sum, text) => sum + text.length, 0);
    if (isTooDeep || characters + length > NATIVE_CHARACTERS_MOST) continue;
    characters += length;
    for (const [name, text] of files) sources.set(`${n}/${name}`, text);
  }
  const compiled = new Map<number, Map<string, string>>();
  for (const [place, code] of compileNatively(sources, {isBrief: true})) {
    const [n = '', ...parts] = place.split('/');
    const known = compiled.get(Number(n)) ?? new Map<string, string>();
    compiled.set(Number(n), known.set(nameOfCode(parts.join('/')), code));
  }
  return compiled;
}

function nameOfCode(name: string): string {
  return name.replace(/\.ts$/, '.js');
}

/** Files that a server's program or an object needs, with their own imports. No other ever runs. */
function filesLoaded(
  texts: ReadonlyMap<string, string>, objects: readonly string[],
): ReadonlySet<string> {
  const ofProgram = pathsImportedBy(path.basename(PROGRAM), fs.readFileSync(PROGRAM));
  const roots = [...ofProgram, ...objects.map(name => `${name}.ts`)];
  return followImports(roots, {paths: [...texts.keys()], read: name => texts.get(name)!});
}

/** 'x.js' of each 'x.ts', or 'x.ts.error'. */
function compileTexts(texts: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const made = new Map<string, string>();
  const host: ts.CompilerHost = {
    getSourceFile: (name, language) => {
      const text = texts.get(name);
      return text === undefined ? undefined : ts.createSourceFile(name, text, language);
    },
    writeFile: (name, text) => { made.set(name, text); },
    fileExists: name => texts.has(name), readFile: name => texts.get(name),
    getDefaultLibFileName: () => '', getCurrentDirectory: () => '', getNewLine: () => '\n',
    useCaseSensitiveFileNames: () => true, getCanonicalFileName: name => name,
  };
  const program = ts.createProgram([...texts.keys()], OPTIONS, host);
  program.emit();
  for (const name of texts.keys()) {
    const wrong = program.getSyntacticDiagnostics(program.getSourceFile(name));
    if (wrong.length === 0) continue;
    made.delete(nameOfCode(name));
    made.set(`${name}.error`, ts.formatDiagnostics(wrong, host));
  }
  return made;
}
