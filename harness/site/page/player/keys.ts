/**
 * A player's keys, and their help. They work wherever the focus is, except in a dialog or a text.
 *
 * Promises: keys act in the order in which they were pressed, even while a menu is still opening.
 * Read next: player.ts; popup.ts, whose items have keys of their own.
 */
import {makeTag, paragraph} from '../elements';
import {rulesMenu} from './menus';
import {MOVES} from './moves';
import type {Player} from './player';

export interface KeyRow {
  /** These are values of KeyboardEvent.key, with letters in lower case. */
  readonly keys: readonly string[];
  /** The help shows the keys like this. By default it shows the first in upper case. */
  readonly shown?: string;
  readonly does: string;
  act(key: string): unknown;
}

/** An open menu needs these keys for itself. */
const MENU_KEYS = /^( |Arrow.*|Page.*|Home|End)$/;

export class Keys {
  /** Speech input types letters by accident, so a visitor can switch them off. */
  hasLetters = true;
  private readonly rows: readonly KeyRow[];
  private queue: Promise<unknown> = Promise.resolve();
  private isSpaceDown = false;

  constructor(private readonly player: Player, target: EventTarget, own: readonly KeyRow[] = []) {
    this.rows = [...timeKeys(player), ...moveKeys(player), ...own];
    target.addEventListener('keydown', event => this.onKeyDown(event as KeyboardEvent));
    // Firefox presses a button when Space is released.
    target.addEventListener('keyup', event => {
      if ((event as KeyboardEvent).key === ' ' && this.isSpaceDown) event.preventDefault();
      this.isSpaceDown = false;
    });
  }

  /** Keys act only after this work is done. */
  holdUntil(work: Promise<unknown>): void {
    this.queue = work.catch(() => undefined);
  }

  makeHelp(): readonly HTMLElement[] {
    const items = this.rows.flatMap(({keys, shown = keys[0]!.toUpperCase(), does}) =>
      [makeTag('dt', {}, makeTag('kbd', {}, shown)), makeTag('dd', {}, does)]);
    const toggle = makeTag('input', {type: 'checkbox', checked: this.hasLetters});
    toggle.onchange = () => { this.hasLetters = toggle.checked; };
    return [
      makeTag('dl', {id: 'key-list'}, ...items),
      paragraph('A menu shows its own keys, so 3 and then C crashes S3. Tab reaches the links ' +
        'and the messages, and Enter presses whatever has the focus.'),
      paragraph(makeTag('label', {}, toggle, ' Use letters and digits as keys')),
    ];
  }

  private onKeyDown(event: KeyboardEvent): void {
    const {player} = this;
    const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    if (event.ctrlKey || event.metaKey || event.altKey || isForOthers(event)) return;
    if (/^\S$/.test(key) && !this.hasLetters) return;
    if (player.popup.isOpen && MENU_KEYS.test(key)) return;
    const isKnown = this.rows.some(row => row.keys.includes(key)) || key === 'm';
    if (!isKnown && !(key === 'Escape' && player.popup.isOpen)) return;
    event.preventDefault();
    this.isSpaceDown = key === ' ';
    if (event.repeat && key.length === 1) return;
    const pressed = this.queue.then(() => this.press(key));
    this.queue = pressed.catch(() => undefined);
    player.attempt(pressed);
  }

  private async press(key: string): Promise<void> {
    const {player, player: {popup}} = this;
    if (popup.isOpen) {
      if (await popup.chooseByKey(key)) return;
      popup.leave();
      if (key === 'Escape') return;
      // The key was meant for the chosen server, and must not hit the leader instead.
      if (/^[a-z]$/.test(key)) return player.say(`That menu has no ${key.toUpperCase()} now.`);
    }
    await this.rows.find(row => row.keys.includes(key))?.act(key);
  }
}

/** A dialog keeps its keys, unless the player is inside it. */
function isForOthers(event: KeyboardEvent): boolean {
  const target = event.target as Element;
  return target.closest('dialog, textarea, [contenteditable], [type=text], [type=search]') !== null;
}

function timeKeys(player: Player): readonly KeyRow[] {
  const {playback, transport} = player;
  return [
    {keys: [' '], shown: 'Space', does: 'Play or pause', act: () => playback.toggle()},
    {keys: ['ArrowRight', 'PageDown'], shown: '→', does: 'Step forward (also Page Down)',
      act: () => playback.step(1)},
    {keys: ['ArrowLeft', 'PageUp'], shown: '←', does: 'Step back (also Page Up)',
      act: () => playback.step(-1)},
    {keys: ['Home', 'End'], shown: 'Home End', does: 'Go to the beginning or the end',
      act: key => transport.seek(key === 'Home' ? 0 : Infinity)},
    {keys: ['+', '=', '-'], shown: '+ −', does: 'Play faster or more slowly',
      act: key => transport.changeSpeed(key === '-' ? -1 : 1)},
    {keys: ['t'], does: 'Take a lecture over, or go back to it',
      act: () => player.film === undefined ? player.goBack() : player.takeOver()},
  ];
}

function moveKeys(player: Player): readonly KeyRow[] {
  const openRules = async (): Promise<void> => {
    const frame = await player.latestFrame();
    if (frame === undefined || player.live?.code === 'own') return;
    player.popup.open(rulesMenu(frame), player.part('write'));
  };
  return [
    {keys: [...'123456789'], shown: '1 … 9', does: 'Open the menu of that server',
      act: key => player.ringMenu.openServer(`S${key}`)},
    {keys: ['w'], does: 'Write a value to the leader', act: () => player.move(MOVES.write)},
    {keys: ['c'], does: 'Crash the leader', act: () => player.move(MOVES.crash)},
    {keys: ['x'], does: 'Cut the leader off', act: () => player.move(MOVES.cutOff)},
    {keys: ['e'], does: 'Let a follower start an election', act: () => player.move(MOVES.timeOut)},
    {keys: ['s'], does: 'Split the cluster in two', act: () => player.move(MOVES.split)},
    {keys: ['r'], does: 'Repair all servers and links', act: () => player.move(MOVES.repair)},
    {keys: ['o'], does: 'Switch a rule off or on', act: openRules},
  ];
}
