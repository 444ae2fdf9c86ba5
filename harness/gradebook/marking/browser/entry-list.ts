/**
 * Keeps an editor for each entry and each draft of a student, a mistake or the rubric.
 *
 * Read next: entry-editor.ts; student-marks.ts, mistake-answer.ts and rubric-list.ts, which use it.
 */
import {sharePlace, isSameValue, takesComments} from '../edits/entry-values';
import type {Entry, EntryAddress, EntryPlace} from '../edits/protocol';
import {nameOfPlace} from './browser-store';
import type {Draft} from './browser-store';
import {EntryEditor} from './entry-editor';
import type {EditorSetting} from './entry-editor';
import {drawEditId} from './requests';

type Shared = 'session' | 'subject' | 'label';

export interface EntryLayout extends Omit<EditorSetting, Shared> {
  readonly parent: HTMLElement;
}

interface ListSetting extends Pick<EditorSetting, Shared> {
  listEntries(): readonly Entry[];
  /** Returns undefined if the page has no place for the entry. */
  layOut(address: EntryAddress): EntryLayout | undefined;
}

interface PlacedEditor {
  readonly address: EntryAddress;
  readonly editor: EntryEditor;
}

export class EntryList {
  private readonly editorsByName = new Map<string, PlacedEditor>();

  constructor(private readonly setting: ListSetting) {
    const {session, subject} = setting;
    const drafts = session.store.availableDrafts()
      .filter(draft => draft.subject === subject)
      .map(draft => this.withCommentId(draft));
    session.follow(() => this.draw());
    for (const {address} of drafts) this.editorAt(address);
  }

  open(address: EntryAddress): void {
    this.editorAt(address)?.open();
  }

  /** Opens a new comment, or the one that the marker has begun at this place. */
  begin(place: EntryPlace): void {
    const placed = [...this.editorsByName.values()];
    for (const {editor} of placed) editor.closeIfUntouched();
    const begun = placed.find(({address, editor}) => editor.isNew && sharePlace(address, place));
    this.open(begun?.address ?? {...place, id: drawEditId()});
  }

  private draw(): void {
    for (const {address} of this.setting.listEntries()) this.editorAt(address);
    for (const {address, editor} of this.editorsByName.values()) {
      editor.update(this.entryAt(address));
    }
  }

  private nameOf(address: EntryAddress): string {
    return nameOfPlace({subject: this.setting.subject, address});
  }

  private entryAt(address: EntryAddress): Entry {
    const saved = this.setting.listEntries()
      .find(entry => this.nameOf(entry.address) === this.nameOf(address));
    return saved ?? {address, value: '', seen: {value: '', checksum: '', acts: []}};
  }

  private editorAt(address: EntryAddress): EntryEditor | undefined {
    const known = this.editorsByName.get(this.nameOf(address));
    if (known !== undefined) return known.editor;
    const layout = this.setting.layOut(address);
    if (layout === undefined) return undefined;
    const editor = new EntryEditor(this.entryAt(address), {...this.setting, ...layout});
    layout.parent.append(editor.element);
    this.editorsByName.set(this.nameOf(address), {address, editor});
    return editor;
  }

  /** A draft of 0.6.0 names only a place. It becomes a new comment if its own is gone. */
  private withCommentId(draft: Draft): Draft {
    if (draft.address.id !== undefined || !takesComments(draft.address)) return draft;
    const {session: {store}, listEntries} = this.setting;
    const own = listEntries()
      .filter(({address}) => sharePlace(address, draft.address))
      .find(entry => isSameValue(entry, draft.seen) || isSameValue(entry, draft));
    const address = own?.address ?? {...draft.address, id: draft.id};
    const renamed = {...draft, address, seen: {...draft.seen, value: own?.value ?? ''}};
    if (store.keepDraft(renamed)) store.dropDraft(draft);
    return renamed;
  }
}
