/**
 * A student's files: the given ones, with the saved edits on top.
 *
 * Promises: only small edits discard a text. A text that is replaced in any other way, also by a
 * tab that had not seen it, is kept as a version.
 * Read next: versions/mirrored-storage.ts; versions/version-store.ts.
 */
import {withAddedFiles} from '../../../system/source-names';
import type {Solution} from '../../../system/source-names';
import type {Texts} from '../site-data';
import {StoredPredictions} from './stored-predictions';
import {DeletionWatch, isLargeLoss} from './versions/deletion-watch';
import {FILE} from './versions/mirrored-storage';
import type {MirroredStorage} from './versions/mirrored-storage';
import {VersionStore} from './versions/version-store';
import {WayChoice} from './way-choice';

const DOWNLOADED = 'downloaded-ms';
const BEFORE_DELETION = 'Before a large deletion';

interface EditStamp {
  readonly modifiedMs: number;
  /** Counts the edits. Two tabs that edit the same text reach the same count. */
  readonly revision: number;
}

interface SavedFile extends EditStamp {
  readonly text: string;
}

/** Reads the edits once, for a page that has no editor. */
export function readEditedTexts(storage: MirroredStorage): Texts {
  const edits = [...storage.readAll<SavedFile>(FILE)];
  return Object.fromEntries(edits.map(([name, {text}]) => [name, text]));
}

export class SavedWork {
  readonly versions: VersionStore;
  readonly way: WayChoice;
  readonly predictions: StoredPredictions;
  onConflict: ((name: string) => void) | undefined;
  onOwnEdit: (() => void) | undefined;
  private readonly editsByName: Map<string, SavedFile>;
  private readonly removalsByName = new Map<string, EditStamp>();
  private readonly watchesByName = new Map<string, DeletionWatch>();

  constructor(
    readonly given: Texts,
    readonly storage: MirroredStorage,
    private readonly onChange: () => void,
  ) {
    this.versions = new VersionStore(storage);
    this.way = new WayChoice(storage);
    this.predictions = new StoredPredictions(storage);
    this.editsByName = storage.readAll(FILE);
    storage.onOtherTab(key => {
      if (key.startsWith(FILE)) this.takeFromOtherTab(key.slice(FILE.length));
    });
  }

  get texts(): Texts {
    const texts = {...this.given};
    for (const [name, {text}] of this.editsByName) texts[name] = text;
    return texts;
  }

  isAsGiven(name: string): boolean {
    return this.texts[name] === this.given[name];
  }

  /** Lists these files of a lab, and then the student's added files that belong to them. */
  withAddedFiles(files: readonly string[]): readonly string[] {
    const {texts, given} = this;
    const solution: Solution = {isGiven: name => name in given, read: name => texts[name]};
    return withAddedFiles(files, solution).filter(name => name in texts);
  }

  get downloadedMs(): number | undefined {
    return this.storage.read(DOWNLOADED);
  }

  noteDownload(): void {
    this.storage.write(DOWNLOADED, Date.now());
  }

  /** A file that was never edited has the time of the newest edit. */
  modifiedMs(name: string): number {
    const times = [...this.editsByName.values()].map(file => file.modifiedMs);
    if (times.length === 0) return Date.now();
    return this.editsByName.get(name)?.modifiedMs ?? Math.max(...times);
  }

  edit(name: string, text: string): void {
    const watch = this.watchesByName.get(name) ?? new DeletionWatch(this.texts[name] ?? '');
    this.watchesByName.set(name, watch);
    const lost = watch.follow(text);
    this.write(name, text);
    if (lost !== undefined) this.rescue(BEFORE_DELETION, {[name]: lost});
    this.onChange();
  }

  /** Undefined brings back the given text, or removes a file that the student has added. */
  replace(name: string, text: string | undefined): void {
    this.replaceAll({[name]: text}, 'Before it was replaced or removed');
  }

  /** Returns the names of the changed files. @param title names the version of their old texts. */
  replaceAll(texts: Partial<Texts>, title: string): readonly string[] {
    this.storage.catchUp();
    const before = this.texts;
    const names = Object.keys(texts).filter(name => texts[name] !== before[name]);
    const replaced = Object.entries(before).filter(([name]) => names.includes(name));
    this.rescue(title, Object.fromEntries(replaced));
    for (const name of names) {
      this.watchesByName.delete(name);
      this.write(name, texts[name]);
    }
    if (names.length > 0) this.onChange();
    return names;
  }

  keepPassingStep(title: string, labFiles: readonly string[]): void {
    this.versions.keepStep(title, this.withoutGiven(this.texts), this.withAddedFiles(labFiles));
  }

  deleteVersion(key: string): void {
    // A watch may rely on this version.
    this.watchesByName.clear();
    this.storage.free(key);
  }

  private lastStamp(name: string): EditStamp {
    const stamp = this.editsByName.get(name) ?? this.removalsByName.get(name);
    return stamp ?? {modifiedMs: 0, revision: 0};
  }

  /** A given text is not stored, so a file without work follows each new release. */
  private write(name: string, text: string | undefined): void {
    const stamp = {modifiedMs: Date.now(), revision: this.lastStamp(name).revision + 1};
    if (text === undefined || text === this.given[name]) {
      this.editsByName.delete(name);
      this.removalsByName.set(name, stamp);
    } else {
      this.editsByName.set(name, {text, ...stamp});
    }
    this.storage.write(FILE + name, this.editsByName.get(name));
    this.onOwnEdit?.();
  }

  private takeFromOtherTab(name: string): void {
    const known = this.editsByName.get(name);
    const stored = this.storage.readStored<SavedFile>(FILE + name);
    if (stored?.text === known?.text) return;
    if (this.storage.isPending(FILE + name) || this.isOutdated(name, stored)) {
      this.storage.write(FILE + name, known);
      if (stored !== undefined) this.keepConflict(name, stored);
      return;
    }
    this.watchesByName.delete(name);
    if (stored === undefined) this.editsByName.delete(name);
    else this.editsByName.set(name, stored);
    if (known !== undefined) this.keepOverwritten(name, known, stored);
    this.onChange();
  }

  /** A tab that was asleep refills a cleared storage with old texts. */
  private isOutdated(name: string, file: SavedFile | undefined): boolean {
    const {revision, modifiedMs} = this.lastStamp(name);
    return file !== undefined && file.revision < revision && file.modifiedMs < modifiedMs;
  }

  /** The other tab may have started from a cleared storage, and never have seen this text. */
  private keepOverwritten(name: string, known: SavedFile, stored: SavedFile | undefined): void {
    if (stored !== undefined && stored.revision <= known.revision) {
      return this.keepConflict(name, known);
    }
    if (!isLargeLoss(known.text, stored?.text ?? '')) return;
    const isKept = this.versions.list().some(({texts}) => texts[name] === known.text);
    if (!isKept) this.rescue(BEFORE_DELETION, {[name]: known.text});
  }

  private keepConflict(name: string, {text}: SavedFile): void {
    this.rescue('Changed in two tabs at once', {[name]: text});
    this.onConflict?.(name);
  }

  private rescue(title: string, texts: Texts): void {
    this.versions.rescue(title, this.withoutGiven(texts));
  }

  private withoutGiven(texts: Texts): Texts {
    const own = Object.entries(texts).filter(([name, text]) => text !== this.given[name]);
    return Object.fromEntries(own);
  }
}
