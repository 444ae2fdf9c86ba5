/**
 * This site's share of the browser's storage.
 *
 * Promises: keys begin with the site's path, so sites on one host stay apart, and a new release
 * finds the work of the last. A value that the browser refuses stays in memory, and is tried again
 * with each later write. Writes keep their order, so a backup is stored before the change.
 * Read next: saved-work.ts.
 */

export class SiteStorage {
  private readonly prefix = `flotilla:${new URL('.', location.href).pathname}:`;
  private readonly unsaved = new Map<string, unknown>();

  constructor(private readonly onWrite: (isSaved: boolean) => void) {}

  read<Value>(key: string): Value | undefined {
    if (this.unsaved.has(key)) return this.unsaved.get(key) as Value;
    return this.readStored(key);
  }

  /** Ignores the values that wait in memory. */
  readStored<Value>(key: string): Value | undefined {
    const text = tryStorage(() => localStorage.getItem(this.prefix + key));
    return tryStorage(() => JSON.parse(text ?? 'null') as Value) ?? undefined;
  }

  /** Gives the values whose keys have this beginning, by the rest of the key. */
  readAll<Value>(beginning: string): Map<string, Value> {
    const stored = tryStorage(() => Object.keys(localStorage)) ?? [];
    const keys = stored.flatMap(key => this.ownKey(key) ?? []);
    const values = new Map<string, Value>();
    for (const key of [...keys, ...this.unsaved.keys()].sort()) {
      if (!key.startsWith(beginning)) continue;
      const value = this.read<Value>(key);
      if (value !== undefined) values.set(key.slice(beginning.length), value);
    }
    return values;
  }

  /** Undefined removes the key. */
  write(key: string, value: unknown): void {
    this.unsaved.delete(key);
    this.unsaved.set(key, value);
    tryStorage(() => this.flush());
    this.onWrite(this.unsaved.size === 0);
  }

  /** Removes a key ahead of the writes that wait, because they may be waiting for its room. */
  free(key: string): void {
    tryStorage(() => localStorage.removeItem(this.prefix + key));
    this.write(key, undefined);
  }

  isUnsaved(beginning: string): boolean {
    return [...this.unsaved.keys()].some(key => key.startsWith(beginning));
  }

  onOtherTab(listen: (key: string) => void): void {
    addEventListener('storage', event => {
      const key = this.ownKey(event.key ?? '');
      if (key !== undefined) listen(key);
    });
  }

  private ownKey(key: string): string | undefined {
    return key.startsWith(this.prefix) ? key.slice(this.prefix.length) : undefined;
  }

  private flush(): void {
    for (const [key, value] of this.unsaved) {
      if (value === undefined) localStorage.removeItem(this.prefix + key);
      else localStorage.setItem(this.prefix + key, JSON.stringify(value));
      this.unsaved.delete(key);
    }
  }
}

/** Even naming `localStorage` throws in a browser that blocks it. */
export function tryStorage<Result>(act: () => Result): Result | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
