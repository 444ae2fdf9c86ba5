/**
 * Shows the lab's rubric on a student's page, with a tick at each item that the student has.
 *
 * Promises: ticks are saved in their order, and before the page is left. A tick that could not be
 * saved is taken back, and the list says why. An item keeps its number key in this browser.
 * No key or click reverses a colleague's tick without a question.
 * Read next: seen-ticks.ts; entry-list.ts, which has the editors of the items.
 */
import {entryInWords} from '../edits/entry-values';
import {RUBRIC_KEY} from '../edits/protocol';
import type {ListedItem, Ticking} from '../edits/protocol';
import {actButton, isRendered, makeRow, reveal, setText, shorten, textTag} from './elements';
import {itemFields} from './entry-fields';
import {EntryList} from './entry-list';
import type {EntryLayout} from './entry-list';
import {drawEditId} from './requests';
import {SeenTicks} from './seen-ticks';
import type {Session, Unsaved} from './session';

const KEYS_MAX = 9;
const KEYED_ITEMS = 'keyed items';
const NAME_LENGTH_MAX = 60;
const TEXT_FIELDS = 'input:not([type=checkbox]), textarea';

type Wish = Pick<Ticking, 'item' | 'isGiven' | 'seen'>;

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
  private readonly seenTicks: SeenTicks;
  private readonly questionsByItem = new Map<string, HTMLElement>();
  /** The ids of the items on the keys 1 to 9. Some of those items may be gone. */
  private keyedItems: string[] = [];
  private saving = Promise.resolve();
  private waitingCount = 0;

  constructor(private readonly session: Session) {
    this.element = textTag('div', {className: 'rubric', role: 'group', ariaLabel: 'Rubric'},
      textTag('b', {}, 'Rubric'), this.items, this.failure);
    this.seenTicks = new SeenTicks(session);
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
    const wasWaiting = this.isUnsaved;
    await this.saving;
    return this.questionsByItem.size === 0 && (!wasWaiting || this.failure.textContent === '');
  }

  showUnsaved(): void {
    reveal(this.element);
    this.element.scrollIntoView({block: 'nearest'});
    [...this.questionsByItem.values()][0]?.focus();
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
    const box = textTag('input', {type: 'checkbox', onchange: () => this.tick(id, box)});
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

  private tick(item: string, {checked: isGiven}: HTMLInputElement): void {
    this.enqueue({item, isGiven, seen: this.session.asSeenOnPage(this.find(item)!.seen)});
  }

  /** The check waits for the earlier ticks, because their answers may bring a colleague's. */
  private enqueue(wish: Wish): void {
    this.forgetFailure();
    this.closeQuestion(wish.item);
    this.waitingCount++;
    this.saving = this.saving.then(async () => {
      const change = this.seenTicks.describeUnseen(wish.item, wish);
      if (change === undefined) await this.send(wish);
      else this.ask(wish, change);
    });
  }

  private async send(wish: Wish): Promise<void> {
    const {session} = this;
    const {key: subject, entries} = session.marks!;
    const places = entries.filter(({item}) => item === wish.item).map(({address}) => address);
    const answer = await session.send({type: 'tick', id: drawEditId(), subject, places, ...wish});
    this.endWaiting();
    const deed = wish.isGiven ? 'Gave' : 'Took away';
    const text = session.announceAnswer(answer, `${deed} ${quoteItem(wish)}.`);
    if (answer?.outcome !== 'saved') setText(this.failure, text);
  }

  private endWaiting(): void {
    this.waitingCount--;
    this.draw();
  }

  /** The question has the focus, and not a button, because the marker's next key may be Enter. */
  private ask(wish: Wish, change: string): void {
    const {session} = this;
    const text = `${quoteItem(wish)} ${change} while this page was open.`;
    const leave = (): void => {
      this.seenTicks.accept(wish.item);
      this.closeQuestion(wish.item);
      session.announce('');
    };
    const insist = (): void => {
      leave();
      this.enqueue(wish);
    };
    const buttons = wish.isGiven
      ? [actButton('Give it again', insist), actButton('Leave it off', leave)]
      : [actButton('Take it away', insist), actButton('Keep it', leave)];
    const question = textTag('div', {className: 'question', role: 'alert', tabIndex: -1},
      textTag('p', {}, text), makeRow(...buttons));
    question.onkeydown = ({key}) => {
      if (key === 'Escape') leave();
    };
    this.closeQuestion(wish.item);
    this.questionsByItem.set(wish.item, question);
    this.ticksByItem.get(wish.item)!.box.closest('.entry')!.after(question);
    this.endWaiting();
    session.announce(`Not saved. ${text}`);
    if (!document.activeElement?.matches(TEXT_FIELDS)) question.focus();
  }

  private closeQuestion(item: string): void {
    const question = this.questionsByItem.get(item);
    if (question?.contains(document.activeElement)) {
      (question.previousElementSibling as HTMLElement).focus();
    }
    question?.remove();
    this.questionsByItem.delete(item);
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
    for (const item of this.questionsByItem.keys()) {
      if (this.find(item) === undefined) this.closeQuestion(item);
    }
    for (const {address: {id}} of lab.rubric) {
      const position = this.keyedItems.indexOf(id!);
      const {box, key} = this.ticksByItem.get(id)!;
      if (!this.isUnsaved) box.checked = marks!.entries.some(({item}) => item === id);
      key.hidden = position < 0;
      setText(key, String(position + 1));
    }
  }
}

function quoteItem({seen}: Wish): string {
  return `“${shorten(entryInWords(seen), NAME_LENGTH_MAX)}”`;
}
