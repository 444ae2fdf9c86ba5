/**
 * Edits and saves one entry: a comment, a mark or an adjustment.
 *
 * Promises: every keystroke is kept as a draft until the command has saved it or the marker has
 * discarded it. "Saved" appears only after the command's answer. A draft is sent with the value
 * that the marker saw when they began it, so a newer value is never replaced without a question.
 * A colleague's value waits while the focus is in the entry's fields or on its buttons.
 * Points that arrived while the page was open count as unseen if a key opens their field.
 * Read next: entry-view.ts; conflict-box.ts; browser-store.ts.
 */
import {entryInWords, isSameItem, isSameValue} from '../edits/entry-values';
import {RUBRIC_KEY} from '../edits/protocol';
import type {Conflict, Entry, EntryValue, Saved, SubjectKey, SubjectMarks} from '../edits/protocol';
import {currentPath} from './addresses';
import {nameOfPlace} from './browser-store';
import type {ChosenItem, Draft} from './browser-store';
import {conflictBox} from './conflict-box';
import {reveal, shorten} from './elements';
import {fillFields, readTypedValue} from './entry-fields';
import type {EntryFields} from './entry-fields';
import {EntryView} from './entry-view';
import {drawEditId} from './requests';
import type {Session, Unsaved} from './session';

const NOTHING: EntryValue = {value: ''};
const QUOTE_LENGTH_MAX = 60;

export interface EditorSetting {
  readonly session: Session;
  readonly subject: SubjectKey;
  /** Names the student or the mistake. */
  readonly label: string;
  readonly fields: EntryFields;
  /** Takes the title's place before the saved text. */
  readonly lead?: HTMLElement;
  /** The focus goes here after editing. The default is the entry itself. */
  readonly home?: HTMLElement;
  /** A comment from the rubric is edited there. */
  readonly openItem?: (item: string) => void;
}

export class EntryEditor implements Unsaved {
  readonly element: HTMLElement;
  /** True for a new comment, until the marker saves it. */
  isNew: boolean;
  private readonly view: EntryView;
  /** The fields were last filled from this. `entry` may be newer. */
  private shown: Entry;
  /** The value when the page was loaded, or when the marker last left the fields. */
  private known: Entry;
  /** True if a key has opened points that may have arrived off the screen. */
  private isUnseen = false;
  private draft: Draft | undefined;
  /** The rubric's item that the typed text has matched last, as the marker saw it then. */
  private chosen: ChosenItem | undefined;
  private isKept = true;
  private isOpen = false;
  private removed: Entry | undefined;
  private question: HTMLElement | undefined;
  private saving: Promise<unknown> = Promise.resolve();
  private report = {message: '', isFailure: false};

  constructor(private entry: Entry, private readonly setting: EditorSetting) {
    const {session, fields, lead} = setting;
    this.isNew = entry.value === '';
    this.shown = entry;
    this.known = entry;
    this.view = new EntryView(fields, {
      open: () => this.open(),
      submit: () => this.submit(),
      discard: () => this.discard(),
      remove: () => this.replaceWith(NOTHING),
      restore: () => this.putBack(),
      escape: () => (this.isUnsaved ? this.goHome() : this.discard()),
    }, lead);
    this.element = this.view.element;
    this.element.addEventListener('input', event => {
      if (event instanceof CustomEvent) this.chosen = findChosenItem(event.detail as EntryValue);
      this.noteTyping();
    });
    if (!fields.isComment) this.element.addEventListener('focusout', event => this.leave(event));
    this.element.addEventListener('focusout', event => this.catchUp(event));
    session.editors.add(this);
    this.restoreDraft();
    this.update(entry);
  }

  get isUnsaved(): boolean {
    return this.draft !== undefined;
  }

  get draftId(): string | undefined {
    return this.draft?.id;
  }

  /** Takes the command's latest value. Text that the marker has typed or is about to edit stays. */
  update(entry: Entry): void {
    if (!isSameValue(entry, this.entry) && !this.isUnsaved) {
      this.removed = undefined;
      this.report = {message: '', isFailure: false};
    }
    this.entry = entry;
    const mustWait = !isSameValue(entry, this.shown) && this.isEditedAt(document.activeElement);
    if (!this.isUnsaved && !mustWait) this.showLatest();
    this.draw();
  }

