/**
 * Fetches the download for a `course grade` that was given none.
 *
 * Promises: it changes nothing in the course, and leaves no file behind.
 * Read next: course-grade.ts; moodle/download.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {progress} from '../../../system/progress';
import {WrongUse} from '../../../system/wrong-use';
import type {CourseFolder} from '../../course-folder/course';
import {withScratchFolder} from '../../course-folder/download';
import {labNamesIn} from '../../../handout/choice';
import {FETCHED_SOURCE} from '../../journal/worksheets';
import {findAssignment} from '../../moodle/assignment';
import {fetchDownload} from '../../moodle/download';
import {connect} from '../../moodle/site';
import type {GradeRequest} from './course-grade';
import {labsAsked} from '../grade-options';

/** Calls `grade` with the whole request, and returns its exit code. @throws WrongUse */
export async function withFetchedDownload(
  course: CourseFolder, {token, ...request}: Omit<GradeRequest, 'download'> & {token: string},
  grade: (whole: GradeRequest) => Promise<number>,
): Promise<number> {
  if (course.settings.moodle === undefined) {
    throw new WrongUse(`name the download, as in: course grade ${request.labs} submissions.zip. ` +
      'To fetch it from Moodle, set "moodle" in course.json (docs/moodle.md)');
  }
  if ((request.at ?? request.moodle) !== undefined) {
    throw new WrongUse('--at and --moodle need a download, because a fetch brings its own times');
  }
  const labs = labsAsked(labNamesIn(request.labs));
  const site = connect(course.settings.moodle.course, token);
  progress.show('Fetching from Moodle');
  const startedAt = new Date().toISOString();
  const assignment = await findAssignment(site, course, labs);
  return withScratchFolder(async scratch => {
    const download = path.join(scratch, FETCHED_SOURCE);
    fs.mkdirSync(download);
    const fetched = await fetchDownload(assignment, download, course.policy.timeZone);
    if (fs.readdirSync(download).length === 0) {
      const reason = `${assignment.shown} in Moodle has no files to grade`;
      throw new WrongUse([reason, ...fetched.warnings].join('. '));
    }
    return grade({...request, download, fetched: {...fetched, title: assignment.shown, startedAt}});
  });
}
