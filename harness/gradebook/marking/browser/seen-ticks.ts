/**
 * Remembers the student's rubric items as the marker knows them, apart from a colleague's changes.
 *
 * A tick that arrives while the page is open may be off the screen, or land just before a click.
 * Promises: only the loading of the page, the marker's own saves and `accept` count as seeing.
 * Read next: rubric-list.ts, which asks before it reverses a change that the marker has not seen.
 */
import {isSameItem, sharePlace} from '../edits/entry-values';
import type {Edit, Entry, Setting} from '../edits/protocol';
import type {Session} from './session';

export class SeenTicks {
  private seen: readonly Entry[];

  constructor(private readonly session: Session) {
    this.seen = session.marks!.entries.filter(({item}) => item !== undefined);
    session.followSaves(edit => this.noteSave(edit));
  }

  /** Returns words such as 'was given', if the tick would reverse that unseen change. */
  describeUnseen(item: string, {isGiven}: {readonly isGiven: boolean}): string | undefined {
    const before = this.seen.filter(use => use.item === item);
    const now = this.listUses(item);
    if (isGiven) return before.length > 0 && now.length === 0 ? 'was taken away' : undefined;
    const unseen = now.find(use => !before.some(({address}) => sharePlace(address, use.address)));
    if (unseen === undefined) return undefined;
    const {address} = unseen;
    return 'file' in address ? `was put on ${address.file}:${address.line}` : 'was given';
  }

  accept(item: string): void {
    this.seen = [...this.seen.filter(use => use.item !== item), ...this.listUses(item)];
  }

  private listUses(item: string): readonly Entry[] {
    return this.session.marks!.entries.filter(use => use.item === item);
  }

  private noteSave(edit: Edit): void {
    if (edit.type === 'tick') this.accept(edit.item);
    else if (edit.type === 'set') this.noteComment(edit);
  }

  /** The answer to a save also brings the colleagues' ticks, so only the saved comment counts. */
  private noteComment(edit: Setting): void {
    const others = this.seen.filter(({address}) => address.id !== edit.address.id);
    const saved = this.session.marks!.entries.filter(use =>
      use.item !== undefined && sharePlace(use.address, edit.address) && isSameItem(use, edit));
    this.seen = [...others, ...saved];
  }
}
