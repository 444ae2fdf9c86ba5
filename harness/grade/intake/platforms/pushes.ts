/**
 * Pushes to git repositories: 'raft-ada_pushed_2026-11-03T21-04-00Z.tgz', one archive per push.
 *
 * docs/examples/github-pushes.sh writes these. The time is the server's, in UTC.
 * Promises: a repository has the same name and account here as in a folder of clones.
 * Read next: platform.ts; gradebook/grading/push-history.ts.
 */
import path from 'node:path';
import {repositoryPrefix} from './labels';
import type {Platform} from './platform';

const PUSH = /^(.+)_pushed_(\d{4}-\d\d-\d\d)T(\d\d)-(\d\d)-(\d\d)Z\.tgz$/s;

/** The script writes this file if the time in the archive's name is an estimate. */
export function estimateMarkOf(archive: string): string {
  return path.join(path.dirname(archive), `.${path.basename(archive)}.estimated`);
}

export const PUSHES: Platform = {
  title: 'github-pushes.sh', example: 'raft-ada_pushed_2026-11-03T21-04-00Z.tgz',
  alike: /_pushed_\d/, isDistinct: true,
  read(entries, _folder, records) {
    const pushes = entries.flatMap(entry => {
      const [, owner, day, hour, minute, second] = PUSH.exec(entry.name) ?? [];
      const attemptAt = `${day}T${hour}:${minute}:${second}Z`;
      if (owner === undefined || !entry.isFile() || Number.isNaN(Date.parse(attemptAt))) return [];
      return [{entry, owner, submission: owner, file: entry.name, attemptAt}];
    });
    const repositories = [...new Set(pushes.map(({owner}) => owner))];
    const prefix = repositoryPrefix(repositories, records);
    return pushes.map(push => ({
      ...push, platformName: {platform: 'clones' as const, name: push.owner.slice(prefix.length)},
    }));
  },
};
