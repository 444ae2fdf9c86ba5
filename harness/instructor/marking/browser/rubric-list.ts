/**
 * Shows the lab's rubric on a student's page, with a tick at each item that the student has.
 *
 * Promises: ticks are saved in their order, and before the page is left. A tick that could not be
 * saved is taken back, and the list says why. An item keeps its number key in this browser.
 * Read next: entry-list.ts, which has the editors of the items.
 */
import {RUBRIC_KEY} from '../edits/protocol';
import type {ListedItem} from '../edits/protocol';
import {isRendered, reveal, setText, textTag} from './elements';
import {itemFields} from './entry-fields';
import {EntryList} from './entry-list';
import type {EntryLayout} from './entry-list';
import {drawEditId} from './requests';
import type {Session, Unsaved} from './session';

const KEYS_MAX = 9;
const KEYED_ITEMS = 'keyed items';

interface Tick {
  readonly box: HTMLInputElement;
  readonly key: HTMLElement;
}

export class RubricList implements Unsaved {
  readonly element: HTMLElement;
  readonly draftId = undefined;
  private readonly items = textTag('div', {});
  private readonly failure = textTag('p', {className: 'state failed'});
  private readonly ticksByItem = new Map<string | undefined, Tick>();
  private readonly editors: EntryList;
  /** The ids of the items on the keys 1 to 9. Some of those items may be gone. */
  private keyedItems: string[] = [];
  private saving = Promise.resolve();
  private waitingCount = 0;

  constructor(private readonly session: Session) {
    this.element = textTag('div', {className: 'rubric', role: 'group', ariaLabel: 'Rubric'},
      textTag('b', {}, 'Rubric'), this.items, this.failure);
    this.editors = new EntryList({
      session, subject: RUBRIC_KEY, label: `Lab ${session.lab.lab}`,
      listEntries: () => session.lab.rubric,
      layOut: ({id}) => this.layOut(id!),
    });
    session.editors.add(this);
    session.follow(() => this.draw());
    session.on('sending', () => this.forgetFailure());
  }

  get isUnsaved(): boolean {
    return this.waitingCount > 0;
  }

  async save(): Promise<boolean> {
    if (!this.isUnsaved) return true;
    await this.saving;
    return this.failure.textContent === '';
  }

  open(): void {
    reveal(this.element);
    this.element.scrollIntoView({block: 'nearest'});
  }

  edit(id: string): void {
    this.editors.open({kind: 'comment', id});
  }

  toggle(number: number): void {
    const {session} = this;
    const box = this.ticksByItem.get(this.find(this.keyedItems[number - 1])?.address.id)?.box;
    if (!isRendered(this.element)) {
      session.announce(`Nothing was changed. The rubric is in the tab of lab ${session.lab.lab}.`);
    } else if (box === undefined) {
      session.announce(`The rubric has no item ${number}.`);
    } else if (!isRendered(box)) {
      session.announce(`Nothing was changed, because you are editing item ${number}.`);
    } else {
      box.scrollIntoView({block: 'nearest'});
      box.click();
    }
  }

  /** A failure stays while ticks are waiting, because the marker cannot have read it yet. */
  private forgetFailure(): void {
    if (!this.isUnsaved) setText(this.failure, '');
  }

  private find(id: string | undefined): ListedItem | undefined {
    return this.session.lab.rubric.find(({address}) => address.id === id);
  }

  private layOut(id: string): EntryLayout {
    const box = textTag('input', {type: 'checkbox', onchange: () => this.send(id, box)});
    // The item's editor would take a tick for typing, and save the item for everybody.
    box.oninput = event => event.stopPropagation();
    const key = textTag('kbd', {});
    this.ticksByItem.set(id, {box, key});
    const fields = itemFields(() => {
      const count = this.find(id)?.studentCount ?? 0;
      if (count === 0) return 'this unused item';
      return count === 1 ? 'for 1 student' : `for all ${count} students`;
    }, () => this.session.lab.rubric.filter(({address}) => address.id !== id));
    return {parent: this.items, fields, lead: textTag('span', {}, box, ' ', key, ' ')};
  }

  private send(item: string, {checked: isGiven}: HTMLInputElement): void {
    const {session} = this;
    const subject = session.marks!.key;
    const seen = session.asSeenOnPage(this.find(item)!.seen);
    this.forgetFailure();
    this.waitingCount++;
    this.saving = this.saving.then(async () => {
      const id = drawEditId();
      const places = session.marks!.entries
        .filter(entry => entry.item === item)
        .map(({address}) => address);
      const answer = await session.send({type: 'tick', id, subject, item, isGiven, places, seen});
      this.waitingCount--;
      this.draw();
      const text = session.announceAnswer(answer);
      if (answer?.outcome !== 'saved') setText(this.failure, text);
    });
  }

  /** A removed item's key is used again only when no other key is left. */
  private assignKeys(): void {
    const {lab: {rubric}, store} = this.session;
    const ids = store.read(KEYED_ITEMS)?.split(' ') ?? this.keyedItems;
    for (const {address: {id = ''}} of rubric) {
      if (ids.includes(id)) continue;
      const free = ids.length < KEYS_MAX ? ids.length : ids.findIndex(old => !this.find(old));
      if (free < 0) break;
      ids[free] = id;
      store.write(KEYED_ITEMS, ids.join(' '));
    }
    this.keyedItems = ids;
  }

  private draw(): void {
    const {lab, marks} = this.session;
    this.assignKeys();
    for (const {address: {id}} of lab.rubric) {
      const position = this.keyedItems.indexOf(id!);
      const {box, key} = this.ticksByItem.get(id)!;
      if (!this.isUnsaved) box.checked = marks!.entries.some(({item}) => item === id);
      key.hidden = position < 0;
      setText(key, String(position + 1));
    }
  }
}
