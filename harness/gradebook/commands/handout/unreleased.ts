/**
 * Compares a course's dates, points, public tests, text, skeleton and kit with what students have.
 *
 * Promises: it builds no release.
 * Read next: handout/release-changes.ts, which words the changes.
 */
import {courseFrom} from '../../points/course-labs';
import {choose} from '../../../handout/choice';
import {publicCourseTests} from '../../../handout/course-test-files';
import type {OwnSkeleton} from '../../../handout/own-skeleton';
import {changedFiles, changesOfLab, changesOfText} from '../../../handout/release-changes';
import {digestPages} from '../../../handout/pages/page-sources';
import type {PageSources} from '../../../handout/pages/page-sources';
import {
  listReleases, readCopyRecord, readOutline, readReleasedRecord,
} from '../../../handout/releases';
import type {CopyRecord} from '../../../handout/releases';
import {kitBuild} from '../../../parts/build';
import type {Versions} from '../../../scenario/programs/versions';
import {allLabs, labNumbered} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import type {Policy} from '../../../grade/model/policy';

interface OwnFiles {
  readonly ownPages?: PageSources;
  readonly skeleton?: OwnSkeleton;
}

export function releasedVersions(copyFolder: string): Versions {
  const {course = {}} = readReleasedRecord(copyFolder);
  return Object.values(course).find(lab => lab.versions !== undefined)?.versions ?? {};
}

/** Returns a sentence for each change, in the style of a release's notes. @throws WrongUse */
export function unreleasedChanges(
  copyFolder: string, policy: Policy, {ownPages, skeleton}: OwnFiles = {},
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
    ...skeleton === undefined ? [] : describeSkeletonChanges(skeleton, labs, released),
    ...last.kit === kitBuild() ? [] : [`The kit is now ${kitBuild()}.`],
  ];
}

/** An edit counts only if a release of the same labs would take it. */
function describeSkeletonChanges(
  skeleton: OwnSkeleton, labs: readonly Lab[], {handout}: CopyRecord,
): readonly string[] {
  // A colleague's kit may lack a lab that the instructor wrote.
  const unlock = handout?.unlock.filter(name => labNumbered(parseInt(name, 10)) !== undefined);
  const {texts} = skeleton.chooseFor({...choose(undefined, unlock), labs});
  return [...skeleton.selectUnstored(texts).keys()]
    .map(file => `The file ${skeleton.kitPathOf(file)} has changed.`);
}
