/** Two people work in two git clones of a trial course, and one pulls from the other. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import type {TrialCourse} from './trial-course';

/** Git for Windows converts line ends by default, and so does this one. */
const SETTINGS = [
  'user.name=Tester', 'user.email=tester@school.example', 'core.autocrlf=true',
  'core.safecrlf=false', 'commit.gpgsign=false',
].flatMap(setting => ['-c', setting]);

export function git(folder: string, ...words: readonly string[]): string {
  return execFileSync('git', [...SETTINGS, ...words],
    {cwd: folder, encoding: 'utf8', stdio: 'pipe'});
}

export function commitAll(folder: string): void {
  git(folder, 'add', '-A');
  git(folder, 'commit', '-qm', 'Work', '--allow-empty');
}

/** Afterwards the trial course is the assistant's clone, which has the work of both. */
export async function expectClonesToMerge(
  trial: TrialCourse, byInstructor: () => Promise<unknown>, byAssistant: () => Promise<unknown>,
  way: '--no-rebase' | '--rebase' = '--no-rebase',
): Promise<void> {
  const [home, clone] = [trial.folder, trial.at('assistant')];
  git(home, 'init', '-q');
  commitAll(home);
  git(home, 'clone', '-q', '.', clone);
  await byInstructor();
  commitAll(home);
  trial.folder = clone;
  await byAssistant();
  commitAll(clone);
  git(clone, 'pull', '-q', '--no-edit', way);
  const tracked = git(clone, 'ls-files', 'results', 'marking').trim().split('\n');
  expect(tracked.filter(file => !/^results\/failures\/|^marking\/\.gitignore$/.test(file)))
    .to.deep.equal(['results/.gitattributes', 'results/.gitignore', 'results/journal.jsonl']);
}
