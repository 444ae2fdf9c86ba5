/**
 * Collects what a course knows of its students' names on a platform, for reading a small download.
 *
 * Promises: the journal is read only if a name is in doubt.
 * Read next: grade/intake/platforms/platform.ts; settled-names.ts.
 */
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {isFolder} from '../../system/held-files.js';
import type {RecordedName, Records} from '../../grade/intake/platforms/platform';
import {HandIns} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import type {Member} from '../journal/journal';
import {groupKey} from '../model/group-names';
import {indexClassList} from './class-lookup';
import {CERTAIN} from './student-index';

export function gatherRecords(
  resultsFolder: string, classList: readonly Member[], labs: readonly Lab[],
): Records {
  const index = computedOnce(() => indexClassList(classList));
  const teamNames = classList.flatMap(({teams = {}}) => Object.values(teams));
  return {
    listNames: computedOnce(() => {
      const handIns = new HandIns();
      if (isFolder(resultsFolder)) handIns.read(journalFile(resultsFolder));
      const namesByLab = groupNamesByLab(handIns);
      return [labs.flatMap(({number}) => namesByLab.get(number) ?? []), ...namesByLab.values()];
    }),
    hasAccount: word => index().find(word, CERTAIN).length > 0,
    hasCanvasNumber: number => index().find(number, [['number']]).length > 0,
    hasName: name => index().find(name, [['joined name']]).length > 0 ||
      teamNames.some(team => groupKey(team) === groupKey(name)),
  };
}

/** A run names all submissions of its download, even if it was killed before it graded them. */
export function groupNamesByLab(
  {runs, all}: Pick<HandIns, 'runs' | 'all'>,
): ReadonlyMap<number, readonly RecordedName[]> {
  const mentions = [
    ...runs.flatMap(({members, labs}) =>
      members.map(({name, platformName}) => ({submission: name, platformName, labs}))),
    ...all.map(({submission, stated: {platformName}, assignment}) =>
      ({submission, platformName, labs: assignment})),
  ];
  const namesByLab = new Map<number, Map<string, RecordedName>>();
  for (const {submission, platformName, labs} of mentions) {
    if (platformName === undefined) continue;
    for (const lab of labs) {
      const names = namesByLab.get(lab) ?? new Map<string, RecordedName>();
      names.set(JSON.stringify([submission, platformName]), {submission, platformName});
      namesByLab.set(lab, names);
    }
  }
  return new Map([...namesByLab].map(([lab, names]) => [lab, [...names.values()]]));
}
