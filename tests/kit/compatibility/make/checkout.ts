/**
 * Checks out a commit of this repository, and installs its packages.
 *
 * Read next: make.ts.
 */
import {execFileSync, execSync, spawnSync} from 'node:child_process';
import {root} from '../../../../harness/host/register.js';
import {WrongUse} from '../../../../harness/system/wrong-use';

/** Returns the whole hash. @throws WrongUse */
export function findCommit(name: string, repository = root): string {
  const words = ['rev-parse', '--verify', '--quiet', `${name}^{commit}`];
  const {status, stdout} = spawnSync('git', words, {cwd: repository, encoding: 'utf8'});
  if (status !== 0) throw new WrongUse(`${repository} has no commit "${name}"`);
  return stdout.trim();
}

export function checkOut(commit: string, folder: string): void {
  execFileSync('git', ['clone', '--quiet', '--no-checkout', root, folder]);
  execFileSync('git', ['checkout', '--quiet', commit], {cwd: folder});
  // On Windows, npm is a script that only a shell can start.
  execSync('npm ci --prefer-offline --no-audit --no-fund', {cwd: folder, stdio: 'inherit'});
}
