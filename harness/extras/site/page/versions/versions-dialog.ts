/**
 * The dialog "Your work": the versions with their differences, and the download.
 *
 * Read next: version-store.ts; difference-view.ts.
 */
import {
  button, closeDialog, makeTag, paragraph, showDialog,
} from '../../../../tutor/player/page/elements';
import {SKELETON} from '../editor';
import type {Editor} from '../editor';
import {downloadBackup} from '../hand-in';
import {drawOpenButtons} from '../open-work';
import type {SavedWork} from '../saved-work';
import {drawDifference} from './difference-view';
import type {StoredVersion} from './version-store';

interface Workplace {
  readonly work: SavedWork;
  readonly editor: Editor;
}

export function showVersions(page: Workplace): void {
  const {work} = page;
  const rows = work.versions.list().map((version, position) =>
    drawVersion(page, version, {isOpen: position === 0}));
  showDialog('Your work',
    describeStorage(),
    drawDownload(work),
    makeTag('h3', {className: 'work-heading'}, 'Versions'),
    makeTag('p', {className: 'work-note'},
      'A version is kept when a step passes, and before a large deletion.'),
    makeTag('div', {}, ...rows));
}

function describeStorage(): HTMLElement {
  const risk = makeTag('span', {}, 'which may clear it when the disk is nearly full.');
  navigator.storage?.persisted?.().then(isLasting => {
    if (isLasting) risk.textContent = 'which has granted it lasting storage.';
  }).catch(() => undefined);
  return paragraph('Your work is stored only in this browser, ', risk,
    ' Safari clears it after a week without a visit, so download your work now and then.');
}

function drawDownload(work: SavedWork): HTMLElement {
  const note = makeTag('span', {className: 'work-note', role: 'status'}, describeDownload(work));
  const download = (): void => {
    downloadBackup(work);
    note.textContent = describeDownload(work);
  };
  return makeTag('div', {className: 'row'},
    button('Download all my work', download, 'primary'), drawOpenButtons(work), note);
}

function describeDownload({downloadedMs}: SavedWork): string {
  if (downloadedMs === undefined) return 'Not downloaded yet';
  return `Last downloaded ${formatTime(downloadedMs)}`;
}

function drawVersion(
  page: Workplace, version: StoredVersion, {isOpen}: {readonly isOpen: boolean},
): HTMLElement {
  const summary = makeTag('summary', {},
    makeTag('span', {className: `version-${version.kind}`}, version.title),
    makeTag('code', {}, Object.keys(version.texts).join(', ')),
    makeTag('time', {}, formatTime(version.atMs)));
  const body = makeTag('div', {});
  const row = makeTag('details', {className: 'version', open: isOpen}, summary, body);
  const fill = (): void => body.replaceChildren(...drawChanges(page, version));
  summary.onclick = fill;
  if (isOpen) fill();
  return row;
}

function drawChanges(page: Workplace, {key, texts}: StoredVersion): readonly HTMLElement[] {
  const {work, editor} = page;
  const changed = Object.entries(texts).filter(([name, text]) => text !== work.texts[name]);
  const restore = button('Restore', async () => {
    const names = work.replaceAll(texts, 'Before a version was restored');
    closeDialog();
    const shown = names.find(name => name === editor.name) ?? names[0];
    if (shown !== undefined) await editor.goTo(SKELETON + shown);
  });
  const discard = button('Delete', () => {
    if (!confirm('Delete this version for good?')) return;
    work.deleteVersion(key);
    showVersions(page);
  });
  restore.disabled = changed.length === 0;
  const note = restore.disabled
    ? 'Your files are the same as in this version.'
    : 'Restoring makes these changes. Your current text becomes a version.';
  const controls = makeTag('div', {className: 'row'},
    restore, makeTag('span', {className: 'work-note'}, note), discard);
  const differences = changed.map(([name, text]) =>
    drawDifference(name, work.texts[name] ?? '', text));
  return [controls, ...differences];
}

export function formatTime(ms: number): string {
  return new Date(ms).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'short'});
}
