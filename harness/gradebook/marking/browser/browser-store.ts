/**
 * Keeps unsaved texts and the marker's choices in the browser, apart for each course and lab.
 *
 * Promises: each draft is stored by itself, so two tabs never overwrite each other's, even of one
 * entry. A tab takes another tab's draft only once that page is closed, or if the marker asks.
 * Marking also works in a browser that stores nothing.
 * Read next: entry-editor.ts, which writes the drafts; unsaved-list.ts.
 */
import type {EntryAddress, EntryValue, Seen, SubjectKey} from '../edits/protocol';

const DRAFT = 'draft ';

export interface ChosenItem extends EntryValue {
  readonly id: string;
}

export interface Draft extends EntryValue {
  readonly subject: SubjectKey;
  readonly address: EntryAddress;
  readonly seen: Seen;
  readonly isPutBack?: boolean;
  /** The item of the rubric that has, or had, this text and these points. */
  readonly item?: ChosenItem | undefined;
  /** A second attempt with the same text has the same id, so it cannot count twice. */
  readonly id: string;
  /** Names the student or the mistake, and the entry. */
  readonly title: string;
  /** The path of the page on which the text was typed. */
  readonly page: string;
}

interface StoredDraft {
  readonly key: string;
  readonly draft: Draft;
  /** True while an open page shows the draft. It stays true if the browser crashes. */
  readonly isHeld: boolean;
}

type Place = Pick<Draft, 'subject' | 'address'>;

export function nameOfPlace({subject, address}: Place): string {
  return JSON.stringify([subject, address.id ?? Object.entries(address).sort()]);
}

export class BrowserStore {
  private readonly prefix: string;
  private readonly heldByPlace = new Map<string, Draft>();

  constructor(course: string, lab: number) {
    this.prefix = `flotilla marking ${JSON.stringify([course, lab])} `;
    for (const type of ['pagehide', 'pageshow']) {
      addEventListener(type, () => {
        for (const draft of this.heldByPlace.values()) this.writeDraft(draft, type === 'pageshow');
      });
    }
  }

  read(name: string): string | undefined {
    return withStorage(storage => storage.getItem(this.prefix + name)) ?? undefined;
  }

  /** Returns false if the browser refuses. */
  write(name: string, text: string): boolean {
    withStorage(storage => storage.setItem(this.prefix + name, text));
    return this.read(name) === text;
  }

  /** Lists the drafts of all tabs. */
  drafts(): readonly Draft[] {
    return this.listStored().map(({draft}) => draft);
  }

  /** Lists this tab's drafts, and then those that no page holds. */
  availableDrafts(): readonly Draft[] {
    const stored = this.listStored();
    const own = stored.filter(({draft}) =>
      withStorage(() => sessionStorage.getItem(this.keyOfPlace(draft))) === draft.id);
    const free = stored.filter(other => !other.isHeld && !own.includes(other));
    return [...own, ...free].map(({draft}) => draft);
  }

  findDraft(place: Place): Draft | undefined {
    return this.availableDrafts().find(draft => nameOfPlace(draft) === nameOfPlace(place));
  }

  /** This tab will show the draft when it loads the draft's page. */
  claimDraft(draft: Draft): void {
    withStorage(() => sessionStorage.setItem(this.keyOfPlace(draft), draft.id));
  }

  /** Replaces this page's draft of the entry. Returns false if the browser refuses. */
  keepDraft(draft: Draft): boolean {
    const previous = this.heldByPlace.get(nameOfPlace(draft));
    if (!this.writeDraft(draft, true)) return false;
    if (previous !== undefined && previous.id !== draft.id) this.dropDraft(previous);
    this.heldByPlace.set(nameOfPlace(draft), draft);
    this.claimDraft(draft);
    return true;
  }

  /** Other drafts of this entry stay. */
  dropDraft(draft: Draft): void {
    const place = nameOfPlace(draft);
    if (this.heldByPlace.get(place)?.id === draft.id) this.heldByPlace.delete(place);
    const key = this.findKey(draft);
    withStorage(storage => storage.removeItem(key));
  }

  private writeDraft(draft: Draft, isHeld: boolean): boolean {
    const name = this.findKey(draft).slice(this.prefix.length);
    return this.write(name, JSON.stringify({...draft, isHeld}));
  }

  /** The keys of earlier releases lack the draft's id. */
  private findKey(draft: Draft): string {
    const stored = this.listStored().find(({draft: other}) =>
      other.id === draft.id && nameOfPlace(other) === nameOfPlace(draft));
    return stored?.key ?? `${this.keyOfPlace(draft)} ${draft.id}`;
  }

  private keyOfPlace(place: Place): string {
    return this.prefix + DRAFT + nameOfPlace(place);
  }

  private listStored(): readonly StoredDraft[] {
    const texts = withStorage(storage => Object.entries<string>(storage)) ?? [];
    return texts.filter(([key]) => key.startsWith(this.prefix + DRAFT)).map(([key, text]) => {
      const {isHeld = false, ...draft} = JSON.parse(text) as Draft & Partial<StoredDraft>;
      return {key, draft, isHeld};
    });
  }
}

/** A browser throws if its storage is full or switched off. */
export function withStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}
