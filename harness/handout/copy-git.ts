/**
 * Runs git on the repository of a students' copy.
 *
 * Promises: nobody's own settings count, so names, dates and line ends are the same everywhere.
 * Read next: write-copy.ts; releases.ts.
 */
import {spawnSync} from 'node:child_process';
import path from 'node:path';
import type {KitPath} from '../parts/declaration';

/** There can be no copy at this place. One line, for exit code 2. */
export class PlaceRefused extends Error {
  override readonly name = 'WrongUse';
}

export class GitFailed extends Error {
  constructor(words: readonly string[], readonly said: string) {
    super(`git ${words.join(' ')}: ${said}`);
  }
}

export const RELEASE_AUTHOR = {name: 'Flotilla', email: 'flotilla@localhost'};
const DATE = '2026-01-01T00:00:00Z';
const OUTPUT_MAX = 1024 * 1024 * 1024;

/** @throws GitFailed, or PlaceRefused if there is no git. */
export function runGit(folder: string, words: readonly string[]): string {
  return gitBytes(folder, words).toString('utf8').trim();
}

/** Returns the files of a commit. */
export function committedFiles(folder: string, commit: string): ReadonlyMap<KitPath, Buffer> {
  const blobs = [...runGit(folder, ['ls-tree', '-r', '-z', commit])
    .matchAll(/\d+ blob (\w+)\t([^\0]+)/g)];
  const output = gitBytes(folder, ['cat-file', '--batch'], blobs.map(([, id]) => id).join('\n'));
  // Each blob comes as the line 'id blob size', its bytes, and a line end.
  let at = 0;
  return new Map(blobs.map(([, , file = '']) => {
    const start = output.indexOf('\n', at) + 1;
    const end = start + Number(output.toString('latin1', at, start).split(' ')[2]);
    at = end + 1;
    return [file, output.subarray(start, end)];
  }));
}

export function gitBytes(folder: string, words: readonly string[], input = ''): Buffer {
  const {name, email} = RELEASE_AUTHOR;
  // The one executable file gets its mode by name, because Windows has no such bit.
  const settings = ['core.autocrlf=false', 'core.fileMode=false', 'core.quotePath=false'];
  const {status, stdout, stderr, error} = spawnSync(
    'git', [...settings.flatMap(setting => ['-c', setting]), ...words], {
      cwd: folder, input, maxBuffer: OUTPUT_MAX,
      env: {
        PATH: process.env['PATH'], SystemRoot: process.env['SystemRoot'],
        GIT_CONFIG_NOSYSTEM: '1', GIT_CONFIG_GLOBAL: path.join(__dirname, 'copy.gitconfig'),
        // Not `init --object-format`, which gits of 2020 refuse; they know no other hash anyway.
        GIT_DEFAULT_HASH: 'sha1',
        GIT_AUTHOR_NAME: name, GIT_AUTHOR_EMAIL: email, GIT_AUTHOR_DATE: DATE,
        GIT_COMMITTER_NAME: name, GIT_COMMITTER_EMAIL: email, GIT_COMMITTER_DATE: DATE,
      },
    });
  if (status === 0) return stdout;
  if (status === null && error !== undefined) {
    throw new PlaceRefused('git is needed to make a repository');
  }
  throw new GitFailed(words, stderr.toString('utf8').replace(/\s+/g, ' ').trim());
}
