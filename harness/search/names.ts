/**
 * Hashes that do not care which server is called what.
 *
 * A part of a cluster (a server's state, a message, a fact) has one hash of 64 bits for each way of
 * renaming the servers. A cluster's hashes are the sums of its parts', so a step changes them by
 * what it changed; and the smallest of them is the same for all clusters that differ in names only.
 * Read next: search.ts.
 */
import type {BoxId} from '../host/box';
import type {Json} from '../host/json';
import {mix} from '../world/chance';

export type Renaming = ReadonlyMap<string, string>;

export class Names {
  /** Numbers of a part's hashes: two for each renaming. */
  readonly width: number;
  private readonly renamings: readonly Renaming[];

  /**
   * @param kinds servers of one kind may change places.
   * @param areAlike whether they do; else each keeps its name.
   */
  constructor(kinds: readonly (readonly BoxId[])[], areAlike: boolean) {
    const renamings = renamingsOf(kinds);
    this.renamings = areAlike ? renamings : renamings.slice(0, 1);
    this.width = 2 * this.renamings.length;
  }

  hashesOf(part: Json): Int32Array {
    const hashes = new Int32Array(this.width);
    this.renamings.forEach((names, n) => {
      const text = writtenWith(names, part);
      hashes[2 * n] = hashOf(text, 0x2545f491);
      hashes[2 * n + 1] = hashOf(text, 0x1b873593);
    });
    return hashes;
  }
}

/** Keys in order, so that equal values have equal texts. */
export function writtenWith(names: Renaming, value: Json): string {
  if (typeof value === 'string') return quoted(names.get(value) ?? value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) {
    return `[${(value as readonly Json[]).map(one => writtenWith(names, one)).join(',')}]`;
  }
  const fields: string[] = [];
  for (const key in value) {
    const field = (value as Readonly<Record<string, Json>>)[key];
    if (field !== undefined) fields.push(`${writtenWith(names, key)}:${writtenWith(names, field)}`);
  }
  return `{${fields.sort().join(',')}}`;
}

function quoted(text: string): string {
  return /^\w*$/.test(text) ? `"${text}"` : JSON.stringify(text);
}

export const AS_THEY_ARE: Renaming = new Map();

/** All ways of giving servers of one kind each other's names. The first leaves them as they are. */
export function renamingsOf(kinds: readonly (readonly BoxId[])[]): readonly Renaming[] {
  return kinds.reduce<readonly Renaming[]>((renamings, servers) => renamings.flatMap(others =>
    ordersOf(servers).map(order =>
      new Map([...others, ...servers.map((server, n) => [server, order[n]!] as const)]))),
  [new Map()]);
}

function hashOf(text: string, seed: number): number {
  let hash = seed;
  for (let n = 0; n < text.length; n++) {
    hash = Math.imul(hash ^ text.charCodeAt(n), 0x01000193);
    hash ^= hash >>> 15;
  }
  return mix(hash, text.length, seed) | 0;
}

function ordersOf(servers: readonly BoxId[]): readonly (readonly BoxId[])[] {
  if (servers.length === 0) return [[]];
  return servers.flatMap(first =>
    ordersOf(servers.filter(server => server !== first)).map(rest => [first, ...rest]));
}
