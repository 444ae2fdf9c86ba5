/**
 * Opens the menu of the server, link or message that a visitor has chosen in the ring.
 *
 * Promises: time stands still from the first touch until the menu closes, and while the keyboard is
 * on a message. So the choice is still there when it is acted on.
 * Read next: menus.ts; popup.ts.
 */
import type {Point} from '../../../feedback/picture/shapes';
import type {LiveFrame} from '../live-commands';
import type {Board} from './board';
import {linkMenu, messageMenu, serverMenu} from './menus';
import type {Menu} from './menus';
import type {Popup} from './popup';

export interface TouchedCluster {
  readonly board: Board;
  readonly popup: Popup;
  part(id: string): HTMLElement;
  /** Takes a recording over first. Gives undefined if the model cannot play it. */
  latestFrame(): Promise<LiveFrame | undefined>;
  attempt(work: unknown): void;
}

interface Choice {
  readonly menuAt: (frame: LiveFrame) => Menu;
  /** This element gets the focus when the menu closes. */
  readonly returnId: string;
}

export class RingMenu {
  private readonly ring: HTMLElement;
  private choice: Choice | undefined;
  private isPressed = false;
  private isOpening = false;

  constructor(private readonly cluster: TouchedCluster, signal: AbortSignal) {
    this.ring = cluster.part('ring');
    this.ring.onpointerdown = event => {
      this.choice = this.readChoice(event);
      this.isPressed = this.choice !== undefined && event.button === 0;
    };
    for (const end of ['pointerup', 'pointercancel']) {
      addEventListener(end, () => { this.isPressed = false; }, {signal});
    }
    this.ring.onclick = event => {
      // A screen reader clicks without a pointer.
      if (event.detail === 0) cluster.attempt(this.open(this.readChoice(event)));
      else cluster.attempt(this.open(this.choice, {x: event.clientX, y: event.clientY}));
    };
    this.ring.onkeydown = event => {
      if (event.key !== 'Enter') return;
      event.preventDefault();
      cluster.attempt(this.open(this.readChoice(event)));
    };
  }

  get holdsTime(): boolean {
    const isOnMessage = this.ring.querySelector('.dot:focus-visible') !== null;
    return this.isPressed || this.isOpening || this.cluster.popup.isOpen || isOnMessage;
  }

  openServer(server: string): Promise<void> {
    return this.open(chooseServer(server));
  }

  private readChoice({target}: Event): Choice | undefined {
    const element = (target as Element).closest<SVGElement>('[role=button], [data-server]');
    if (element === null) return undefined;
    const {server, link, flight} = element.dataset;
    if (server !== undefined) return chooseServer(server);
    if (link !== undefined) {
      const ends = link.split(' ') as [string, string];
      return {menuAt: frame => linkMenu(frame, ends), returnId: element.id};
    }
    const message = this.cluster.board.drawnTimeline!.flights[Number(flight)]!;
    return {menuAt: frame => messageMenu(frame, message), returnId: `ring-${message.from}`};
  }

  private async open(choice: Choice | undefined, at?: Point): Promise<void> {
    const {cluster} = this;
    if (choice === undefined || cluster.part(choice.returnId) === null) return;
    this.isOpening = true;
    const frame = await cluster.latestFrame().finally(() => { this.isOpening = false; });
    if (frame === undefined) return;
    cluster.popup.open(choice.menuAt(frame), cluster.part(choice.returnId), at);
  }
}

function chooseServer(server: string): Choice {
  return {menuAt: frame => serverMenu(frame, server), returnId: `ring-${server}`};
}
