/**
 * Where a function stands in a file of source text, for failures that have no stack.
 *
 * Read next: faults.ts.
 */
import fs from 'node:fs';

/** The 1-based line of a function's or method's definition, or null if it is not found. */
export function definitionLine(file: string, name: string): number | null {
  const lines = fs.readFileSync(file, 'utf8').split('\n');
  const definition = `(function\\*?|const|let|class)\\s+${name}\\b`;
  const places = [
    new RegExp(`^(export\\s+)?(default\\s+)?(async\\s+)?${definition}`),
    new RegExp(`^\\s*((async|get|public)\\s+)*${name}\\s*\\([^;]*$`),
    // Within a function, where a variable may also have the name of a method.
    new RegExp(`\\b${definition}`),
  ];
  for (const place of places) {
    const at = lines.findIndex(text => place.test(text));
    if (at !== -1) return at + 1;
  }
  return null;
}

/** The first line of a function or a method, with its indentation and its name. */
const HEAD = /^(\s*)(?:(?:export|async|function|get|private|protected|public) ){0,3}(#?\w+)[(<]/;

export interface FunctionPlace {
  readonly name: string;
  readonly line: number;
}

/**
 * Finds the first function that reads `.field` or has `new field`, except a constructor. A function
 * ends at the brace that is indented like its first line. Failing that, an object literal with
 * that field counts.
 */
export function findFieldReader(file: string, field: string): FunctionPlace | undefined {
  if (field === 'setTimeout') return findFirstUser(file, /\bsetTimeout\(/);
  // A call of the class's own method of that name is not a use of the field.
  const access = `(?<!this)\\.${field}\\b|\\.${field}\\b(?!\\()`;
  const destructuring = `\\{[^{}]*\\b${field}\\b[^{}]*\\} = `;
  return findFirstUser(file, new RegExp(`${access}|${destructuring}|\\bnew ${field}\\b`)) ??
    findFirstUser(file, new RegExp(`\\{.*\\b${field}:`));
}

/** Whether a file has `.method` anywhere outside its comments. */
export function mentionsMethod(file: string, method: string): boolean {
  const code = fs.readFileSync(file, 'utf8').replace(/\/\*[^]*?\*\/|\/\/.*/g, '');
  return new RegExp(`\\.${method}\\b`).test(code);
}

/** Finds the first function with this string in a comparison or a `case`. */
export function findStringTester(file: string, text: string): FunctionPlace | undefined {
  return findFirstUser(file, new RegExp(`(?:[=!]=|\\bcase) *['"]${text}['"]`));
}

/** Finds the first method that a timer calls, if this word is in its delay and it only calls. */
export function findTimerCallback(file: string, delayWord: string): FunctionPlace | undefined {
  const callback = '(?:\\(\\) =>[\\s{]*)?this\\.(\\w+)(?:\\(\\)|\\.bind\\(this\\))' +
    '(?:;\\s*this\\.\\w+\\(\\))*[;\\s}]*';
  const timer = new RegExp(`set(?:Interval|Timeout)\\(\\s*${callback},[^;]*\\b${delayWord}\\b`);
  const [, name] = timer.exec(fs.readFileSync(file, 'utf8')) ?? [];
  return name === undefined ? undefined
    : findFirstUser(file, new RegExp(`^(?:\\w+ )*${name}\\(`));
}

/** Finds the first function that has this word on either side of a `<` or a `>`. */
export function findComparer(file: string, word: string): FunctionPlace | undefined {
  return findFirstUser(file, new RegExp(` [<>]=? .*\\b${word}\\b|\\b${word}\\b.* [<>]=? `));
}

/**
 * Finds the helper to which a method leaves its decisions. For 'roundAnswered.round' that is a
 * method which roundAnswered calls, and which uses `this.round`. A method with an `if` of its own
 * leaves them only to a helper that it ends with, and that counts the servers.
 */
export function findDelegate(file: string, methodAndField: string): FunctionPlace | undefined {
  const [method = '', field = ''] = methodAndField.split('.');
  const lines = codeLines(file);
  const body = lines.filter(({place}) => place.name === method).map(({code}) => code).join('\n');
  const use = new RegExp(`this\\.${field}\\b`);
  const counter = findFieldReader(file, 'servers.length')?.name;
  const decides = (name: string): boolean => (/\bif\b/.test(body)
    ? name === counter && body.endsWith(`\nthis.${name}();\n}`) : body.includes(`this.${name}(`));
  return lines.find(({place, code}) => decides(place.name) && use.test(code))?.place;
}

function findFirstUser(file: string, use: RegExp): FunctionPlace | undefined {
  return codeLines(file).find(({code}) => use.test(code))?.place;
}

interface CodeLine {
  readonly code: string;
  readonly place: FunctionPlace;
}

/** The lines of all functions except constructors, without comments. */
function codeLines(file: string): readonly CodeLine[] {
  const lines: CodeLine[] = [];
  let open: FunctionPlace & {readonly end: string} | undefined;
  for (const [position, text] of fs.readFileSync(file, 'utf8').split('\n').entries()) {
    const code = text.trim();
    if (/^(?:\/\/|\/?\*)/.test(code)) continue;
    const [, indent = '', name] = HEAD.exec(text) ?? [];
    if (name !== undefined) open ??= {name, line: position + 1, end: `${indent}}`};
    if (open === undefined) continue;
    if (open.name !== 'constructor') lines.push({code, place: {name: open.name, line: open.line}});
    const isOneLine = open.line === position + 1 && /[};]$/.test(code);
    if (isOneLine || text.trimEnd() === open.end) open = undefined;
  }
  return lines;
}
