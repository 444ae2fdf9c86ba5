/**
 * Words the end of a command: what to upload, or which items stand in the way.
 *
 * Promises: it advises an upload only if no item can change a grade in those files.
 * Read next: upload-files.ts, which chooses the files; items/result-items.ts.
 */
import {TOTALS_FILE} from '../reports/formats/totals-csv';
import type {Item} from '../reports/items/item';
import {countDoubts, listDoubts} from '../reports/items/withholding';
import type {UploadFiles} from './upload-files';

const KINDS_SHOWN = 3;

export function saysUpload(items: readonly Item[], upload: UploadFiles | undefined): boolean {
  if (upload === undefined || upload.instead !== undefined) return false;
  return listDoubts(items, upload).length === 0;
}

export function adviseInCourse(
  items: readonly Item[], upload: UploadFiles | undefined, outShown: string,
): string {
  const doubts = listDoubts(items, upload);
  const check = `${countDoubts(doubts)} (${nameKinds(doubts)}). Check course status`;
  if (upload !== undefined && upload.instead === undefined) {
    const verb = saysUpload(items, upload) ? 'Upload' : `${check} before you upload`;
    return `${verb} ${upload.shown}`;
  }
  const next = upload?.instead ?? `See ${outShown}/${TOTALS_FILE}`;
  return doubts.length === 0 ? next : `${check}. ${next}`;
}

function nameKinds(items: readonly Item[]): string {
  const kinds = [...new Set(items.map(({kind}) => kind))];
  const more = kinds.length - KINDS_SHOWN;
  return kinds.slice(0, KINDS_SHOWN).join(', ') + (more > 0 ? ' and others' : '');
}

/** @param file is the gradebook, if `isGradebook` is true, and otherwise the table of totals. */
export function adviseWithoutCourse(
  doubts: readonly Item[], file: string, {isGradebook}: {readonly isGradebook: boolean},
): string {
  const check = `${countDoubts(doubts)}. Check the class page`;
  if (isGradebook) {
    if (doubts.length === 0) return `The gradebook to upload is ${file}`;
    return `${check} before you upload ${file}`;
  }
  return `${doubts.length === 0 ? '' : `${check}. `}The grades are in ${file}`;
}
