/**
 * The files that are older than two of the checks, as old-files.txt lists them.
 *
 * Their comments may open with any word, and their JavaScript needs no types. All other files get
 * every check, so nobody has to list a new one. The list only shrinks.
 */
import type {KitPath} from '../../../../harness/parts/declaration';
import {isKitFile, readKitFile} from '../../../../harness/parts/kit-files';

const LIST = 'tests/kit/house/lint/old-files.txt';

export function readOldFiles(): ReadonlySet<KitPath> {
  return new Set(readKitFile(LIST).trim().split(/\r?\n/));
}

/** A new file with the name of a stale entry would escape the checks. Returns '' if none is. */
export function describeStaleEntries(oldFiles = readOldFiles()): string {
  const advice = 'If it has moved, change its line. Otherwise delete the line.';
  return [...oldFiles]
    .filter(file => !isKitFile(file))
    .map(file => `${LIST}: there is no file ${file}. ${advice}`)
    .join('\n');
}
