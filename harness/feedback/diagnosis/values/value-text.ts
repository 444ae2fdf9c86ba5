/**
 * Writes a value of a student's program in a few characters.
 *
 * Promises: it calls no getter, proxy or `toString`, so the program does not notice. Unlike
 * `util.inspect`, it gives the same text in every version of Node.js.
 * Read next: value-recorder.ts.
 */
import {isBuiltIn, isMap, isSet} from '../../../host/surroundings';

/** No further member of a list or a record begins after this many characters. */
const ROOM = 56;
const STRING_LENGTH_MAX = 24;
/** Half a record is of little use, so those near the top have room of their own, by depth. */
const RECORD_ROOMS = [90, ROOM];
const DEPTH_MAX = 3;
/** The kit notes the author of each outgoing message here. A student would read it as blame. */
const KIT_FIELD = 'culprit';

/** Functions and objects with methods, such as a server, say nothing in one line. */
export function isData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'function';
  if (isBuiltIn('Proxy', value)) return false;
  if (isCollection(value) || isBuiltIn('Promise', value) || ArrayBuffer.isView(value)) return true;
  if (!isRecord(value)) return false;
  const fields = Object.values(Object.getOwnPropertyDescriptors(value));
  return fields.filter(one => one.get !== undefined || typeof one.value === 'function').length < 3;
}

export function isCollection(value: unknown): boolean {
  return !isBuiltIn('Proxy', value) &&
    (Array.isArray(value) || isMap(value) || isSet(value));
}

export function valueText(value: unknown, room = ROOM, depth = 0): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(
        value.length > STRING_LENGTH_MAX ? `${value.slice(0, STRING_LENGTH_MAX - 1)}…` : value);
    case 'number': return String(Math.abs(value) < 1 ? +value.toPrecision(3) : +value.toFixed(3));
    case 'function': return 'function';
    case 'object': return value === null ? 'null' : objectText(value, room, depth);
    default: return String(value);
  }
}

function objectText(value: object, room: number, depth: number): string {
  if (isBuiltIn('Proxy', value)) return '{…}';
  if (isBuiltIn('Promise', value)) return 'a promise';
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`;
  const inner = (one: unknown, left: number): string => valueText(one, left, depth + 1);
  const space = depth < DEPTH_MAX ? room : 0;
  if (Array.isArray(value)) return `[${members(value, value.length, space, inner)}]`;
  if (isSet(value)) return `Set{${members(value, value.size, space, inner)}}`;
  if (isMap(value)) {
    return `Map{${members(value, value.size, space,
      ([key, one], left) => `${inner(key, left)} → ${inner(one, left - 8)}`)}}`;
  }
  if (!isRecord(value)) return '{…}';
  const keys = Object.keys(value).filter(key => key !== KIT_FIELD);
  return `{${members(keys, undefined, RECORD_ROOMS[depth] ?? space, (key, left) => {
    const field = Object.getOwnPropertyDescriptor(value, key)!;
    return field.get !== undefined || typeof field.value === 'function' ? key
      : `${key}: ${inner(field.value, left - key.length)}`;
  })}}`;
}

/** @param count is shown if not all members fit. */
function members<Member>(
  all: Iterable<Member>, count: number | undefined, room: number,
  write: (member: Member, room: number) => string,
): string {
  const texts: string[] = [];
  let left = room;
  for (const member of all) {
    if (left <= 0) return [...texts, count === undefined ? '…' : `… ${count} in all`].join(', ');
    texts.push(write(member, left - 2));
    left -= texts.at(-1)!.length + 2;
  }
  return texts.join(', ');
}

function isRecord(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
