/**
 * The keys of a store after each operation, as long as they are known, and a way through them all.
 *
 * Keys are kept in buckets by their hash. A snapshot has a text for each bucket, which is read only
 * when an operation or a walk comes there. So a million keys cost a start next to nothing.
 * Promises: who walks from cursor to cursor gets every key that was there all the time, once, also
 * if others come and go and another server answers meanwhile: keys are ordered by their hash, and a
 * cursor is a hash.
 * Read next: counting-service.ts.
 */
import type {KvCommand} from '../../../raft/kv-messages';
import type {Command} from '../../../raft/messages';

/** Some keys, and the cursor of the next ones; 0 after the last. */
export interface ListedKeys {
  readonly next: number;
  readonly keys: readonly string[];
}

/** Many keys, as a snapshot holds them. */
export type KeyTexts = {
  readonly count: number;
  readonly characters: number;
  /** The keys of each bucket as JSON, or '' for none. */
  readonly texts: readonly string[];
};

/** Characters that JSON puts around a word in a list. */
const AROUND_A_WORD = 3;
const HASH_BITS = 30;
const BUCKET_BITS = 12;
/** A snapshot of fewer keys is a plain list. */
const MANY_KEYS = 10_000;
/** Cursors are below this. */
export const CURSORS = 2 ** HASH_BITS + 1;

export class KeySet {
  /** Keys by the first bits of their hashes. One that is still a text has not been needed yet. */
  private buckets: (Set<string> | string)[] = [];
  private isKnown = true;
  private size = 0;
  /** The length of a list of all keys as JSON, roughly. */
  characters = 0;

  get count(): number | null {
    return this.isKnown ? this.size : null;
  }

  /** For a snapshot; undefined if the keys are not known. */
  all(): readonly string[] | KeyTexts | undefined {
    if (!this.isKnown) return undefined;
    const {size: count, characters} = this;
    if (count >= MANY_KEYS) return {count, characters, texts: Array.from(this.buckets, textOf)};
    return this.buckets.flatMap((_, place) => [...this.bucketAt(place)]);
  }

  /** At least so many from this cursor on, if there are any; null if the keys are not known. */
  listFrom(cursor: number, count: number): ListedKeys | null {
    if (!this.isKnown) return null;
    const found: string[] = [];
    let last = 0;
    for (let place = bucketOf(Math.max(0, cursor - 1)); place < this.buckets.length; place++) {
      if (this.buckets[place] === '') continue;
      for (const {cursor: own, key} of inOrder(this.bucketAt(place))) {
        if (own < cursor) continue;
        // Keys of one hash stay together: a cursor could not part them.
        if (found.length >= count && own !== last) return {next: own, keys: found};
        found.push(key);
        last = own;
      }
    }
    return {next: 0, keys: found};
  }

  restore(keys: readonly string[] | KeyTexts | undefined): void {
    this.isKnown = keys !== undefined;
    [this.buckets, this.size, this.characters] = [[], 0, 0];
    if (keys === undefined) return;
    if ('texts' in keys) {
      [this.buckets, this.size, this.characters] = [[...keys.texts], keys.count, keys.characters];
    } else {
      for (const key of keys) this.add(key);
    }
  }

  /** `null` does nothing. A store may have put anything else into the log. */
  apply(command: Command): void {
    if (command === null || !this.isKnown) return;
    const {session, operation} = command as Partial<KvCommand>;
    // With a session it may be a copy, which the store does not carry out (§8).
    if (session !== null || operation === undefined) return this.restore(undefined);
    switch (operation.op) {
      case 'get':
        return;
      case 'set':
      case 'append':
        return this.add(operation.key);
      case 'delete':
        return this.remove(operation.key);
      case 'compareAndSet':
        // The key is there, or it is set. Any other value is expected of a key that is there.
        if (operation.expected === null) this.add(operation.key);
        return;
      default:
        this.restore(undefined);
    }
  }

  private remove(key: string): void {
    if (!this.bucketAt(bucketOf(hashOf(key))).delete(key)) return;
    this.size--;
    this.characters -= key.length + AROUND_A_WORD;
  }

  private add(key: string): void {
    const bucket = this.bucketAt(bucketOf(hashOf(key)));
    if (bucket.has(key)) return;
    bucket.add(key);
    this.size++;
    this.characters += key.length + AROUND_A_WORD;
  }

  private bucketAt(place: number): Set<string> {
    const found = this.buckets[place] ?? '';
    if (typeof found !== 'string') return found;
    while (this.buckets.length <= place) this.buckets.push('');
    const keys = found === '' ? [] : JSON.parse(found) as readonly string[];
    return this.buckets[place] = new Set(keys);
  }
}

function textOf(bucket: ReadonlySet<string> | string): string {
  if (typeof bucket === 'string') return bucket;
  return bucket.size === 0 ? '' : JSON.stringify([...bucket]);
}

function bucketOf(hash: number): number {
  return hash >>> (HASH_BITS - BUCKET_BITS);
}

function inOrder(keys: ReadonlySet<string>): readonly {cursor: number; key: string}[] {
  return Array.from(keys, key => ({cursor: 1 + hashOf(key), key}))
    .sort((a, b) => a.cursor - b.cursor);
}

/** FNV-1a, without its last two bits. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let n = 0; n < key.length; n++) hash = Math.imul(hash ^ key.charCodeAt(n), 0x01000193);
  return hash >>> 2;
}
