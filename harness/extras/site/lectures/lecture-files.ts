/**
 * Makes the site's gallery and a page for each lecture.
 *
 * Read next: gallery-page.ts; lecture-page.ts.
 */
import {recordLectureOnModel} from './model-lectures';
import {allRecordings} from '../../../tutor/play/recordings';
import type {Recording} from '../../../tutor/play/recordings';
import type {SiteIdentity} from '../page-frame';
import {galleryPage} from './gallery-page';
import {lecturePage} from './lecture-page';
import type {LectureLinks} from './lecture-page';
import {inTeachingOrder} from './teaching-order';

/** The site shows the model's run wherever there is one, because that can be taken over. */
export async function recordSiteLectures(): Promise<readonly Recording[]> {
  const lectures: Recording[] = [];
  for (const recording of allRecordings()) {
    const onModel = await recordLectureOnModel(recording);
    const runs = onModel?.map(({timeline, stops, story}) => ({timeline, stops, story}));
    lectures.push({...recording, runs: runs ?? recording.runs});
  }
  return lectures;
}

export function lectureFiles(
  site: SiteIdentity, recordings: readonly Recording[], links: LectureLinks,
): ReadonlyMap<string, string> {
  const lectures = inTeachingOrder(recordings);
  const files = new Map([['lectures.html', galleryPage(site, lectures)]]);
  for (const lecture of lectures) {
    files.set(`watch/${lecture.name}.html`, lecturePage(lecture, {site, lectures, ...links}));
  }
  return files;
}
