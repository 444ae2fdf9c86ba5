/**
 * The keys of marking, and the list of them that `?` shows.
 *
 * Promises: no key acts while the marker types in a field, or if a player has taken it. They can be
 * switched off, because speech input may press them by accident.
 * Read next: main.ts, which collects the shortcuts.
 */
import type {BrowserStore} from './browser-store';
import {textTag, openDialog} from './elements';

const LETTERS = 'letter keys';
const FIELDS = 'input:not([type=checkbox]), textarea, select';
const OTHER_KEYS = [
  ['↓ ↑ or j k', 'in the code: go to the next or the previous line'],
  ['Enter', 'on a line: comment on it. In a mark: save it, or go to its empty reason'],
  ['Ctrl+Enter or ⌘+Enter', 'save a comment'],
  ['↓', 'at the end of a text: go to the rubric and the earlier texts'],
  ['Esc', 'leave a field, and keep its text'],
] as const;

export interface Shortcut {
  readonly key: string;
  /** The keys that act, if `key` only names them. */
  readonly pattern?: RegExp;
  readonly effect: string;
  /** A shortcut with a label also has a button in the toolbar. */
  readonly label?: string;
  act(key: string): unknown;
}

/** Returns the shortcuts together with `?`. */
export function bindKeys(ofPage: readonly Shortcut[], store: BrowserStore): readonly Shortcut[] {
  const shortcuts: readonly Shortcut[] = [
    ...ofPage,
    {key: '?', effect: 'show this list', label: 'Keys', act: () => showKeys(shortcuts, store)},
  ];
  addEventListener('keydown', event => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    if (isForPlayer(event)) return;
    const target = event.target as HTMLElement;
    if (event.key === 'Escape' && target.matches('select')) target.blur();
    if (target.matches(FIELDS) || store.read(LETTERS) === 'off') return;
    const shortcut = shortcuts
      .find(({key, pattern}) => key === event.key || pattern?.test(event.key));
    if (shortcut === undefined || document.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    shortcut.act(event.key);
  });
  return shortcuts;
}

/** A player's help is a dialog in a shadow root, where no selector finds it. */
function isForPlayer(event: KeyboardEvent): boolean {
  const isInDialog = event.composedPath().some(node => node instanceof HTMLDialogElement);
  return event.defaultPrevented || isInDialog;
}

function showKeys(shortcuts: readonly Shortcut[], store: BrowserStore): void {
  const keys = [...shortcuts.map(({key, effect}) => [key, effect] as const), ...OTHER_KEYS];
  const items = keys.flatMap(([key, effect]) =>
    [textTag('dt', {}, textTag('kbd', {}, key)), textTag('dd', {}, effect)]);
  const toggle = textTag('input', {type: 'checkbox', checked: store.read(LETTERS) !== 'off'});
  toggle.onchange = () => store.write(LETTERS, toggle.checked ? 'on' : 'off');
  openDialog('Keys', textTag('dl', {className: 'facts'}, ...items),
    textTag('label', {}, toggle, ' Use the single letters and digits'));
}
