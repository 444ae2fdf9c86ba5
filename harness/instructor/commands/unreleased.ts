/**
 * Compares a course's dates, points, public tests, text and kit with those that its students have.
 *
 * Promises: it builds no release.
 * Read next: handout/release-changes.ts, which words the changes.
 */
import {courseFrom} from '../points/course-labs';
import {publicCourseTests} from '../handout/course-test-files';
import {changedFiles, changesOfLab, changesOfText} from '../handout/release-changes';
import {digestPages} from '../handout/page-sources';
import type {PageSources} from '../handout/page-sources';
import {listReleases, readCopyRecord, readOutline, readReleasedRecord} from '../handout/releases';
import {kitBuild} from '../../parts/build';
import type {Versions} from '../../programs/versions';
import {allLabs} from '../../scenario/labs';
import type {Policy} from '../model/policy';

export function releasedVersions(copyFolder: string): Versions {
  const {course = {}} = readReleasedRecord(copyFolder);
  return Object.values(course).find(lab => lab.versions !== undefined)?.versions ?? {};
}

/** Returns sentences as the next release's notes would have them. @throws WrongUse */
export function unreleasedChanges(
  copyFolder: string, policy: Policy, ownPages?: PageSources,
): readonly string[] {
  const files = readOutline(copyFolder);
  const last = listReleases(copyFolder, files).at(-1);
  if (last === undefined) return [];
  const labs = allLabs().filter(({number}) => last.labs.includes(number));
  const released = readCopyRecord(String(files.get('package.json')));
  const difference = {
    before: released.course,
    now: courseFrom(policy, labs),
    changed: changedFiles(files, publicCourseTests(labs).files),
  };
  return [
    ...labs.flatMap(lab => changesOfLab(lab, difference)),
    ...changesOfText(released.pages, digestPages({labs, ownPages})),
    ...last.kit === kitBuild() ? [] : [`The kit is now ${kitBuild()}.`],
  ];
}
