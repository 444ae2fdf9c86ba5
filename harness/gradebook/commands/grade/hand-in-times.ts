/**
 * `flotilla hand-in-times`: a roster that says when each lab's files in a clone were first pushed.
 *
 * Read next: docs/examples/clones-roster.sh, which calls it; grading/push-history.ts.
 */
import path from 'node:path';
import {stringify} from 'csv-stringify/sync';
import {allLabs} from '../../../scenario/labs';
import {isFolder} from '../../../system/held-files.js';
import {WrongUse} from '../../../system/wrong-use';
import {readPushes} from '../../grading/push-history';
import {submissionsIn} from '../../../grade/intake/class-folder';
import {Refused, takenOrRefused} from '../../../grade/intake/submission';
import type {Submission} from '../../../grade/intake/submission';
import {labInputsKey} from '../../journal/lab-inputs';
import {labFilesOf} from '../../../grade/model/lab-files';
import {isAsReleased} from '../../../grade/model/untouched';
import {nameList} from '../../people/name-list';
import {ONE_IN_A_FOLDER, submissionsNamed} from '../class-named';

export async function handInTimesCommand(clones: string, pushes: string): Promise<void> {
  const submissions = submissionsNamed(clones, path.resolve(clones), ONE_IN_A_FOLDER);
  if (!isFolder(pushes)) {
    throw new WrongUse(`there is no folder "${pushes}" with pushes`);
  }
  const repositories = submissionsIn(path.resolve(pushes));
  const rows = [['file', ...allLabs().map(({number}) => `submitted_at_${number}`)]];
  const undated: string[] = [];
  const doubtful: string[] = [];
  for (const clone of submissions) {
    const repository = repositories.find(({name}) => name === clone.name);
    const labs = await firstPushTimes(clone, repository);
    const times = labs.map(({pushedAt}) => pushedAt);
    const changed = labs.filter(time => time.hasChangedSince).map(({lab}) => `lab ${lab}`);
    if (changed.length > 0) doubtful.push(`${clone.name} (${changed.join(', ')})`);
    if (times.includes('')) undated.push(clone.name);
    rows.push([clone.name, ...times]);
  }
  process.stdout.write(stringify(rows));
  if (doubtful.length > 0) {
    process.stderr.write('These labs run on code that changed after their time. To count what ' +
      `they earned then, grade the pushes instead of the clones: ${nameList(doubtful)}\n`);
  }
  if (undated.length === 0) return;
  process.stderr.write('Some labs have no time, because no push has their files: ' +
    `${nameList(undated)}\n`);
}

interface LabTime {
  readonly lab: number;
  /** ISO 8601, or '' if no push has the lab's files. */
  readonly pushedAt: string;
  /** True if the student has begun the lab, and a later push changed code on which it runs. */
  readonly hasChangedSince?: boolean;
}

async function firstPushTimes(
  clone: Submission, repository: Submission | undefined,
): Promise<readonly LabTime[]> {
  const taken = await takenOrRefused(clone);
  if (taken instanceof Refused || repository === undefined) {
    return allLabs().map(({number}) => ({lab: number, pushedAt: ''}));
  }
  const labFiles = labFilesOf(taken);
  const pushes = await readPushes(repository);
  const isEdited = (file: string): boolean =>
    taken.texts.has(file) && !isAsReleased(file, taken.texts.get(file)!);
  return allLabs().map(({number: lab, files}) => {
    const first = pushes.findIndex(push => push.labFiles[lab]!.digest === labFiles[lab]!.digest);
    if (first === -1) return {lab, pushedAt: ''};
    const inputs = new Set(pushes.slice(first).map(push => labInputsKey(push, lab)));
    const hasChangedSince = inputs.size > 1 && files.some(({file}) => isEdited(file));
    return {lab, pushedAt: pushes[first]!.pushedAt, hasChangedSince};
  });
}
