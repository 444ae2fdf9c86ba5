/**
 * Recognizes a download from Moodle, so that remedies can name its worksheet before a roster.
 *
 * Moodle's names have no id, and a file's date is only that of its upload, in the site's zone. The
 * worksheet has the student and the time of her hand-in, and nobody has to type it.
 * Read next: who-is-who.ts; reports/formats/moodle-rows.ts.
 */
import type {ActLine} from '../journal/acts';
import {FETCHED_SOURCE} from '../journal/worksheets';
import type {People} from './people';

interface Term {
  readonly people: Pick<People, 'owners'>;
  readonly acts: readonly ActLine[];
}

export const GIVE_WORKSHEET = 'Moodle\'s grading worksheet with --moodle';

export function hasMoodleName(names: readonly string[]): boolean {
  return names.some(name => name.includes('_assignsubmission'));
}

/** A course that fetches from Moodle has no use for a worksheet. */
export function hasMoodleDownload({people: {owners}, acts}: Term): boolean {
  if (acts.some(act => act.type === 'grade' && act.source === FETCHED_SOURCE)) return false;
  return hasMoodleName([...owners.keys()].map(({submission}) => submission));
}

/** Names the options that can say whose submissions these are. */
export function listOwnerOptions(term: Term): string {
  return hasMoodleDownload(term) ? '--moodle or --roster' : '--roster';
}
