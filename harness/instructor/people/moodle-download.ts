/**
 * Recognizes a download from Moodle, so that remedies can name its worksheet before a roster.
 *
 * Moodle's names have no id, and a file's date is only that of its upload, in the site's zone. The
 * worksheet has the student and the time of her hand-in, and nobody has to type it.
 * Read next: who-is-who.ts; reports/formats/moodle-rows.ts.
 */
import type {People} from './people';

export const GIVE_WORKSHEET = 'Moodle\'s grading worksheet with --moodle';

export function hasMoodleName(names: readonly string[]): boolean {
  return names.some(name => name.includes('_assignsubmission'));
}

export function hasMoodleDownload({owners}: Pick<People, 'owners'>): boolean {
  return hasMoodleName([...owners.keys()].map(({submission}) => submission));
}

/** Names the options that can say whose submissions these are. */
export function listOwnerOptions(people: Pick<People, 'owners'>): string {
  return hasMoodleDownload(people) ? '--moodle or --roster' : '--roster';
}
