/**
 * JSON that a person wrote, in whatever encoding an editor saved it.
 *
 * Promises: a mistake is told with its line and what would be right there, in the same words on
 * every version of Node.js.
 * Read next: people/lists/list-text.ts, for encodings; ./policy-file.ts.
 */
import {decodeSavedText} from '../../system/saved-text';

/** One line that names the line of the file. */
export class JsonMistake extends Error {}

/** Code that walks a deeply nested value runs out of stack. */
export class TooDeep extends JsonMistake {}

/** The first value or name behind an opening bracket may be missing. */
type Expected = 'value' | 'first value' | 'name' | 'first name' | 'colon' | 'next';

const STRING = '"(?:[^"\\\\\\x00-\\x1f]|\\\\(?:["\\\\/bfnrt]|u[0-9a-fA-F]{4}))*"';
const NUMBER = '-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][+-]?\\d+)?(?![\\w.])';
const TOKEN = new RegExp(`${STRING}|${NUMBER}|true|false|null|[\\[\\]{}:,]`, 'y');
const [VALUE, NAME] = ['a value (text goes in "double quotes")', 'a name in "double quotes"'];
const RIGHT: Readonly<Record<Expected, string>> = {
  'value': VALUE, 'first value': VALUE, 'name': NAME, 'first name': NAME,
  'colon': 'a colon', 'next': 'a comma or a closing bracket',
};
const SHOWN = 20;
const NESTING_MAX = 32;

/** @throws JsonMistake */
export function readJson(bytes: Buffer): unknown {
  const text = decodeSavedText(bytes);
  refuseDeepNesting(text);
  try {
    return JSON.parse(text);
  } catch {
    const {at, expected} = firstMistake(text);
    const found = text.slice(at).split('\n', 1)[0]!.trim().slice(0, SHOWN);
    const isLastComma = /^[\]}]/.test(found) && (expected === 'value' || expected === 'name') &&
      text.slice(0, at).trimEnd().endsWith(',');
    const before = text.slice(0, at);
    const line = (isLastComma ? before.trimEnd() : before).split('\n').length;
    if (isLastComma) {
      throw new JsonMistake(`line ${line}: remove the comma before the closing ${found[0]}`);
    }
    throw new JsonMistake(`line ${line}: ${RIGHT[expected]} is expected ` +
      (found === '' ? 'where the file ends' : `before ${found}`));
  }
}

/**
 * Finds the names that one object has twice, such as 'students.kim'. JSON keeps only the last one.
 *
 * @throws JsonMistake
 */
export function findRepeatedNames(bytes: Buffer): readonly string[] {
  readJson(bytes);
  const open: {readonly names: Set<string>; current?: string}[] = [];
  const repeated = new Set<string>();
  let previous = '';
  for (const [token] of decodeSavedText(bytes).matchAll(new RegExp(TOKEN, 'g'))) {
    if (token === '{') open.push({names: new Set()});
    if (token === '}') open.pop();
    if (token === ':') {
      const object = open.at(-1)!;
      object.current = JSON.parse(previous) as string;
      const path = open.map(({current}) => current).join('.');
      if (object.names.has(object.current)) repeated.add(path);
      object.names.add(object.current);
    }
    previous = token;
  }
  return [...repeated];
}

/** @throws TooDeep */
function refuseDeepNesting(text: string): void {
  let depth = 0;
  let line = 1;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '\n') {
      line++;
      isInString = false;
    } else if (character === '"') isInString = !isInString;
    else if (isInString) at += character === '\\' ? 1 : 0;
    else if (character === ']' || character === '}') depth--;
    else if ((character === '[' || character === '{') && ++depth > NESTING_MAX) {
      throw new TooDeep(`line ${line}: brackets may be nested at most ${NESTING_MAX} deep`);
    }
  }
}

/** The first place at which no JSON can go on. */
function firstMistake(text: string): {readonly at: number; readonly expected: Expected} {
  const closing: string[] = [];
  let expected: Expected = 'value';
  let at = 0;
  for (;;) {
    at += /^\s*/.exec(text.slice(at))![0].length;
    TOKEN.lastIndex = at;
    const token = TOKEN.exec(text)?.[0];
    const next: Expected | undefined =
      token === undefined ? undefined : after(token, expected, closing);
    if (next === undefined) return {at, expected};
    expected = next;
    at += token!.length;
  }
}

/** @returns what may follow; undefined if the token cannot stand there. */
function after(token: string, expected: Expected, closing: string[]): Expected | undefined {
  if (token === closing.at(-1) && (expected === 'next' || expected.startsWith('first'))) {
    closing.pop();
    return 'next';
  }
  if (expected === 'colon') return token === ':' ? 'value' : undefined;
  if (expected.endsWith('name')) return token.startsWith('"') ? 'colon' : undefined;
  if (expected === 'next') {
    if (token !== ',' || closing.length === 0) return undefined;
    return closing.at(-1) === '}' ? 'name' : 'value';
  }
  if (token === '{' || token === '[') {
    closing.push(token === '{' ? '}' : ']');
    return token === '{' ? 'first name' : 'first value';
  }
  return /^[\]}:,]$/.test(token) ? undefined : 'next';
}
