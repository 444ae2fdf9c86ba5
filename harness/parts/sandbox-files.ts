/**
 * The files of the kit that a submission sees in the grader's sandbox, as the parts declare them.
 *
 * Read next: grade/sandbox/guest-package.ts, which packs them.
 */
import {allParts} from './all-parts';
import type {KitPath} from './declaration';
import {liesIn, listKitFiles} from './kit-files';

export function sandboxFolders(): readonly KitPath[] {
  return allParts().flatMap(({inSandbox = []}) => inSandbox).sort();
}

export function sandboxFiles(): readonly KitPath[] {
  const trusted = allParts().flatMap(({outsideSandbox = []}) => outsideSandbox);
  return sandboxFolders().flatMap(listKitFiles)
    .filter(file => !trusted.some(place => liesIn(file, place)));
}
