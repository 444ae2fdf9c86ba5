/**
 * `flotilla course release`: `handout` onto the course's student-kit/, with its dates and text.
 *
 * Read next: handout/handout.ts.
 */
import path from 'node:path';
import {openCourse} from '../../course-folder/course';
import type {CourseOption} from '../../course-folder/course';
import {localFolderOf} from '../../course-folder/kit-link';
import {OwnPages} from '../../../handout/pages/own-pages';
import {OwnSkeleton} from '../../../handout/own-skeleton';
import {listReleases} from '../../../handout/releases';
import {WrongUse} from '../../../system/wrong-use';
import {notesOnOffsets} from '../grade-options';
import {handOut} from '../handout/handout';
import type {HandoutOptions} from '../handout/handout';
import {writeCourseRelease} from '../handout/release-words';

type ReleaseOptions =
  CourseOption & Pick<HandoutOptions, 'unlock' | 'hunts' | 'proof' | 'anyway' | 'yes'>;

export async function courseReleaseCommand(
  labs: readonly string[], options: ReleaseOptions,
): Promise<void> {
  const {folder, studentKitFolder, policy, settings: {handout = {}, moodle}} = openCourse(options);
  if (labs.length === 0 && listReleases(studentKitFolder).length === 0) {
    throw new WrongUse('nothing is released yet: name the first labs, as in course release 1-2');
  }
  for (const note of notesOnOffsets(policy)) process.stdout.write(`${note}\n`);
  await handOut({
    ...handout, ...labs.length === 0 ? {} : {labs: labs.join(',')},
    out: path.relative(process.cwd(), studentKitFolder) || studentKitFolder,
    unlock: [...handout.unlock ?? [], ...options.unlock ?? []],
    hunts: options.hunts === true, proof: options.proof, anyway: options.anyway, yes: options.yes,
  }, {
    policy, pages: new OwnPages(folder), skeleton: new OwnSkeleton(folder),
    localFolder: localFolderOf(folder), expectsHunts: handout.hunts === true,
    hasMoodle: moodle !== undefined,
    writeCommand: advised => writeCourseRelease(options, advised),
  });
}