  open(): void {
    const {fields: {value, isComment}, openItem} = this.setting;
    if (this.entry.item !== undefined && !this.isUnsaved) {
      openItem?.(this.entry.item);
      return;
    }
    this.isOpen = true;
    this.isUnseen = !isComment && this.shown.value !== '' && !isSameValue(this.shown, this.known);
    this.draw();
    reveal(this.element);
    value.focus({preventScroll: true});
    if (!isComment) value.select();
    this.element.scrollIntoView({block: 'nearest'});
  }

  showUnsaved(): void {
    this.open();
    this.question?.focus();
  }

  closeIfUntouched(): void {
    if (this.isUnsaved) return;
    this.isOpen = false;
    this.update(this.entry);
  }

  /** Saves wait for each other, because the second needs the result of the first. */
  async save(): Promise<boolean> {
    this.saving = this.saving.then(() => this.sendDraft());
    await this.saving;
    return !this.isUnsaved;
  }

  private showLatest(): void {
    this.shown = this.entry;
    fillFields(this.setting.fields, this.entry);
  }

  /** The entry itself has the focus after editing, so that does not count. */
  private isEditedAt(focused: Element | null): boolean {
    const showsFields = this.isOpen || !this.setting.fields.isComment;
    return showsFields && focused !== this.element && this.element.contains(focused);
  }

  /** A field stays the active element if only the window has lost the focus. */
  private catchUp({relatedTarget}: FocusEvent): void {
    const isWaiting = !this.isUnsaved && this.shown !== this.entry;
    if (!isWaiting || this.isEditedAt(relatedTarget as Element | null)) return;
    this.update(this.entry);
    this.takeAsKnown();
  }

  private takeAsKnown(): void {
    this.known = this.shown;
    this.isUnseen = false;
  }

  private restoreDraft(): void {
    const {session: {store}, subject, fields} = this.setting;
    const draft = store.findDraft({subject, address: this.entry.address});
    if (draft === undefined) return;
    // The command may have ended between saving and answering.
    if (isSameValue(draft, this.entry)) {
      store.dropDraft(draft);
      return;
    }
    this.draft = draft;
    this.chosen = draft.item;
    this.isKept = store.keepDraft(draft);
    this.isOpen = true;
    fillFields(fields, draft);
    this.report = {message: 'You typed this earlier. It is not saved yet.', isFailure: true};
  }

  private noteTyping(seen = this.draft?.seen, {isPutBack = false} = {}): void {
    const {session, subject, label, fields} = this.setting;
    const typed = readTypedValue(fields);
    this.draft = {
      ...typed, subject, isPutBack,
      item: this.matchItem(typed),
      address: this.entry.address,
      seen: seen ?? session.asSeenOnPage((this.isUnseen ? this.known : this.shown).seen),
      id: drawEditId(),
      title: `${label}: ${fields.title}`,
      page: currentPath(),
    };
    this.isKept = session.store.keepDraft(this.draft);
    this.removed = undefined;
    this.question = undefined;
    this.tell('');
  }

  /** The chosen item comes first, because the rubric may have changed since it was chosen. */
  private matchItem(typed: EntryValue): ChosenItem | undefined {
    const {session, subject} = this.setting;
    if (subject === RUBRIC_KEY) return undefined;
    const match = [this.chosen, ...session.lab.rubric.map(findChosenItem)]
      .find(item => item !== undefined && isSameItem(item, typed));
    this.chosen = match ?? this.chosen;
    return match;
  }

  private async sendDraft(): Promise<void> {
    const {draft, setting: {session}} = this;
    if (draft === undefined || this.question !== undefined) return;
    const {title: _title, page: _page, item, ...edit} = draft;
    this.tell('Saving…');
    const answer = await session.send({type: 'set', ...edit, item: item?.id});
    if (answer === undefined) {
      const advice = this.isKept ? 'This browser keeps your text.' : 'Copy your text.';
      this.tell(`Not saved. ${advice}`, {isFailure: true});
    } else if (answer.outcome === 'refused') {
      this.tell(`Not saved. ${answer.text}`, {isFailure: true});
    } else if (answer.outcome === 'conflict') this.ask(answer);
    else this.accept(answer, draft);
  }

