/**
 * `flotilla update`: merges the course's repository into a student's.
 *
 * A repository that was made from a template or a zip has a history of its own, so `git pull`
 * refuses. This command first joins the two histories, without changing a file.
 * Read next: finish-update.js, for updates by zip.
 */
import {root} from '../host/register.js';
import {releaseNamedBy} from '../scenario/course/release-notes';
import {progress} from '../system/progress';
import {runUserGit} from '../system/user-git';
import {WrongUse} from '../system/wrong-use';
import {HAS_REFERENCE} from './command-words';
import {leave, print} from './leave';

export async function updateCommand(address: string): Promise<void> {
  if (HAS_REFERENCE) throw new WrongUse('update is for a student\'s copy: here, use git pull');
  // Git may ask for a password.
  progress.hide();
  print(mergeCourse(root, address));
  await leave(0);
}

/** Returns a line for the student. @throws WrongUse */
export function mergeCourse(folder: string, address: string): string {
  const git = (...words: readonly string[]): string => {
    const {output, said} = runUserGit(folder, words);
    if (output === undefined) throw new WrongUse(`git ${words[0]} failed: ${said}`);
    return output.trim();
  };
  if (git('rev-parse', '--show-prefix') !== '') {
    throw new WrongUse(
      'this folder lies inside a larger git repository, so update it from the release\'s zip');
  }
  git('fetch', '--quiet', '--', address, 'main');
  if (runUserGit(folder, ['merge-base', 'HEAD', 'FETCH_HEAD']).output === undefined) {
    const [start] = git('rev-list', 'FETCH_HEAD').split('\n')
      .map(commit => ({commit, changes: git('diff', '--name-only', 'HEAD', commit).split('\n')}))
      .filter(({changes}) => changes.every(file => releaseNamedBy(file) === undefined))
      .sort((a, b) => a.changes.length - b.changes.length);
    if (start === undefined) {
      throw new WrongUse(`${address} does not have your release: update with the zip`);
    }
    git('merge', '--strategy=ours', '--allow-unrelated-histories', '--no-edit', start.commit);
  }
  const before = git('rev-parse', 'HEAD');
  git('merge', '--no-edit', 'FETCH_HEAD');
  const notes = git('diff', '--name-only', before, 'HEAD').split('\n').filter(releaseNamedBy);
  return notes.length === 0 ? 'You have the newest release.'
    : `Updated. Run npm ci, and read ${notes.join(', ')}`;
}
