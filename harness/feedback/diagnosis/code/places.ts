/**
 * Finds the functions that a `CodeName` means in a student's files.
 *
 * Promises: it reads only the text, because the grader's own process compiles no submission.
 * Read next: world/lab-failure.ts, which defines the names.
 */
import type {ModuleSource} from '../../../host/box';
import {definitionLine, sourcesOfModule} from '../../../host/loading/definition-line';
import {fileSystem} from '../../../host/surroundings';
import type {CodeName} from '../../../world/lab-failure';

/** The first line of a function or a method, with its indentation and its name. */
const HEAD = /^(\s*)(?:(?:export|async|function|get|private|protected|public) ){0,3}(#?\w+)[(<]/;
const COMMENT = /^(?:\/\/|\/?\*)/;

interface FunctionText {
  readonly name: string;
  readonly line: number;
  /** A function ends at the brace that is indented like its first line. */
  readonly lastLine: string;
  code: string;
}

/** Returns ['advanceCommitIndex (skeleton/commit.ts:28)'] for 'commit.advanceCommitIndex'. */
export function findPlaces(
  codeName: CodeName, modules: Readonly<Record<string, ModuleSource>>,
): readonly string[] {
  const [module, name = ''] =
    typeof codeName === 'string' ? codeName.split('.') : [codeName.module];
  const source = modules[`#solution/${module}`];
  if (source === undefined || source.shownAs.startsWith('harness/')) return [];
  const places = sourcesOfModule(`#solution/${module}`, modules).flatMap(({file, shownAs}) => {
    const found = typeof codeName === 'string'
      ? [{name, line: definitionLine(file, name)}] : findUsers(file, codeName.uses);
    return found.filter(({line}) => line !== null)
      .map(user => `${user.name} (${shownAs}:${user.line})`);
  });
  return typeof codeName === 'string' ? places.slice(0, 1) : places;
}

/**
 * Lists the functions whose code has this word. A constructor does not count, because it only
 * stores settings. Nor does a call such as `this.word()`, where the word only names a method.
 */
function findUsers(file: string, code: string): readonly FunctionText[] {
  const escaped = code.replace(/\W/g, '\\$&');
  const use = new RegExp(`(?<![\\w"])${escaped}(?![\\w"])`);
  return splitIntoFunctions(file).filter(text =>
    text.name !== 'constructor' && use.test(text.code.replaceAll(`this.${code}(`, '')));
}

function splitIntoFunctions(file: string): readonly FunctionText[] {
  const functions: FunctionText[] = [];
  let open: FunctionText | undefined;
  for (const [position, text] of fileSystem.readText(file).split('\n').entries()) {
    const code = text.trim().replaceAll('\'', '"');
    if (COMMENT.test(code)) continue;
    if (open !== undefined) {
      open.code += `\n${code}`;
      if (text.trimEnd() === open.lastLine) open = undefined;
      continue;
    }
    const [, indent, name] = HEAD.exec(text) ?? [];
    if (name === undefined) continue;
    open = {name, line: position + 1, lastLine: `${indent}}`, code: code.replace(/^[^{]*/, '')};
    functions.push(open);
    if (/[};]$/.test(code)) open = undefined;
  }
  return functions;
}
