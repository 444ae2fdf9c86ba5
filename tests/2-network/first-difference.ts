/**
 * Finds the first difference between two lists, where their short texts would not show it.
 *
 * Promises: the two sides of a difference never read the same.
 * Read next: network-words.ts and frame-words.ts, which write the short texts.
 */
import {PROTO_KEY} from '../../harness/guests/awkward-values';
import {isRecord} from '../../harness/host/json';
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import {counted} from '../../harness/world/text-layout';
import {shown} from './recorded-script';

/** The short text of a list has this many of its items. */
export const ITEMS_SHOWN = 6;
/** The text of a long string starts this many characters before its first difference. */
const CHARACTERS_BEFORE = 10;

export interface Sides {
  readonly found: string;
  readonly awaited: string;
}

interface Notation<Item> {
  /** 'message' or 'frame' */
  readonly noun: string;
  readonly words: (item: Item) => string;
}

/** Returns undefined if the short texts of the lists show their first difference already. */
export function findHiddenDifference<Item>(
  found: readonly Item[], awaited: readonly Item[], {noun, words}: Notation<Item>,
): Sides | undefined {
  const position = firstUnequalPosition(found, awaited);
  const [foundItem, awaitedItem] = [found[position], awaited[position]];
  const describe = (item: Item | undefined): string =>
    item === undefined ? 'does not exist' : `is ${words(item)}`;
  let sides: Sides = {found: describe(foundItem), awaited: describe(awaitedItem)};
  if (lookAlike(sides.found, sides.awaited)) sides = contrastValues(foundItem, awaitedItem);
  else if (position < ITEMS_SHOWN) return undefined;
  const inList = (list: readonly Item[], text: string): string =>
    `${counted(list.length, noun)}, and number ${position + 1} ${text}`;
  return {found: inList(found, sides.found), awaited: inList(awaited, sides.awaited)};
}

/** Describes the first place at which two values differ: 'has message.votes[0] = "no"'. */
export function contrastValues(found: unknown, awaited: unknown, path = ''): Sides {
  if (Array.isArray(found) && Array.isArray(awaited)) {
    const position = firstUnequalPosition(found, awaited);
    return contrastValues(found[position], awaited[position], `${path}[${position}]`);
  }
  if (isRecord(found) && isRecord(awaited)) {
    // A lost key named __proto__ comes last, because any other difference is worse.
    const allKeys = [...Object.keys(awaited), ...Object.keys(found)];
    const keys = [...allKeys.filter(name => name !== PROTO_KEY), PROTO_KEY];
    const key = keys.find(name => !isDeepStrictEqual(fieldOf(found, name), fieldOf(awaited, name)));
    if (key !== undefined) {
      return contrastValues(fieldOf(found, key), fieldOf(awaited, key), pathTo(key, path));
    }
  }
  let start = 0;
  if (typeof found === 'string' && typeof awaited === 'string') {
    start = Math.max(0, firstUnequalPosition(found, awaited) - CHARACTERS_BEFORE);
  }
  return {found: describePart(found, path, start), awaited: describePart(awaited, path, start)};
}

/** Returns the length of the shorter sequence if the longer one begins with it. */
export function firstUnequalPosition(one: ArrayLike<unknown>, other: ArrayLike<unknown>): number {
  const length = Math.min(one.length, other.length);
  let position = 0;
  while (position < length && isDeepStrictEqual(one[position], other[position])) position++;
  return position;
}

/** A reader cannot see an invisible character, or tell two spellings of é apart. */
export function lookAlike(one: string, other: string): boolean {
  const visible = (text: string): string => text.normalize('NFKC').replace(/[\p{C}\p{Z}]/gu, '');
  return visible(one) === visible(other);
}

function describePart(part: unknown, path: string, start: number): string {
  if (part === undefined) return `has no ${path}`;
  if (typeof part !== 'string' || start === 0) return `has ${path} = ${escaped(shown(part))}`;
  return `has ${path}.slice(${start}) = ${escaped(shown(part.slice(start)))}`;
}

function fieldOf(record: Readonly<Record<string, unknown>>, key: string): unknown {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}

function pathTo(key: string, path: string): string {
  if (!/^[A-Za-z_]\w*$/.test(key)) return `${path}[${escaped(shown(key))}]`;
  return path === '' ? key : `${path}.${key}`;
}

/** Writes each character beyond ASCII as its code, except for the ellipsis of a shortened text. */
function escaped(text: string): string {
  return text.replace(/[^ -~…]/g, character =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
