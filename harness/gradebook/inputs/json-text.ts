/**
 * JSON that a person wrote, in whatever encoding an editor saved it.
 *
 * Promises: a mistake is told with its line and what would be right there, in the same words on
 * every version of Node.js.
 * Read next: system/saved-text.ts, for encodings; policy-file.ts.
 */
import {findJsonSlip} from '../../scenario/programs/json-slip';
import {ZERO_BYTES_ADVICE, decodeSavedText, isUnmarkedUtf16} from '../../system/saved-text';

/** One line that names the line of the file. */
export class JsonMistake extends Error {}

/** Code that walks a deeply nested value runs out of stack. */
export class TooDeep extends JsonMistake {}

/** These tokens decide which names an object has. */
const TOKEN = /"(?:[^"\\]|\\.)*"|[{}:]/g;
const SHOWN = 20;
const NESTING_MAX = 32;

/** @throws JsonMistake */
export function readJson(bytes: Buffer): unknown {
  const text = decodeSavedText(bytes);
  if (isUnmarkedUtf16(text)) throw new JsonMistake(`it ${ZERO_BYTES_ADVICE}`);
  refuseDeepNesting(text);
  try {
    return JSON.parse(text);
  } catch {
    throw new JsonMistake(describeSlip(text));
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
  for (const [token] of decodeSavedText(bytes).matchAll(TOKEN)) {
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

function describeSlip(text: string): string {
  const {offset, rule, isAtEnd} = findJsonSlip(text)!;
  const line = text.slice(0, offset).split('\n').length;
  const found = text.slice(offset).split('\n', 1)[0]!.trim().slice(0, SHOWN);
  if (/\s/.test(text.charAt(offset)) && !/[ \t\r\n]/.test(text.charAt(offset))) {
    return `line ${line}: replace the special space with a plain one (before ${found})`;
  }
  if (/^[“”„‘’]/.test(found)) return `line ${line}: use "straight double quotes" (at ${found})`;
  if (!isAtEnd) return `line ${line}: ${rule}${found === '' ? '' : ` (at ${found})`}`;
  if (found === '') return `line ${line}: the file ends before its JSON is complete`;
  if (!/^\s*[[{]/.test(text)) return `line ${line}: put { and } around the whole text`;
  return `line ${line}: all brackets are closed already (at ${found})`;
}
