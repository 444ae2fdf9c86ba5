/**
 * The script of a graded page with recordings. It puts a player in the place of each still picture.
 *
 * Promises: a recording that cannot be read leaves its picture as it is.
 * Read next: small-player.ts; gradebook/reports/html/run-figure.ts, which writes the elements.
 */
import {unpackRuns} from '../../../feedback/picture/unpacked-runs';
import {button, makeTag} from './elements';
import type {FilmRun} from './film-show';
import {mountPlayer} from './small-player';

async function replaceStill(figure: HTMLElement): Promise<void> {
  const {recording = '', size, claim} = figure.dataset;
  const runs = await unpackRuns(recording);
  const stage = makeTag('div', {className: 'stage'});
  const still = [...figure.children];
  figure.replaceChildren(stage);
  try {
    if (size === 'large') {
      mountPlayer(stage, {runs, step: 0, caption: claim, takesFocus: true});
      return;
    }
    mountPlayer(stage, {runs, step: Infinity, isSmall: true});
    figure.append(button('Watch it large', () => openLarge(runs, claim), 'link'));
  } catch {
    figure.replaceChildren(...still);
  }
}

function openLarge(runs: readonly FilmRun[], caption: string | undefined): void {
  const stage = makeTag('div', {className: 'stage'});
  const title = makeTag('h2', {id: 'dialog-title'}, 'The run that failed');
  const bar = makeTag('div', {className: 'bar'}, title, button('Close', () => dialog.close()));
  const dialog: HTMLDialogElement = makeTag('dialog', {ariaLabel: title.textContent}, bar, stage);
  document.body.append(dialog);
  dialog.showModal();
  const mounted = mountPlayer(stage, {runs, caption, step: 0, takesFocus: true});
  dialog.onclose = () => {
    mounted.destroy();
    dialog.remove();
  };
}

// A player measures its element, and a figure in a folded card or another tab has no size.
const observer = new ResizeObserver(changes => {
  for (const {target, contentRect} of changes) {
    if (contentRect.width === 0) continue;
    observer.unobserve(target);
    replaceStill(target as HTMLElement).catch(() => undefined);
  }
});
for (const figure of document.querySelectorAll('[data-recording]')) observer.observe(figure);
