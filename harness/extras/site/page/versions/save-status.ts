/**
 * Saves again whenever the browser may have dropped something, and shows whether all is saved.
 *
 * Read next: mirrored-storage.ts; versions-dialog.ts.
 */
import {button, byId, showNotice} from '../../../../tutor/player/page/elements';
import {FILE_BYTES_MOST} from '../../../../scenario/course/names-and-sizes';
import {counted} from '../../../../world/text-layout';
import {downloadBackup} from '../hand-in';
import type {SavedWork} from '../saved-work';
import {FILE, isVersionKey} from './mirrored-storage';
import type {MirroredStorage} from './mirrored-storage';

const NOT_SAVED = 'This browser is not saving your work, because its storage is blocked or full.';
const NO_ROOM = 'Your files are saved, but this browser has no room for all their versions. ' +
  'Delete some, or download them before you leave.';
/** A browser sends no event when it clears its storage. */
const CHECK_EVERY_MS = 10_000;

export function keepWorkSaved(work: SavedWork, storage: MirroredStorage): void {
  const show = (): void => showStatus(work, storage.unsavedKeys);
  storage.onSave(show);
  for (const type of ['focus', 'pageshow', 'pagehide', 'visibilitychange']) {
    addEventListener(type, () => storage.save());
  }
  setInterval(() => storage.save(), CHECK_EVERY_MS);
  addEventListener('storage', ({key}) => {
    // An event without a key means that another tab has cleared the storage.
    if (key === null) return storage.save();
    // Two tabs with a full storage would answer each other's saves forever.
    storage.catchUp();
    show();
  });
  addEventListener('beforeunload', event => {
    storage.save();
    const isAtRisk = storage.unsavedKeys.some(key => key.startsWith(FILE) || isVersionKey(key));
    if (isAtRisk) event.preventDefault();
  });
  work.onConflict = name =>
    showNotice(`Two tabs changed ${name} at once. The other text is among your versions.`);
  // Firefox asks for permission, so a visitor who only reads is left alone.
  work.onOwnEdit = () => {
    work.onOwnEdit = undefined;
    navigator.storage?.persist?.().catch(() => false);
  };
  show();
}

function showStatus(work: SavedWork, unsavedKeys: readonly string[]): void {
  const {count} = work.versions;
  let label = count === 0 ? 'Saved' : `Saved · ${counted(count, 'version')}`;
  let warning = warnOfSize(work);
  if (!unsavedKeys.every(isVersionKey)) {
    label = 'Not saved';
    warning = NOT_SAVED;
  } else if (unsavedKeys.length > 0) {
    label = `${counted(unsavedKeys.length, 'version')} not saved`;
    warning = NO_ROOM;
  }
  byId('saved').textContent = label;
  const banner = byId('unsaved');
  // A screen reader would read the warning out again at each change.
  if (banner.dataset['warning'] === warning) return;
  banner.dataset['warning'] = warning;
  if (warning === '') banner.replaceChildren();
  else banner.replaceChildren(warning, button('Download all my work', () => downloadBackup(work)));
}

function warnOfSize(work: SavedWork): string {
  const encoder = new TextEncoder();
  for (const [name, text] of Object.entries(work.texts)) {
    if (encoder.encode(text).length <= FILE_BYTES_MOST) continue;
    return `${name} is too large to hand in. A file may have ${FILE_BYTES_MOST / 1024} KiB.`;
  }
  return '';
}
