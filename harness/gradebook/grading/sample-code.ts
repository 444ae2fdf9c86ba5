/**
 * Recognises the code of the bundled samples, which is the kit's own and needs no sandbox.
 *
 * The files decide, and not their place, because a course keeps copies of them.
 * Read next: sandbox-tier.ts, which asks only on a machine without a secure sandbox.
 */
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {writeFilesInto} from '../../system/write-files';
import {submissionAt} from '../../grade/intake/class-folder';
import {Refused, take, takenOrRefused} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import {samplesFolder} from './make-samples';
import {makeTutorialSubmissions} from './tutorial-class';

export async function listSampleDigests(): Promise<readonly string[]> {
  const tutorial = makeTemporaryFolder('flotilla-samples-');
  try {
    writeFilesInto(tutorial, makeTutorialSubmissions());
    return [...await listDigests(samplesFolder()), ...await listDigests(tutorial)];
  } finally {
    removeFolder(tutorial);
  }
}

async function listDigests(folder: string): Promise<readonly string[]> {
  const samples = fs.readdirSync(folder).map(name => submissionAt(path.join(folder, name)));
  const taken = await Promise.all(samples.map(take));
  return taken.map(({digest}) => digest);
}

export async function areSamples(submissions: readonly Submission[]): Promise<boolean> {
  const digests = await listSampleDigests();
  for (const submission of submissions) {
    const taken = await takenOrRefused(submission).catch(() => undefined);
    if (taken === undefined || taken instanceof Refused) return false;
    if (!digests.includes(taken.digest)) return false;
  }
  return submissions.length > 0;
}
