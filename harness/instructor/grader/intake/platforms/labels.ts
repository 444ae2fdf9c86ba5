/**
 * Platforms whose downloads are plain folders, one a submission: Gradescope, and git clones.
 *
 * Nothing has to be put together there. Gradescope's folders are named by the number of a hand-in,
 * which identifies no student; its list beside them does.
 * Read next: ../../../people/lists/platform-export.ts, which reads that list.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {PlatformName} from '../submission';
import {sharedStart} from './platform';

const GRADESCOPE = /^submission_\d+$/;

/** The platform's names of students, by the name of their folder. */
export function labelsIn(
  folder: string, names: readonly string[],
): ReadonlyMap<string, PlatformName> {
  const clones = names.filter(name => fs.existsSync(path.join(folder, name, '.git')));
  const areClones = clones.length * 2 > names.length;
  // Repositories of an assignment begin alike: 'raft-ada', 'raft-alan'.
  const start = clones.length > 1 ? sharedStart(clones, '-') : '';
  const labels = new Map<string, PlatformName>();
  for (const name of names.filter(one => GRADESCOPE.test(one))) {
    labels.set(name, {platform: 'gradescope'});
  }
  for (const name of areClones ? clones : []) {
    labels.set(name, {platform: 'clones', name: name.slice(start.length)});
  }
  return labels;
}
