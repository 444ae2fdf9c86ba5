/**
 * Runs git as the user would: with their settings, their credentials and the folders they trust.
 *
 * Read next: handout/copy-git.ts, which runs it without their settings.
 */
import {spawnSync} from 'node:child_process';

interface GitAnswer {
  /** Undefined if git failed, or is not installed. */
  readonly output: string | undefined;
  /** The reason for a failure, on one line. */
  readonly said: string;
}

export function runUserGit(folder: string, words: readonly string[]): GitAnswer {
  const {status, stdout, stderr, error} = spawnSync('git', words, {
    cwd: folder, encoding: 'utf8', maxBuffer: Infinity,
    env: {...process.env, GIT_OPTIONAL_LOCKS: '0'},
  });
  if (error !== undefined) return {output: undefined, said: 'git is not installed'};
  const said = (stderr || stdout).replace(/\s+/g, ' ').trim();
  return {output: status === 0 ? stdout : undefined, said};
}
