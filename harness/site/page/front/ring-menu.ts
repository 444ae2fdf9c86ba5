/**
 * Opens the menu of the server, link or message that a visitor has chosen in the ring.
 *
 * Promises: time stands still from the first touch until the menu closes, and while the keyboard is
 * on a message. So the choice is still there when it is acted on.
 * Read next: menus.ts.
 */
import {clamp} from '../../../picture/shapes';
import type {Point} from '../../../picture/shapes';
import type {LiveCommand, LiveFrame} from '../../engine/live-messages';
import {button, byId, makeTag} from '../elements';
import type {Board} from './board';
import {linkMenu, messageMenu, serverMenu} from './menus';
import type {Menu} from './menus';

const MARGIN_PX = 10;
/** The menu opens this far to the right, so that it does not cover a chosen server. */
const ASIDE_PX = 50;
const MOVES_BY_KEY: Readonly<Record<string, number>> = {ArrowDown: 1, ArrowUp: -1};

export interface TouchedCluster {
  readonly board: Board;
  latestFrame(): Promise<LiveFrame>;
  act(command: LiveCommand): void;
}

interface Choice {
  readonly menuAt: (frame: LiveFrame) => Menu;
  /** This element gets the focus when the menu closes. */
  readonly returnId: string;
}

export class RingMenu {
  private readonly sheet = byId('menu');
  private readonly ring = byId('ring');
  private choice: Choice | undefined;
  private isPressed = false;
  private isOpening = false;

  constructor(private readonly cluster: TouchedCluster) {
    this.ring.onpointerdown = event => {
      this.choice = this.readChoice(event);
      this.isPressed = this.choice !== undefined && event.button === 0;
    };
    for (const end of ['pointerup', 'pointercancel']) {
      addEventListener(end, () => { this.isPressed = false; });
    }
    this.ring.onclick = event => {
      // A screen reader clicks without a pointer.
      if (event.detail === 0) this.openBeside(event);
      else void this.open({x: event.clientX, y: event.clientY});
    };
    this.ring.onkeydown = event => {
      if (event.key === 'Enter' || event.key === ' ') this.openBeside(event);
    };
    this.sheet.onkeydown = event => this.onKeyInMenu(event);
    addEventListener('focusin', ({target}) => {
      if (!this.sheet.contains(target as Node)) this.close();
    });
  }

  get holdsTime(): boolean {
    const isOnMessage = this.ring.querySelector('.dot:focus-visible') !== null;
    return this.isPressed || this.isOpening || this.isOpen || isOnMessage;
  }

  close(): void {
    if (this.isOpen) this.sheet.hidePopover();
  }

  private get isOpen(): boolean {
    return this.sheet.matches(':popover-open');
  }

  private readChoice({target}: Event): Choice | undefined {
    const element = (target as Element).closest<SVGElement>('[role=button]');
    if (element === null) return undefined;
    const {server, link, flight} = element.dataset;
    if (server !== undefined) {
      return {menuAt: frame => serverMenu(frame, server), returnId: element.id};
    }
    if (link !== undefined) {
      const ends = link.split(' ') as [string, string];
      return {menuAt: frame => linkMenu(frame, ends), returnId: element.id};
    }
    const message = this.cluster.board.drawnTimeline!.flights[Number(flight)]!;
    return {menuAt: frame => messageMenu(frame, message), returnId: `ring-${message.from}`};
  }

  private openBeside(event: Event): void {
    event.preventDefault();
    const {x, y, width, height} = (event.target as Element).getBoundingClientRect();
    this.choice = this.readChoice(event);
    void this.open({x: x + width / 2, y: y + height / 2});
  }

  private async open(at: Point): Promise<void> {
    const {choice, sheet} = this;
    if (choice === undefined) return;
    this.isOpening = true;
    const {title, items, facts} = choice.menuAt(await this.cluster.latestFrame());
    this.isOpening = false;
    const buttons = items.map(({label, command}) => button(label, () => {
      this.cluster.act(command);
      this.leave();
    }));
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

  private leave(): void {
    this.close();
    if (this.choice !== undefined) byId(this.choice.returnId).focus({preventScroll: true});
  }

  private onKeyInMenu(event: KeyboardEvent): void {
    // The page's own keys would move through time under the open menu.
    event.stopPropagation();
    if (event.key === 'Escape') return this.leave();
    const move = MOVES_BY_KEY[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const buttons = [...this.sheet.querySelectorAll('button')];
    const position = buttons.indexOf(event.target as HTMLButtonElement);
    buttons.at((position + move) % buttons.length)!.focus();
  }
}
