/**
 * Finds the versions of each lab in the pushes to a repository.
 *
 * Promises: a push that leaves a lab's files alone makes no new version of that lab.
 * Read next: intake/platforms/pushes.ts; engine/lab-files.ts, which says what a lab's files are.
 */
import {labFilesOf} from './engine/lab-files';
import type {SubmissionFound} from './found';
import {isPushed, Refused, takenOrRefused} from './intake/submission';
import type {Submission} from './intake/submission';

export interface Push {
  /** The repository as this push left it. */
  readonly submission: Submission;
  /** ISO 8601. */
  readonly pushedAt: string;
  readonly labFiles: SubmissionFound['labFiles'];
}

export interface PushedVersion {
  /** The digest of the lab's files. */
  readonly digest: string;
  /** The push that brought these files. */
  readonly first: Push;
  /** The last push before they changed again. */
  readonly last: Push;
}

/** Returns the pushes that can be read, the oldest first. Other submissions have none. */
export async function readPushes(repository: Submission): Promise<readonly Push[]> {
  if (!isPushed(repository)) return [];
  const pushes: Push[] = [];
  for (const attempt of repository.attempts ?? [repository]) {
    const submission = {...repository, ...attempt};
    const taken = await takenOrRefused(submission);
    if (taken instanceof Refused) continue;
    pushes.push({submission, pushedAt: attempt.attemptAt!, labFiles: labFilesOf(taken)});
  }
  return pushes;
}

/** Returns the oldest version first. Files that come back later are there a second time. */
export function pushedVersions(pushes: readonly Push[], lab: number): readonly PushedVersion[] {
  const versions: PushedVersion[] = [];
  for (const push of pushes) {
    const {digest} = push.labFiles[lab]!;
    const isUnchanged = versions.at(-1)?.digest === digest;
    const first = isUnchanged ? versions.pop()!.first : push;
    versions.push({digest, first, last: push});
  }
  return versions;
}
