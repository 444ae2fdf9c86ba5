/**
 * The dialog that lists a player's keys. It brings its own style, so it looks alike on every page.
 *
 * Read next: player-keys.ts, which has the texts; player-controls.js, which opens it.
 */
'use strict';
const {keyLabel} = require('./player-keys');

/** @import {KeyRow} from './player-keys' */

const FRAME = `<style>
#key-help { width: fit-content; max-width: 94vw; height: fit-content; padding: 14px 18px;
  overflow: auto; border: 1px solid var(--line); border-radius: 12px; background: var(--ground);
  color: var(--ink); font-size: 15px; }
#key-help > div { display: flex; align-items: center; justify-content: space-between; }
#key-help h2 { margin: 0; color: inherit; font-size: 17px; text-transform: none; }
#key-help :is(dl, p) { margin: 12px 0 0; }
#key-help p { max-width: 42em; }
#key-help dl { display: grid; grid-template-columns: auto 1fr; gap: 6px 12px; }
@media (min-width: 700px) { #key-help dl { grid-template-columns: auto 1fr auto 1fr; } }
#key-help dt { text-align: right; white-space: nowrap; }
#key-help dd { margin: 0; }
#key-help input { min-height: 0; }
#key-help kbd { padding: 0 .4em; border: 1px solid var(--line); border-radius: .3em;
  font: inherit; }
</style><div><h2>Keys</h2><button type="button">Close</button></div>`;
const MENU_NOTE = 'A menu shows its own keys, so 3 and then C crashes S3. ';

/**
 * @param {Element} parent
 * @param {readonly KeyRow[]} rows
 * @param {{hasLetters: boolean}} settings The dialog's checkbox changes this.
 */
function openKeyHelp(parent, rows, settings) {
  const items = rows.map(row => `<dt><kbd>${keyLabel(row)}</kbd></dt><dd>${row.does}</dd>`);
  const hasServerMenus = rows.some(row => row.needs === 'openServer');
  const dialog = document.createElement('dialog');
  dialog.id = 'key-help';
  dialog.ariaLabel = 'Keys';
  dialog.innerHTML = `${FRAME}<dl>${items.join('')}</dl>
<p>${hasServerMenus ? MENU_NOTE : ''}Tab moves the focus, and Enter presses whatever has it.</p>
<p><label><input type="checkbox"${settings.hasLetters ? ' checked' : ''}>
Use letters and digits as keys</label></p>`;
  dialog.onchange = () => { settings.hasLetters = !settings.hasLetters; };
  dialog.querySelector('button')?.addEventListener('click', () => dialog.close());
  dialog.onclose = () => dialog.remove();
  parent.append(dialog);
  dialog.showModal();
}

module.exports = {openKeyHelp};
