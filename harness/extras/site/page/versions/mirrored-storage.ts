/**
 * A share of a browser's storage, with a copy in memory.
 *
 * Promises: each save also writes the values that the browser has refused or dropped. A removed key
 * holds `null`, so no tab takes it for a dropped one. In a full storage, versions make room for all
 * other values, and wait in memory.
 * Read next: ../site-storage.ts; ../saved-work.ts.
 */

export const FILE = 'file/';
export const VERSION = 'version-2/';
/** A version in the first format has one file and no title. */
export const FORMER_VERSION = 'version/';
const REMOVED = 'null';

export interface BrowserStorage {
  readonly length: number;
  key(position: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, text: string): void;
  removeItem(key: string): void;
}

export class MirroredStorage {
  /** These texts were in the storage when this tab last saw them. */
  private readonly seenByKey = new Map<string, string>();
  /** These changes of this tab have not reached the storage. */
  private readonly pendingByKey = new Map<string, string>();
  private storedKeys = new Set<string>();
  private readonly otherTabListeners: ((key: string) => void)[] = [];
  private readonly saveListeners: (() => void)[] = [];

  /** @param browser undefined if the storage is blocked. */
  constructor(
    private readonly prefix: string,
    private readonly browser: BrowserStorage | undefined,
  ) {
    this.catchUp();
  }

  get unsavedKeys(): string[] {
    const dropped = this.listKeys().filter(key => !this.storedKeys.has(key));
    return [...new Set([...this.pendingByKey.keys(), ...dropped])];
  }

  listKeys(): string[] {
    const keys = new Set([...this.seenByKey.keys(), ...this.pendingByKey.keys()]);
    return [...keys].filter(key => this.readText(key) !== REMOVED).sort();
  }

  read<Value>(key: string): Value | undefined {
    return parseValue(this.readText(key));
  }

  /** Ignores this tab's pending change. */
  readStored<Value>(key: string): Value | undefined {
    return parseValue(this.seenByKey.get(key) ?? REMOVED);
  }

  /** Gives the values whose keys have this beginning, by the rest of the key. */
  readAll<Value>(beginning: string): Map<string, Value> {
    const values = new Map<string, Value>();
    for (const key of this.listKeys()) {
      if (!key.startsWith(beginning)) continue;
      const value = this.read<Value>(key);
      if (value !== undefined) values.set(key.slice(beginning.length), value);
    }
    return values;
  }

  write(key: string, value: unknown): void {
    this.pendingByKey.set(key, JSON.stringify(value ?? null));
    this.save();
  }

  free(key: string): void {
    this.write(key, undefined);
  }

  isPending(key: string): boolean {
    return this.pendingByKey.has(key);
  }

  onOtherTab(listen: (key: string) => void): void {
    this.otherTabListeners.push(listen);
  }

  onSave(listen: () => void): void {
    this.saveListeners.push(listen);
  }

  /** Takes over the changes of other tabs. */
  catchUp(): void {
    const textsByKey = tryStorage(() => this.readBrowser()) ?? new Map<string, string>();
    const changed = [...textsByKey].filter(([key, text]) => text !== this.seenByKey.get(key));
    this.storedKeys = new Set(textsByKey.keys());
    for (const [key, text] of changed) this.seenByKey.set(key, text);
    for (const [key] of changed) {
      for (const listen of this.otherTabListeners) listen(key);
    }
  }

  save(): void {
    this.catchUp();
    // A text that has shrunk may leave room for the others.
    for (const key of this.pendingByKey.keys()) this.store(key);
    for (const key of this.unsavedKeys.sort(compareImportance)) this.storeWithRoom(key);
    // Versions come back if their room was of no use.
    for (const key of this.unsavedKeys.sort(compareImportance)) this.store(key);
    for (const listen of this.saveListeners) listen();
  }

  private readText(key: string): string {
    return this.pendingByKey.get(key) ?? this.seenByKey.get(key) ?? REMOVED;
  }

  private readBrowser(): Map<string, string> {
    const {browser, prefix} = this;
    const textsByKey = new Map<string, string>();
    if (browser === undefined) return textsByKey;
    for (let position = 0; position < browser.length; position++) {
      const key = browser.key(position);
      if (!key?.startsWith(prefix)) continue;
      const text = browser.getItem(key);
      if (text !== null) textsByKey.set(key.slice(prefix.length), text);
    }
    return textsByKey;
  }

  private storeWithRoom(key: string): void {
    const lesserVersions = [...this.storedKeys]
      .filter(other => isVersionKey(other) && compareImportance(key, other) < 0)
      .sort(compareImportance);
    while (!this.store(key)) {
      const evicted = lesserVersions.pop();
      if (evicted === undefined) return;
      tryStorage(() => this.browser?.removeItem(this.prefix + evicted));
      this.storedKeys.delete(evicted);
    }
  }

  private store(key: string): boolean {
    if (this.browser === undefined) return false;
    const text = this.readText(key);
    try {
      this.browser.setItem(this.prefix + key, text);
      this.storedKeys.add(key);
    } catch {
      const isGoneAnyway = text === REMOVED && !this.storedKeys.has(key);
      if (!isGoneAnyway) return false;
    }
    this.seenByKey.set(key, text);
    this.pendingByKey.delete(key);
    return true;
  }
}

export function isVersionKey(key: string): boolean {
  return key.startsWith(VERSION) || key.startsWith(FORMER_VERSION);
}

/** Even naming `localStorage` throws in a browser that blocks it. */
export function tryStorage<Result>(act: () => Result): Result | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}

function parseValue<Value>(text: string): Value | undefined {
  return tryStorage(() => JSON.parse(text) as Value) ?? undefined;
}

/** A version's key begins with its time, so newer versions come first. */
function compareImportance(first: string, second: string): number {
  return rankKey(first) - rankKey(second) || second.localeCompare(first, 'en');
}

/** A lower rank gets its room first. */
function rankKey(key: string): number {
  if (key.startsWith(FILE)) return 0;
  if (!isVersionKey(key)) return 1;
  return key.startsWith(FORMER_VERSION) ? 2 : 3;
}
