/**
 * Tells whether the solutions of two releases are the same code for a lab.
 *
 * A run depends only on the code and the seed, so such releases can share their runs.
 * Read next: tokens.long.spec.ts; student-files.long.spec.ts.
 */
import {hash} from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {labsUsedBy} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import {modulesOf} from '../../../harness/scenario/subject';

/** Hashes each file of a solution that the lab's tests can load. */
export function digestLabCode(folder: string, lab: Lab): string {
  const subject = {name: 'skeleton', folder};
  const imported = [lab, ...labsUsedBy(lab)]
    .flatMap(used => Object.values(modulesOf(subject, used.number)))
    .map(({file}) => file);
  const own = lab.files.map(({file}) => path.join(folder, file));
  const texts = [...new Set([...imported, ...own])]
    .filter(file => file.startsWith(folder) && fs.existsSync(file))
    .map(file => [path.relative(folder, file), fs.readFileSync(file, 'utf8')]);
  return hash('sha1', JSON.stringify(texts));
}
