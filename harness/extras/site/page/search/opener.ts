/**
 * Opens the search's dialog, and loads the search when it is first used.
 *
 * Promises: the dialog takes the focus at once, so no typed letter reaches a player. It opens with
 * the tab's last query, which is selected so that typing replaces it.
 * Read next: dialog.html; main.ts.
 */
import {isForInputMethod} from '../../../../feedback/picture/input-method';
import {byId} from '../../../../tutor/player/page/elements';
import {loadScriptOnce} from '../pieces';
import {tryStorage} from '../versions/mirrored-storage';

const QUERY_KEY = 'flotilla-search';
const KEEPS_ITS_KEYS = 'dialog, textarea, select, [contenteditable], input:not([type=range], ' +
  '[type=checkbox], [type=radio])';

export function offerSearch(): void {
  const button = byId('search-open');
  button.onclick = openSearch;
  addEventListener('keydown', event => {
    if (!isSearchKey(event) || event.defaultPrevented) return;
    // An embedded or presented lecture has no header.
    if (button.offsetParent === null || isKeptByFocus(event)) return;
    event.preventDefault();
    openSearch();
  });
}

function isSearchKey({key, ctrlKey, metaKey}: KeyboardEvent): boolean {
  return key === (ctrlKey || metaKey ? 'k' : '/');
}

/** A figure's player is in a shadow root, which hides its elements from `event.target`. */
function isKeptByFocus(event: KeyboardEvent): boolean {
  return event.composedPath()
    .some(place => place instanceof Element && place.matches(KEEPS_ITS_KEYS));
}

function openSearch(): void {
  if (document.getElementById('search') === null) addDialog();
  byId<HTMLDialogElement>('search').showModal();
  selectLastQuery();
  void loadSearch();
}

function selectLastQuery(): void {
  const field = byId<HTMLInputElement>('search-words');
  // The browser may have kept this page while the visitor searched on another one.
  const query = tryStorage(() => sessionStorage.getItem(QUERY_KEY)) ?? field.value;
  if (query !== field.value) {
    field.value = query;
    field.dispatchEvent(new Event('input'));
  }
  field.select();
}

function addDialog(): void {
  document.body.append(byId<HTMLTemplateElement>('search-template').content);
  const dialog = byId<HTMLDialogElement>('search');
  const field = byId<HTMLInputElement>('search-words');
  field.addEventListener('input', () => {
    tryStorage(() => sessionStorage.setItem(QUERY_KEY, field.value));
  });
  byId('search-close').onclick = () => dialog.close();
  // A press on the backdrop has the dialog as its target.
  dialog.onclick = ({target}) => {
    if (target === dialog) dialog.close();
  };
  dialog.onkeydown = event => {
    if (isForInputMethod(event)) return;
    const isLoading = field.oninput === null;
    if (event.key === 'Enter' && event.target === field && isLoading) void followFirstHit(field);
    // Escape would first empty the field.
    if (event.key !== 'Escape') return;
    event.preventDefault();
    dialog.close();
  };
}

/** Waits for the search, and does nothing if the visitor has typed on or left meanwhile. */
async function followFirstHit(field: HTMLInputElement): Promise<void> {
  const query = field.value;
  await loadSearch();
  if (field.value === query) document.querySelector<HTMLElement>('#search[open] li a')?.click();
}

async function loadSearch(): Promise<void> {
  const status = byId('search-status');
  if (byId('search-words').oninput === null) status.textContent = 'Loading the search…';
  try {
    await loadScriptOnce('passages');
    await loadScriptOnce('search');
  } catch (error) {
    status.textContent = (error as Error).message;
  }
}
