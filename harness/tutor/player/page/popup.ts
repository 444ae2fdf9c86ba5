/**
 * Shows a menu beside the thing that it belongs to.
 *
 * Promises: the focus returns to that thing when an item is chosen.
 * Read next: menus.ts; ring-menu.ts.
 */
import {clamp} from '../../../feedback/picture/shapes';
import type {Point} from '../../../feedback/picture/shapes';
import type {LiveCommand} from '../live-commands';
import {button, makeTag} from './elements';
import type {Menu, MenuItem} from './menus';

const MARGIN_PX = 10;
/** The menu opens this far to the right, so that it does not cover a chosen server. */
const ASIDE_PX = 50;
const MOVES_BY_KEY: Readonly<Record<string, number>> = {ArrowDown: 1, ArrowUp: -1};

type Focusable = HTMLElement | SVGElement;

export class Popup {
  private items: readonly MenuItem[] = [];
  private opener: Focusable | undefined;

  constructor(
    private readonly sheet: HTMLElement, private readonly act: (command: LiveCommand) => void,
  ) {
    sheet.onkeydown = event => this.moveFocus(event);
    sheet.addEventListener('focusout', ({relatedTarget}) => {
      if (relatedTarget !== null && !sheet.contains(relatedTarget as Node)) this.close();
    });
  }

  get isOpen(): boolean {
    return this.canOpen && this.sheet.matches(':popover-open');
  }

  /** Safari before 17 has no popovers. The player works there, but without its menus. */
  private get canOpen(): boolean {
    return 'showPopover' in this.sheet;
  }

  open({title, items, facts}: Menu, opener: Focusable, at: Point = centreOf(opener)): void {
    if (!this.canOpen) return;
    const {sheet} = this;
    this.items = items;
    this.opener = opener;
    const buttons = items.map(item => this.makeButton(item));
    sheet.replaceChildren(makeTag('p', {id: 'menu-title'}, title), ...buttons,
      makeTag('p', {translate: false}, facts.join('\n')));
    if (!this.isOpen) sheet.showPopover();
    const {clientWidth, clientHeight} = document.documentElement;
    const x = clamp(at.x + ASIDE_PX, 0, clientWidth - sheet.offsetWidth - MARGIN_PX);
    const y = clamp(at.y - ASIDE_PX, 0, clientHeight - sheet.offsetHeight - MARGIN_PX);
    sheet.style.left = `${x + scrollX}px`;
    sheet.style.top = `${y + scrollY}px`;
    buttons[0]!.focus({preventScroll: true});
  }

  /** Returns false if no item has the key. */
  async chooseByKey(key: string): Promise<boolean> {
    const item = this.items.find(found => found.key === key);
    if (item !== undefined) await this.choose(item);
    return item !== undefined;
  }

  leave(): void {
    this.close();
    this.opener?.focus({preventScroll: true});
  }

  close(): void {
    if (this.isOpen) this.sheet.hidePopover();
  }

  private makeButton(item: MenuItem): HTMLButtonElement {
    const made = button(item.label, () => this.choose(item));
    if (item.key === undefined) return made;
    made.ariaKeyShortcuts = item.key;
    made.append(makeTag('kbd', {ariaHidden: 'true'}, item.key.toUpperCase()));
    return made;
  }

  private choose({command}: MenuItem): unknown {
    this.leave();
    return typeof command === 'function' ? command() : this.act(command);
  }

  private moveFocus(event: KeyboardEvent): void {
    const move = MOVES_BY_KEY[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const buttons = [...this.sheet.querySelectorAll('button')];
    const position = buttons.indexOf(event.target as HTMLButtonElement);
    buttons.at((position + move) % buttons.length)!.focus();
  }
}

function centreOf(element: Element): Point {
  const {x, y, width, height} = element.getBoundingClientRect();
  return {x: x + width / 2, y: y + height / 2};
}