  private accept({marks, notes}: Saved, sent: Draft): void {
    const before = this.entry;
    this.isNew = false;
    this.entry = this.findIn(marks);
    if (this.draft !== undefined && this.draft !== sent) {
      // The marker has gone on typing.
      this.noteTyping(this.entry.seen);
      return;
    }
    // A column's mark takes its reason with it.
    const left = sent.address.kind === 'column' ? this.entry : sent;
    const isRemoved = entryInWords(left) === '' && entryInWords(before) !== '';
    this.removed = isRemoved ? before : undefined;
    const removal = `Removed “${shorten(entryInWords(before), QUOTE_LENGTH_MAX)}”.`;
    this.close([isRemoved ? removal : 'Saved.', ...notes].join(' '));
  }

  private findIn({key: subject, entries, seenOnEmptyLine}: SubjectMarks): Entry {
    const {address} = this.entry;
    const isOwn = (entry: Entry): boolean =>
      nameOfPlace({subject, address: entry.address}) === nameOfPlace({subject, address});
    return entries.find(isOwn) ?? {address, value: '', seen: seenOnEmptyLine};
  }

  private ask(conflict: Conflict): void {
    if (this.draft === undefined) return;
    const {theirs} = conflict;
    const {fields, session} = this.setting;
    const {address} = this.entry;
    const shown = session.asSeenOnPage(theirs.seen);
    const insist = (value: EntryValue): Promise<void> => this.replaceWith(value, theirs.seen);
    const saveBoth = (): unknown =>
      insist({...readTypedValue(fields), value: `${theirs.value}\n${fields.value.value}`});
    this.isOpen = true;
    this.question = conflictBox(conflict, {
      saveMine: () => {
        if (conflict.cause === 'item') this.chosen = undefined;
        return insist(readTypedValue(fields));
      },
      takeItem: () => {
        this.chosen = {...this.chosen!, value: theirs.value, points: theirs.points!};
        return insist(theirs);
      },
      keepSaved: () => {
        this.entry = this.findIn(conflict.marks);
        this.discard();
      },
      saveBoth: fields.isComment && theirs.points === undefined ? saveBoth : undefined,
      isLineUnseen: address.kind === 'line' && shown.checksum !== theirs.seen.checksum,
    });
    this.tell('Not saved.', {isFailure: true});
    this.question.scrollIntoView({block: 'nearest'});
  }

  private async replaceWith(value: EntryValue, seen?: Entry['seen']): Promise<void> {
    fillFields(this.setting.fields, value);
    this.noteTyping(seen);
    await this.submit();
  }

  private async putBack(): Promise<void> {
    fillFields(this.setting.fields, this.removed!);
    this.chosen = findChosenItem(this.removed!);
    this.noteTyping(undefined, {isPutBack: true});
    await this.submit();
  }

  private async submit(): Promise<void> {
    if (!this.isUnsaved) {
      this.discard();
      return;
    }
    this.isNew = false;
    // The next key may come before the answer, and must not land in the field.
    this.goHome();
    const waitingAt = document.activeElement;
    if (await this.save()) return;
    this.isOpen = true;
    this.draw();
    if (document.activeElement === waitingAt) (this.question ?? this.setting.fields.value).focus();
  }

  private discard(): void {
    this.goHome();
    this.close('');
  }

  private close(message: string): void {
    if (this.draft !== undefined) this.setting.session.store.dropDraft(this.draft);
    this.draft = undefined;
    this.chosen = undefined;
    this.question = undefined;
    this.isOpen = false;
    this.showLatest();
    this.takeAsKnown();
    this.tell(message);
  }

  /** Points are saved when the focus moves on within the page, but not to a choice about them. */
  private leave({relatedTarget}: FocusEvent): void {
    const next = relatedTarget as Element | null;
    if (!document.hasFocus() || this.element.contains(next)) return;
    if (next?.closest('.before-saving')) return;
    void this.save();
  }

  private goHome(): void {
    (this.setting.home ?? this.element).focus();
  }

  private tell(message: string, {isFailure = false} = {}): void {
    this.report = {message, isFailure};
    this.draw();
    this.setting.session.announce(message);
  }

  private draw(): void {
    const {isOpen, isUnsaved, question} = this;
    const saved = isUnsaved ? this.entry : this.shown;
    const canRestore = this.removed !== undefined;
    this.view.draw({saved, isOpen, isUnsaved, canRestore, question, ...this.report});
  }
}

/** @param entry an item of the rubric, a student's use of one, or any other text. */
function findChosenItem(entry: EntryValue & Partial<Entry>): ChosenItem | undefined {
  const {value, points, address, item: id = address?.id} = entry;
  return id === undefined || points === undefined ? undefined : {id, value, points};
}
