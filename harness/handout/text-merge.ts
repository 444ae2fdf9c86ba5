/**
 * Merges two changed versions of a text, line by line, as git does.
 *
 * Read next: merge-release.ts; pages/own-pages.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../system/remove-folder.js';
import {makeTemporaryFolder} from '../system/temporary-folder';
import {GitFailed, runGit} from './copy-git';
import {withUnixLines} from './release-record';

export interface TextVersions {
  readonly own: Buffer;
  /** Both other versions were made from this one. */
  readonly original: Buffer;
  readonly fresh: Buffer;
}

export interface MergedText {
  /** A conflict is written with git's markers. A binary file stays the own version. */
  readonly text: Buffer;
  readonly hasConflict: boolean;
}

/** @param prefersFresh lets the fresh version win each conflict. @throws PlaceRefused */
export function mergeTexts(versions: TextVersions, {prefersFresh = false} = {}): MergedText {
  const {own, original, fresh} = versions;
  if ([own, original, fresh].some(text => text.includes(0))) return {text: own, hasConflict: true};
  const folder = makeTemporaryFolder('flotilla-merge-');
  // These names label the two sides of a conflict.
  const textsByName = {yours: own, original, kit: fresh};
  let hasConflict = false;
  try {
    for (const [name, text] of Object.entries(textsByName)) {
      fs.writeFileSync(path.join(folder, name), withUnixLines(text), 'latin1');
    }
    try {
      const preference = prefersFresh ? ['--theirs'] : [];
      runGit(folder, ['merge-file', ...preference, ...Object.keys(textsByName)]);
    } catch (error) {
      if (!(error instanceof GitFailed)) throw error;
      hasConflict = true;
    }
    return {text: fs.readFileSync(path.join(folder, 'yours')), hasConflict};
  } finally {
    removeFolder(folder);
  }
}
