/**
 * How many files of a copy are made from files that the kit's last commit does not have like that.
 *
 * A copy is made from the folder as it is, so an edit that was only tried goes out with it.
 * Promises: 0 where nobody can tell: the kit is no clone, or git is not there.
 * Read next: copy-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import type {KitPath} from '../parts/declaration';
import {runUserGit} from '../system/user-git';

/** The copy has others of these names. */
const NOT_TAKEN = new Set<KitPath>(['.gitignore', 'README.md']);

/**
 * @param files of the copy.
 * @param isUnlocked whether a file of the skeleton is the reference's: 'log.ts'.
 */
export function countUncommitted(
  files: Pick<ReadonlyMap<KitPath, unknown>, 'has'>, isUnlocked: (file: string) => boolean,
  kit = root,
): number {
  return changedIn(kit).filter(changed => {
    if (!changed.startsWith('reference/')) return files.has(changed) && !NOT_TAKEN.has(changed);
    const file = changed.slice('reference/'.length);
    return isUnlocked(file) || files.has(`harness/raft/finished/${file}`);
  }).length;
}

/** Edited or new since the last commit. */
function changedIn(kit: string): readonly KitPath[] {
  // A package of the kit may lie in a repository that is not its own.
  if (!fs.existsSync(path.join(kit, '.git'))) return [];
  const {output = ''} =
    runUserGit(kit, ['status', '--porcelain', '-z', '--no-renames', '--untracked-files=all']);
  // Each is 'XY name', with two letters for what became of it.
  return output.split('\0').filter(Boolean).map(line => line.slice(3));
}
