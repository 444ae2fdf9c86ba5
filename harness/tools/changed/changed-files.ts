/**
 * Asks git which files have changed. A renamed file counts under both of its names.
 *
 * Read next: changed-choice.ts.
 */
import type {KitPath} from '../../parts/declaration';
import {runUserGit} from '../../system/user-git';
import {WrongUse} from '../../system/wrong-use';

/**
 * Lists the uncommitted files, and those that were committed since HEAD parted from `commit`.
 * @throws WrongUse
 */
export function listChangedFiles(kit: string, commit = 'HEAD'): readonly KitPath[] {
  const list = (command: string, ...words: readonly string[]): readonly string[] => {
    const {output, said} = runUserGit(kit, [command, '-z', ...words]);
    if (output === undefined) throw new WrongUse(`--changed needs a git clone of the kit: ${said}`);
    return output.split('\0').filter(file => file !== '');
  };
  // An installed kit may lie in an ignored folder of somebody else's repository.
  if (list('ls-files', '--', 'harness').length === 0) {
    throw new WrongUse('--changed needs a git clone of the kit: git does not track this folder');
  }
  const files = new Set([
    ...list('diff', '--name-only', '--no-renames', '--relative', findBase(kit, commit), '--'),
    // A link to node_modules is no folder, so .gitignore may miss it.
    ...list('ls-files', '--others', '--exclude-standard', '--exclude=/node_modules'),
  ]);
  return [...files].sort();
}

function findBase(kit: string, commit: string): string {
  const {output} = runUserGit(kit, ['merge-base', '--', commit, 'HEAD']);
  if (output !== undefined) return output.trim();
  throw new WrongUse(
    `--changed takes a commit of this history, such as main or HEAD~2, not "${commit}"`);
}
