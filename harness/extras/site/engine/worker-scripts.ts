/**
 * Compiles and evaluates the code of boxes in a Web Worker, and maps its stacks to .ts lines.
 *
 * Promises: a file compiles to the same JavaScript as in Node.js.
 * Read next: host/compiler.js; host/faults.ts, which reads the stacks.
 */
import type {sourceLines} from '../../../host/loading/source-scan';
import type {Files, Scripts} from '../../../host/surroundings';
import {ROOT, image} from './kit-image';
import {evaluateAsScript, restorePlaces} from './webkit-scripts';

/** Both have a name, a file, a line and a column. The second is of Firefox and Safari. */
const V8_FRAME = /^ {4}at (?:(.*?) \()?(\/kit\/.*):(\d+):(\d+)\)?$/;
const OTHER_FRAME = /^\s*([^@]*)@((?:\/kit\/|blob:).*):(\d+):(\d+)$/;
/** Safari has no place for built-in functions, or for the worker's additions. */
const PLACELESS_FRAME = /^[\w$# ]*@(\[native code\])?$/;
/** Each edit adds a text to the cache. */
const CACHED_TEXTS_MAX = 300;

const textsByInputs = new Map<string, string>();
const codeMakersByFile = new Map<string, () => string>();
const lineFindersByFile = new Map<string, ReturnType<typeof sourceLines>>();

// The stacks of Node.js also name the class of a getter or a private method. Only V8 has this hook.
Error.prepareStackTrace = (error, sites) => {
  const frames = sites.map(site => {
    const lacksClass = /^([gs]et |#)/.test(String(site)) && !site.isToplevel();
    return `\n    at ${lacksClass ? `${site.getTypeName()}.` : ''}${String(site)}`;
  });
  return `${error.name}: ${error.message}${frames.join('')}`;
};

export function scriptsOf(files: Files): Scripts {
  function compile(file: string): string {
    const source = files.readText(file);
    const shipped = image.codeByFile[file];
    if (shipped !== undefined && source === image.textsByFile[file]) return shipped;
    return cached([source], () => transpile(source, file));
  }
  return {
    compile, cached, mapStack,
    compileToRun: compile,
    evaluate: evalNamesFiles() ? evaluateNamed : evaluateAsScript,
    checkSyntax: code => void new Function(code),
    mapStacksBy(file, makeCode) {
      codeMakersByFile.set(file, makeCode);
      lineFindersByFile.delete(file);
    },
    isDebugged: () => false,
  };
}

function evaluateNamed(code: string, file: string): unknown {
  return (0, eval)(`${code}\n//# sourceURL=${encodeURI(file)}`);
}

function evalNamesFiles(): boolean {
  const file = `${ROOT}/probe.js`;
  return String(evaluateNamed('new Error().stack', file)).includes(file);
}

function cached(inputs: readonly string[], make: () => string): string {
  const key = JSON.stringify(inputs);
  const text = textsByInputs.get(key) ?? make();
  if (textsByInputs.size > CACHED_TEXTS_MAX) textsByInputs.clear();
  textsByInputs.set(key, text);
  return text;
}

function transpile(source: string, fileName: string): string {
  const ts = image.transpiler;
  if (ts === undefined) throw new Error('the compiler has not been loaded');
  const compilerOptions = ts.convertCompilerOptionsFromJson(image.compilerOptions, ROOT).options;
  const {outputText, diagnostics = []} =
    ts.transpileModule(source, {fileName, compilerOptions, reportDiagnostics: true});
  if (diagnostics.length === 0) return outputText;
  throw new Error(ts.formatDiagnostics(diagnostics, {
    getCanonicalFileName: name => name,
    getCurrentDirectory: () => ROOT,
    getNewLine: () => '\n',
  }));
}

function mapStack(text: string): string {
  const stack = restorePlaces(text);
  if (!stack.includes(ROOT)) return stack;
  return stack.split('\n').filter(line => !PLACELESS_FRAME.test(line)).map(mapFrame).join('\n');
}

function mapFrame(text: string): string {
  const frame = V8_FRAME.exec(text) ?? OTHER_FRAME.exec(text);
  if (frame === null) return text;
  const [, name = '', address = '', line, column] = frame;
  const file = [...codeMakersByFile.keys()].find(known => encodeURI(known) === address) ?? address;
  const sourceLine = lineFinder(file)({line: Number(line), column: Number(column) - 1});
  const place = `${file}:${sourceLine ?? line}:${column}`;
  // V8 calls a nameless function in evaluated code 'eval', and Firefox calls it 'outer/<'.
  if (/^$|\beval\b|<$/.test(name)) return `    at ${place}`;
  return `    at ${name.replace(/^async\*/, 'async ').replace(/.*[*/]/, '')} (${place})`;
}

function lineFinder(file: string): ReturnType<typeof sourceLines> {
  let finder = lineFindersByFile.get(file);
  if (finder === undefined) {
    // That file needs the surroundings, so it cannot load before them.
    const scan = require('../../../host/loading/source-scan') as
      typeof import('../../../host/loading/source-scan');
    finder = scan.sourceLines(codeMakersByFile.get(file)?.() ?? image.codeByFile[file] ?? '');
    lineFindersByFile.set(file, finder);
  }
  return finder;
}
