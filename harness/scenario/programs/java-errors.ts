/**
 * Picks the errors out of javac's output, and explains those that come from the folder's layout.
 *
 * Promises: a hint names only a file or a folder that is there, or the missing given file.
 * Read next: home-build.ts.
 */
import {withoutJavaNotices} from './jvm-output';
import {GIVEN_FILES, JAVA} from './languages';

const ERRORS_SHOWN = 3;
const MESSAGE_HEAD = /^(?:.+\.java:\d+: )?(?:error|warning): |^Note: |^\d+ (?:error|warning)s?$/;
const ERROR_HEAD = /^(?:.+\.java:\d+: )?error: /;
const ERROR_IN_SOURCE = /^.+\.java:\d+: error: /m;
const MISSING_NAME =
  /^ +symbol: +(?:class|variable) (\w+)|error: package (\w+)\S* does not exist/gm;
const PACKAGE_LINE = /^[ \t]*package\s+[\w.]+\s*;/m;
const COMMENT = /\/\*[^]*?\*\/|\/\/.*/g;

export interface JavaFolder {
  /** The source files that lie directly in the folder. */
  readonly textsByName: ReadonlyMap<string, string>;
  readonly subfolders: readonly string[];
}

/** Returns the first errors, each with its line of code. Other output gives an empty list. */
export function listJavaErrors(output: string): readonly string[] {
  const messages: string[][] = [];
  for (const line of withoutJavaNotices(output).trimEnd().split(/\r?\n/)) {
    if (MESSAGE_HEAD.test(line)) messages.push([line.replace(/^\.[\\/]/, '')]);
    // The caret below a line counts a tab as one column.
    else messages.at(-1)?.push(line.replaceAll('\t', ' '));
  }
  const errors = messages.filter(([head]) => ERROR_HEAD.test(head!));
  const shown = errors.slice(0, ERRORS_SHOWN).flat();
  if (errors.length <= ERRORS_SHOWN) return shown;
  return [...shown, `These are the first ${ERRORS_SHOWN} of ${errors.length} errors.`];
}

/** An error about an option names no line of a source file. */
export function hasErrorInSource(output: string): boolean {
  return ERROR_IN_SOURCE.test(output);
}

/** Returns undefined if the layout does not explain the errors. */
export function adviseOnLayout(output: string, folder: JavaFolder): string | undefined {
  for (const [, symbol, packageName] of output.matchAll(MISSING_NAME)) {
    const advice = adviseOnMissing(symbol ?? packageName!, folder);
    if (advice !== undefined) return advice;
  }
  for (const [name, text] of folder.textsByName) {
    const advice = output.includes(name) ? adviseOnPackage(name, text) : undefined;
    if (advice !== undefined) return advice;
  }
  return undefined;
}

/** Editors add a package line by themselves. Returns undefined for a file without one. */
export function adviseOnPackage(name: string, text: string): string | undefined {
  const code = withoutComments(text);
  const found = PACKAGE_LINE.exec(code);
  if (found === null) return undefined;
  const line = code.slice(0, found.index).split('\n').length;
  return `${name}:${line} names a package. Delete that line, because the classes of this folder ` +
    'belong to none.';
}

function adviseOnMissing(name: string, {textsByName, subfolders}: JavaFolder): string | undefined {
  const file = `${name}.java`;
  if (file === GIVEN_FILES.java && !textsByName.has(file)) {
    return `${file} is missing. To get it back: npx flotilla unpack java`;
  }
  if (subfolders.includes(name)) {
    return `The folder ${name} is neither built nor handed in. Move its files beside ` +
      `${JAVA.file}, and delete their package lines.`;
  }
  // Only a class at the top of its file begins its line.
  const declaration = new RegExp(`^(?:[\\w-]+ )*(?:class|interface|enum|record) ${name}\\b`, 'm');
  for (const [other, text] of textsByName) {
    if (other === file || !declaration.test(withoutComments(text))) continue;
    return `${name} is declared in ${other}, but javac looks for it in ${file}. Move it there.`;
  }
  return undefined;
}

/** Every line keeps its number. */
function withoutComments(text: string): string {
  return text.replace(COMMENT, comment => comment.replace(/[^\n]/g, ''));
}
