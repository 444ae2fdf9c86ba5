/**
 * Saves one field of the marking page, in the process of kit-guest.ts and by its clock.
 *
 * Read next: trial-stories.ts.
 */
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import type {EntryAddress, EntryValue} from '../../../../harness/gradebook/marking/edits/protocol';
import {expectSaved, TrialPage} from './trial-page';

export interface PageSave {
  readonly course: string;
  readonly id: string;
  readonly address: EntryAddress;
  readonly typed: EntryValue;
}

export function run(_load: unknown, {course, id, address, typed}: PageSave): Promise<string> {
  const page = new TrialPage({open: () => openCourse({course})});
  expectSaved(page.set(id, address, typed));
  return page.writeReports();
}
