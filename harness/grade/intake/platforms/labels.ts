/**
 * Platforms whose downloads are plain folders, one a submission: Gradescope, and git clones.
 *
 * Nothing has to be put together there. Gradescope's folders are named by the number of a hand-in,
 * which identifies no student; its list beside them does.
 * Read next: gradebook/people/rosters/platform-export.ts, which reads that list.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {PlatformName} from '../submission';
import {CLASS_MIN, listRecorded, listStarts, sharedStart, shortestTitle} from './platform';
import type {Records} from './platform';

const GRADESCOPE = /^submission_\d+$/;

/** The platform's names of students, by the name of their folder. */
export function labelsIn(
  folder: string, names: readonly string[], records: Records,
): ReadonlyMap<string, PlatformName> {
  const clones = names.filter(name => fs.existsSync(path.join(folder, name, '.git')));
  const areClones = clones.length * 2 > names.length;
  const start = areClones ? repositoryPrefix(clones, records) : '';
  const labels = new Map<string, PlatformName>();
  for (const name of names.filter(one => GRADESCOPE.test(one))) {
    labels.set(name, {platform: 'gradescope'});
  }
  for (const name of areClones ? clones : []) {
    labels.set(name, {platform: 'clones', name: name.slice(start.length)});
  }
  return labels;
}

/** The repositories of an assignment begin alike: 'raft-ada', 'raft-alan'. */
export function repositoryPrefix(names: readonly string[], records: Records): string {
  const shared = sharedStart(names, '-');
  if (names.length >= CLASS_MIN || shared === '') return shared;
  const recorded = listRecorded(records, 'clones').map(({submission, platformName: {name = ''}}) =>
    ({account: name, prefix: submission.slice(0, submission.length - name.length)}));
  // Another assignment has another prefix, but 'lab2-ann-lee' is not the student of 'lab1-lee'.
  const isKnown = (account: string, prefix: string): boolean => records.hasName(account) ||
    recorded.some(old => old.account === account && countParts(old.prefix) === countParts(prefix));
  const starts = listStarts(shared, '-');
  return starts.find(start => recorded.some(({prefix}) => prefix === start)) ??
    ['', ...starts].find(start => names.every(name => isKnown(name.slice(start.length), start))) ??
    (names.length > 1 ? shortestTitle(shared, '-') : '');
}

function countParts(prefix: string): number {
  return prefix.split('-').length;
}
