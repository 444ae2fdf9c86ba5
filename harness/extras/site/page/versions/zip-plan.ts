/**
 * Decides what becomes of each file of a zip that a student opens.
 *
 * Promises: a file without work of hers replaces nothing. Her work is replaced only if she agrees.
 * Read next: given-texts.ts; ../open-work.ts, which asks her.
 */
import type {Texts} from '../../site-data';
import type {Backup} from './backup-zip';
import {hasGivenCode, hasWork, isSameText} from './given-texts';

/** A file that brings nothing new is in none of these lists. */
export interface ZipPlan {
  /** The browser has no work in these files. */
  readonly arriving: string[];
  /** The browser and the zip have different work in these. */
  readonly conflicting: string[];
  /** The browser has her code in these, and the zip has the given code with other comments. */
  readonly spared: string[];
}

export function planZip(
  {files, untouched = []}: Pick<Backup, 'files' | 'untouched'>,
  browser: {readonly texts: Texts; readonly given: Texts},
): ZipPlan {
  const plan: ZipPlan = {arriving: [], conflicting: [], spared: []};
  for (const [name, zipped] of Object.entries(files)) {
    if (untouched.includes(name)) continue;
    const current = browser.texts[name];
    const given = browser.given[name];
    if (current === undefined) {
      plan.arriving.push(name);
      continue;
    }
    if (!hasWork(zipped, given) || isSameText(zipped, current)) continue;
    if (!hasWork(current, given)) plan.arriving.push(name);
    else if (hasGivenCode(zipped, given) && !hasGivenCode(current, given)) plan.spared.push(name);
    else plan.conflicting.push(name);
  }
  return plan;
}
