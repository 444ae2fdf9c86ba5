/**
 * A student's files: the given ones, with the saved edits on top.
 *
 * Promises: only typing discards a text. A text that is replaced in any other way, also by a tab
 * that had not seen it, is kept as an earlier version.
 * Read next: site-storage.ts; files-dialog.ts, which brings earlier versions back.
 */
import type {Texts} from '../site-data';
import {showNotice} from './elements';
import type {SiteStorage} from './site-storage';

const FILE = 'file/';
const VERSION = 'version/';

interface SavedFile {
  readonly text: string;
  readonly modifiedMs: number;
  /** Counts the edits. Two tabs that edit the same text reach the same count. */
  readonly revision: number;
}

export interface EarlierVersion extends SavedFile {
  readonly name: string;
}

/** Reads the edits once, for a page that has no editor. */
export function readEditedTexts(storage: SiteStorage): Texts {
  const edits = [...storage.readAll<SavedFile>(FILE)];
  return Object.fromEntries(edits.map(([name, {text}]) => [name, text]));
}

export class SavedWork {
  private readonly editsByName: Map<string, SavedFile>;

  constructor(
    readonly given: Texts,
    private readonly storage: SiteStorage,
    private readonly onChange: () => void,
  ) {
    this.editsByName = storage.readAll(FILE);
    storage.onOtherTab(key => {
      if (key.startsWith(FILE)) this.takeFromOtherTab(key.slice(FILE.length));
    });
    // A page hears nothing while it waits in the browser's history.
    addEventListener('pageshow', () => {
      for (const name of storage.readAll(FILE).keys()) this.takeFromOtherTab(name);
    });
    addEventListener('beforeunload', event => {
      if (storage.isUnsaved(FILE)) event.preventDefault();
    });
  }

  get texts(): Texts {
    const texts = {...this.given};
    for (const [name, {text}] of this.editsByName) texts[name] = text;
    return texts;
  }

  get versionsByKey(): ReadonlyMap<string, EarlierVersion> {
    return this.storage.readAll(VERSION);
  }

  /** A file that was never edited has the time of the newest edit. */
  modifiedMs(name: string): number {
    const times = [...this.editsByName.values()].map(file => file.modifiedMs);
    if (times.length === 0) return Date.now();
    return this.editsByName.get(name)?.modifiedMs ?? Math.max(...times);
  }

  edit(name: string, text: string | undefined): void {
    const known = this.editsByName.get(name);
    const stored = this.storage.read<SavedFile>(FILE + name);
    if (stored !== undefined && stored.text !== known?.text) this.keepConflict(name, stored);
    const revision = (known?.revision ?? 0) + 1;
    const file = text === undefined ? undefined : {text, modifiedMs: Date.now(), revision};
    this.storage.write(FILE + name, file);
    this.take(name, file);
  }

  /** Undefined brings back the given text, or removes a file that the student has added. */
  replace(name: string, text: string | undefined): void {
    if (text === this.texts[name]) return;
    const known = this.editsByName.get(name);
    if (known !== undefined) this.keepVersion(name, known);
    this.edit(name, text);
  }

  deleteVersion(key: string): void {
    this.storage.free(VERSION + key);
  }

  private takeFromOtherTab(name: string): void {
    const known = this.editsByName.get(name);
    const stored = this.storage.readStored<SavedFile>(FILE + name);
    if (stored?.text === known?.text) return;
    if (this.storage.isUnsaved(FILE + name)) {
      if (stored !== undefined) this.keepConflict(name, stored);
      return;
    }
    if (known !== undefined && stored !== undefined && stored.revision <= known.revision) {
      this.keepConflict(name, known);
    }
    this.take(name, stored);
  }

  private take(name: string, file: SavedFile | undefined): void {
    if (file === undefined) this.editsByName.delete(name);
    else this.editsByName.set(name, file);
    this.onChange();
  }

  private keepConflict(name: string, file: SavedFile): void {
    this.keepVersion(name, file);
    showNotice(`Two tabs changed ${name} at once. You find the other text under Files.`);
  }

  private keepVersion(name: string, file: SavedFile): void {
    const versions = [...this.versionsByKey.values()];
    if (versions.some(version => version.name === name && version.text === file.text)) return;
    this.storage.write(`${VERSION}${file.modifiedMs}-${Math.random()}`, {...file, name});
  }
}
