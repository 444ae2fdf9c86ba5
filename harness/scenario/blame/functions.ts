/**
 * The functions of a student's files: their statements, and which others they call.
 *
 * Promises: calls are found by name within one file, in text without comments. That may find a call
 * too many, which only makes one more function a suspect.
 * Read next: clues.ts.
 */
import type {WatchedStatement} from '../../host/reach';

export interface SourceFunction {
  /** 'becomeLeader'; a method is named without its class. */
  readonly name: string;
  /** As a person knows it: 'skeleton/election.ts'. */
  readonly file: string;
  readonly line: number;
  /** Numbers of its statements. */
  readonly statements: readonly number[];
  /** The words of its code. */
  readonly words: ReadonlySet<string>;
  /** Whether it declares a variable or a parameter and never uses it. */
  readonly hasUnusedName: boolean;
  /** Functions of the same file that it names. */
  readonly callees: readonly SourceFunction[];
}

interface Growing extends SourceFunction {
  readonly statements: number[];
  readonly words: Set<string>;
  readonly callees: SourceFunction[];
  hasUnusedName: boolean;
}

const COMMENT = /\/\*[^]*?\*\/|\/\/.*/g;

/** @param textOf the source of a file; undefined for files that are not the student's. */
export function functionsOf(
  statements: readonly (WatchedStatement | undefined)[],
  textOf: (file: string) => string | undefined,
): readonly SourceFunction[] {
  const byPlace = new Map<string, Growing>();
  statements.forEach((statement, n) => {
    if (statement?.line === undefined) return;
    const {inside: name, file, line} = statement;
    const key = `${file}:${line} ${name}`;
    const found: Growing = byPlace.get(key) ??
      {name, file, line, statements: [], words: new Set(), callees: [], hasUnusedName: false};
    byPlace.set(key, found);
    found.statements.push(n);
  });
  const all = [...byPlace.values()];
  return [...new Set(all.map(({file}) => file))].flatMap(file => {
    const text = textOf(file);
    const ofFile = all.filter(one => one.file === file).sort((a, b) => a.line - b.line);
    return text === undefined ? [] : linked(ofFile, text);
  });
}

function linked(ofFile: readonly Growing[], text: string): readonly SourceFunction[] {
  const lines = text.replace(COMMENT, comment => comment.replace(/.+/g, '')).split('\n');
  ofFile.forEach((one, n) => {
    const code = codeOf(lines.slice(one.line - 1, (ofFile[n + 1]?.line ?? Infinity) - 1));
    one.hasUnusedName = hasUnusedName(code);
    for (const [word] of code.matchAll(/[\w$]+/g)) one.words.add(word);
    one.callees.push(...ofFile.filter(other => other !== one && isCalledIn(code, other.name)));
  });
  return ofFile;
}

/** A function ends with the first line that closes something at its own depth. */
function codeOf(lines: readonly string[]): string {
  const closing = `${/^\s*/.exec(lines[0] ?? '')?.[0] ?? ''}}`;
  const last = lines.findIndex(line => line.trimEnd().replace(/;$/, '') === closing);
  return (last === -1 ? lines : lines.slice(0, last + 1)).join('\n');
}

/** A name that begins with `_` is unused on purpose. */
function hasUnusedName(code: string): boolean {
  const head = code.slice(0, code.search(/\{\s*\n/) + 1);
  const declared = [
    ...[...head.matchAll(/[(,]\s*(\w+)\??:/g)].map(([, name = '']) => name),
    ...[...code.matchAll(/\b(?:const|let) (\w+|\{[^{}]*\})/g)]
      .flatMap(([, names = '']) => names.match(/\w+(?!\w*\s*:)/g) ?? []),
  ];
  return declared.some(name => /^[a-z]/i.test(name) &&
    code.split(new RegExp(`(?<![\\w$]|[^.]\\.)${name}\\b`)).length <= 2);
}

/** A name counts alone, behind `this.`, or in a call such as `this.network.accept(…)`. */
function isCalledIn(code: string, name: string): boolean {
  const word = name.replaceAll('$', '\\$');
  return new RegExp(`(?:this\\.#?|[^.\\w$])${word}\\b(?!\\s*:)|\\.${word}\\(`).test(code);
}
