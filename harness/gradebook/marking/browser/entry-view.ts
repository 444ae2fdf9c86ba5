/**
 * The elements of one entry: its saved text, its fields, its buttons and a line for its state.
 *
 * Promises: if a button with the focus disappears, the focus stays in the entry.
 * Read next: entry-editor.ts, which decides what is shown.
 */
import {isForInputMethod} from '../../../feedback/picture/input-method';
import {entryInWords} from '../edits/entry-values';
import type {EntryValue} from '../edits/protocol';
import {actButton, isRendered, textTag, makeRow, setText} from './elements';
import type {EntryFields} from './entry-fields';

export type EntryActs = Readonly<
  Record<'open' | 'submit' | 'discard' | 'remove' | 'restore' | 'escape', () => unknown>>;

export interface EntryState {
  readonly saved: EntryValue;
  readonly isOpen: boolean;
  readonly isUnsaved: boolean;
  readonly canRestore: boolean;
  readonly message: string;
  readonly isFailure: boolean;
  readonly question: HTMLElement | undefined;
}

export class EntryView {
  readonly element: HTMLElement;
  private readonly text = textTag('span', {});
  private readonly message = textTag('span', {className: 'state'});
  private readonly question = textTag('div', {});
  private readonly joining = textTag('div', {className: 'question', role: 'status'});
  private readonly reading: HTMLElement;
  private readonly writing: HTMLElement;
  private readonly buttons: Readonly<
    Record<'edit' | 'save' | 'discard' | 'remove' | 'restore', HTMLButtonElement>>;

  /** @param lead comes before the saved text. */
  constructor(
    private readonly fields: EntryFields, acts: EntryActs,
    lead: HTMLElement = textTag('b', {}, `${fields.title}. `),
  ) {
    const {title, parts, offers, isComment} = fields;
    this.buttons = {
      edit: actButton('Edit', acts.open, 'link'),
      save: actButton('Save', acts.submit, 'primary'),
      discard: actButton('Cancel', acts.discard),
      remove: actButton('Remove', acts.remove, 'link'),
      restore: actButton('Put it back', acts.restore, 'link'),
    };
    this.reading = textTag('p', {}, textTag('label', {}, lead, this.text));
    this.writing = textTag('div', {className: 'fields'}, ...parts);
    const className = `entry ${isComment ? 'of-text' : 'of-points'}`;
    this.element = textTag('div', {className, role: 'group', ariaLabel: title, tabIndex: -1},
      this.reading, this.writing, this.joining,
      makeRow(...Object.values(this.buttons), this.message), this.question, offers ?? '');
    this.element.onkeydown = event => handleKey(event, fields, acts);
    // Safari gives no focus to a button, so a click would count as leaving the entry.
    this.element.onmousedown = event => {
      if (event.target instanceof HTMLButtonElement) event.preventDefault();
    };
  }

  draw(state: EntryState): void {
    const {saved, isOpen, isUnsaved, question} = state;
    const {isComment, offers, describeReach, describeJoin} = this.fields;
    const focused = this.element.querySelector(':focus');
    const isSet = entryInWords(saved) !== '';
    const isWriting = isOpen || !isComment;
    const canSave = (isComment ? isOpen : isUnsaved) && question === undefined;
    const {edit, save, discard, remove, restore} = this.buttons;
    this.reading.hidden = isWriting || !isSet;
    this.writing.hidden = !isWriting;
    edit.hidden = this.reading.hidden;
    save.hidden = !canSave;
    discard.hidden = !canSave;
    remove.hidden = !isSet || isUnsaved || canSave;
    restore.hidden = !state.canRestore;
    if (describeReach !== undefined) {
      remove.hidden = !isSet || !canSave;
      setText(save, `Change ${describeReach()}`);
      setText(remove, `Remove ${describeReach()}`);
    }
    const joining = canSave ? describeJoin?.() : undefined;
    this.joining.hidden = joining === undefined;
    setText(this.joining, joining ?? '');
    if (joining !== undefined) setText(save, 'Join the two items');
    if (offers !== undefined) offers.hidden = !canSave;
    setText(discard, isUnsaved ? 'Discard' : 'Cancel');
    setText(this.text, entryInWords(saved));
    setText(this.message, state.message);
    this.message.classList.toggle('failed', state.isFailure);
    if (question?.isConnected !== true) this.question.replaceChildren(question ?? '');
    this.element.classList.toggle('filled', isComment && (isSet || isOpen));
    this.element.hidden = !isWriting && !isSet && state.message === '';
    if (focused !== null && !isRendered(focused)) this.element.focus();
  }
}

function handleKey(event: KeyboardEvent, fields: EntryFields, acts: EntryActs): void {
  if (isForInputMethod(event)) return;
  const {isComment, value, reason, points} = fields;
  const isInField = (event.target as HTMLElement).matches('input, textarea');
  const savesOnEnter = isComment ? event.target === points : isInField && !event.shiftKey;
  const isSubmit = savesOnEnter || event.ctrlKey || event.metaKey;
  const isEnter = event.key === 'Enter' && isSubmit;
  const hasTypedPoints = event.target === value && value.value.trim() !== '';
  const lacksReason = !fields.hidesEmptyReason && reason?.value.trim() === '';
  // Outside a field, the letters of the reason that the marker types next would act as shortcuts.
  if (isEnter && hasTypedPoints && lacksReason) reason.focus();
  else if (isEnter) acts.submit();
  else if (event.key === 'Escape') acts.escape();
  else return;
  event.preventDefault();
}
