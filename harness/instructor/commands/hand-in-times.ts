/**
 * `flotilla hand-in-times`: a roster that says when each lab's files in a clone were first pushed.
 *
 * Read next: docs/examples/clones-roster.sh, which calls it; grader/push-history.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {stringify} from 'csv-stringify/sync';
import {allLabs} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {labFilesOf} from '../grader/engine/lab-files';
import {submissionsIn} from '../grader/intake/class-folder';
import {Refused, takenOrRefused} from '../grader/intake/submission';
import type {Submission} from '../grader/intake/submission';
import {readPushes} from '../grader/push-history';
import {nameList} from '../people/name-list';
import {ONE_IN_A_FOLDER, submissionsNamed} from './class-named';

export async function handInTimesCommand(clones: string, pushes: string): Promise<void> {
  const submissions = submissionsNamed(clones, path.resolve(clones), ONE_IN_A_FOLDER);
  if (fs.statSync(pushes, {throwIfNoEntry: false})?.isDirectory() !== true) {
    throw new WrongUse(`there is no folder "${pushes}" with pushes`);
  }
  const repositories = submissionsIn(path.resolve(pushes));
  const rows = [['file', ...allLabs().map(({number}) => `submitted_at_${number}`)]];
  const undated: string[] = [];
  for (const clone of submissions) {
    const repository = repositories.find(({name}) => name === clone.name);
    const times = await firstPushTimes(clone, repository);
    if (times.includes('')) undated.push(clone.name);
    rows.push([clone.name, ...times]);
  }
  process.stdout.write(stringify(rows));
  if (undated.length === 0) return;
  process.stderr.write('Some labs have no time, because no push has their files: ' +
    `${nameList(undated)}\n`);
}

/** Returns a time for each lab, or '' where none is known. */
async function firstPushTimes(
  clone: Submission, repository: Submission | undefined,
): Promise<readonly string[]> {
  const taken = await takenOrRefused(clone);
  if (taken instanceof Refused || repository === undefined) return allLabs().map(() => '');
  const labFiles = labFilesOf(taken);
  const pushes = await readPushes(repository);
  return allLabs().map(({number}) => {
    const first = pushes.find(push => push.labFiles[number]!.digest === labFiles[number]!.digest);
    return first?.pushedAt ?? '';
  });
}
