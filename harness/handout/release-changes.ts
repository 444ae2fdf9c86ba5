/**
 * Says what has changed for students since a release.
 *
 * Promises: it loads nothing that builds a copy, because every command of a course uses it.
 * Read next: next-release.ts; gradebook/commands/handout/unreleased.ts.
 */
import {isDeepStrictEqual} from 'node:util';
import type {KitPath} from '../parts/declaration';
import {percent} from '../scenario/course/course';
import type {Course, CourseLab} from '../scenario/course/course';
import {CARRIED_TESTS} from '../scenario/course/course-tests';
import {folderOf} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import type {CopyFiles} from './copy-files';
import type {PageDigests} from './pages/page-sources';
import {isSameText} from './release-record';

export function changedFiles(before: CopyFiles, now: CopyFiles): readonly KitPath[] {
  return [...new Set([...before.keys(), ...now.keys()])]
    .filter(file => !isSameText(before.get(file), now.get(file)));
}

/** A release of an earlier kit has no digests, and its notes say only that the kit is new. */
export function changesOfText(before: PageDigests = {}, now: PageDigests = {}): readonly string[] {
  return Object.keys(before).filter(place => place in now && now[place] !== before[place])
    .map(place => `The text in ${place}${place.endsWith('.md') ? '' : '/'} has changed.`);
}

interface CourseDifference {
  readonly before: Course | undefined;
  readonly now: Course | undefined;
  readonly changed: readonly KitPath[];
}

export function changesOfLab(lab: Lab, difference: CourseDifference): readonly string[] {
  const [before, now] = [difference.before?.[lab.number], difference.now?.[lab.number]];
  const hasOtherTests = ['tests', CARRIED_TESTS].some(folder =>
    difference.changed.some(file => file.startsWith(`${folder}/${folderOf(lab)}/`)));
  return [
    ...hasOtherTests ? ['has changed tests'] : [],
    ...before?.due === now?.due ? [] : [now?.due ? `is now due ${now.due}` : 'has no due date'],
    ...now === undefined || now.points === (before ?? lab).points
      ? [] : [`is now worth ${now.points} points`],
    ...isDeepStrictEqual(before?.late, now?.late) ? [] : ['has a new rule for late work'],
    ...before?.cap === now?.cap ? [] : [now?.cap === undefined ? 'has no cap any more'
      : `now earns at most ${percent(now.cap)} of its points if it can lose data`],
    ...before?.hasStepPoints === now?.hasStepPoints ? [] : [now?.hasStepPoints
      ? 'now has step points, which HANDOUT.md explains' : 'has no step points any more'],
    ...newVersions(now, before),
  ].map(change => `Lab ${lab.number} ${change}.`);
}

export function newVersions(now?: CourseLab, before?: CourseLab): readonly string[] {
  return Object.entries(now?.versions ?? {})
    .filter(([name, version]) => before?.versions?.[name] !== version)
    .map(([name, version]) => `is graded with ${name} ${version}`);
}
