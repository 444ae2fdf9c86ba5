/**
 * Keeps unsaved texts and the marker's choices in the browser, apart for each course and lab.
 *
 * Promises: each draft is stored by itself, so two tabs never overwrite each other's drafts of
 * different entries. Marking also works in a browser that stores nothing.
 * Read next: entry-editor.ts, which writes the drafts; unsaved-list.ts.
 */
import type {EntryAddress, EntryValue, Seen, SubjectKey} from '../edits/protocol';

const DRAFT = 'draft ';

export interface Draft extends EntryValue {
  readonly subject: SubjectKey;
  readonly address: EntryAddress;
  readonly seen: Seen;
  readonly isPutBack?: boolean;
  /** A second attempt with the same text has the same id, so it cannot count twice. */
  readonly id: string;
  /** Names the student or the mistake, and the entry. */
  readonly title: string;
  /** The path of the page on which the text was typed. */
  readonly page: string;
}

type Place = Pick<Draft, 'subject' | 'address'>;

export function nameOfPlace({subject, address}: Place): string {
  return JSON.stringify([subject, address.id ?? Object.entries(address).sort()]);
}

export class BrowserStore {
  private readonly prefix: string;

  constructor(course: string, lab: number) {
    this.prefix = `flotilla marking ${JSON.stringify([course, lab])} `;
  }

  read(name: string): string | undefined {
    return withStorage(storage => storage.getItem(this.prefix + name)) ?? undefined;
  }

  /** Returns false if the browser refuses. */
  write(name: string, text: string): boolean {
    withStorage(storage => storage.setItem(this.prefix + name, text));
    return this.read(name) === text;
  }

  drafts(): readonly Draft[] {
    const texts = withStorage(storage => Object.entries<string>(storage)) ?? [];
    return texts.filter(([name]) => name.startsWith(this.prefix + DRAFT))
      .map(([, text]) => JSON.parse(text) as Draft);
  }

  findDraft(place: Place): Draft | undefined {
    const text = this.read(DRAFT + nameOfPlace(place));
    return text === undefined ? undefined : JSON.parse(text) as Draft;
  }

  /** Returns false if the browser refuses. */
  keepDraft(draft: Draft): boolean {
    return this.write(DRAFT + nameOfPlace(draft), JSON.stringify(draft));
  }

  /** Another tab may have stored a newer draft of this entry, which stays. */
  dropDraft(draft: Draft): void {
    if (this.findDraft(draft)?.id !== draft.id) return;
    withStorage(storage => storage.removeItem(this.prefix + DRAFT + nameOfPlace(draft)));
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
